using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Lamport, "Paxos Made Simple", 2001, section 2. Every node is a proposer and an acceptor.</summary>
internal sealed class PaxosTask() : ExerciseTask<PaxosTask.Facts>(
    "single-decree-paxos", "Choose one of the proposed values, for good.", [Role, Role, Role], new Facts([], null))
{
    private const string Agreement = "Agreement";
    private const string Validity = "Validity";

    private static readonly Seq<(int, object)> Duel = [(1, new Propose(10)), (3, new Propose(30))];

    public override Seq<Rule> Rules =>
    [
        new(Agreement, "All answers name the same value.", RuleEvidence.Answer),
        new(Validity, "That value was proposed.", RuleEvidence.Answer),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1),
        new Part.Checked("duel", "n1 and n3 propose, and one tries again", 30, Duel)
        {
            Timeouts = 1, Apart = [(1, 3)], Further = [.. MoreBallots, .. Minorities(new Propose(30), new Propose(10))],
        },
        new Part.Checked("crash", "n1 and n3 propose; any node crashes and restarts", 20, Duel)
        {
            Timeouts = 0, Apart = [(1, 3)], Faults = new(Crashes: 1), Further = AfterACrash,
        },
        new Part.Simulated("faults", "three proposers; crashes, partitions and lost messages", 20, Storm)
        {
            Further = [Alone(1), Late(2_000), Late(1_000, "drop=0.6,duplicate=1,reorder=1,delay=3s,crash=2s") with { Name = "lossy" }],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [WithNumber("propose", "Proposes a value.", "value", 999, value => new Propose(value))];

    public override Part.Checked PairAlone => OnlyTwo(Referee.Answering(At(1).Node), (1, new Propose(10)));

    private static Seq<Part> MoreBallots =>
    [
        Busy(Proposals(1, 1)),

        // The ballots of neighbours may differ by one, and a promise may arrive again in the second phase.
        new Part.Checked("echoes", "n1 and n2 propose, and one tries again; old messages return", Proposals(1, 2))
        {
            Timeouts = 1, Apart = [(1, 2)], Network = Part.Checked.Echoing,
        },
    ];

    private static Seq<Part> AfterACrash =>
    [
        // A proposer that uses a ballot twice takes the old replies for new ones.
        new Part.Checked("restart", "n1 proposes another value after a crash; old messages return", Proposals(1, 1))
        {
            Timeouts = 0, MaxOpen = 1, Crashes = [(1, 1)], Deaf = [(2, 2), (3, 2)], Network = Part.Checked.Echoing,
        },

        // If n1 counts an acceptance of its first value for its second, n2 can still choose the first.
        new Part.Checked("successor", "n1 proposes before and after a crash, and then n2 does", Proposals(1, 1, 2))
        {
            Timeouts = 0, MaxOpen = 1, Crashes = [(1, 1)], Deaf = [(3, 1), (2, 2), (1, 3)], Network = Part.Checked.Echoing,
        },

        // The same without returning messages, which multiply the worlds of a solution that sends rejections.
        new Part.Checked("reuse", "n1 proposes to n2, crashes and proposes to n3; then n2 proposes", Proposals(1, 1, 2))
        {
            Timeouts = 0, MaxOpen = 1, Crashes = [(1, 1)], Deaf = [(3, 1), (2, 2), (1, 3)],
        },

        // n3 can accept n2's ballot without having promised it, and then get the late request to accept n1's.
        new Part.Checked("orphan", "n1 proposes and crashes; then n2 and n3 propose", Proposals(1, 2, 3))
        {
            Timeouts = 0, MaxOpen = 1, Crashes = [(1, 1)], Deaf = [(3, 1), (2, 3)],
        },

        // Only one of n2's two attempts may find n1's value, so they must not share a ballot.
        new Part.Checked("retry", "n1 proposes and crashes; n2 needs two attempts; then n3 proposes", Proposals(1, 2, 3))
        {
            Timeouts = 1, TimeoutsAt = 2, MaxOpen = 1, Crashes = [(1, 1)], Deaf = [(3, 1), (1, 3)], Apart = [(1, 3)],
        },
    ];

    public override object Next(IChoices dice, Address node, long number) => new Propose(1 + dice.Next(99));

    protected override Facts Judge(Facts facts, Move move)
    {
        facts = move.Asked is (_, Propose(var proposed)) ? facts with { Proposed = facts.Proposed.Add(proposed) } : facts;
        foreach (var value in move.RepliesTo<Propose, int>())
        {
            if (!facts.Proposed.Contains(value))
            {
                move.Break(Validity, $"{move.Node} answered {value}, which nobody proposed");
            }
            else if (facts.First is var (node, first) && first != value)
            {
                move.Break(Agreement, $"{node} answered {first}, and {move.Node} answered {value}");
            }

            facts = facts with { First = facts.First ?? (move.Node, value) };
        }

        return facts;
    }

    /// <summary>A different value for each of these nodes.</summary>
    private static Seq<(int, object)> Proposals(params int[] nodes) => [.. nodes.Select((node, i) => (node, new Propose(10 * (i + 1))))];

    internal sealed record Facts(Set<int> Proposed, (NodeId Node, int Value)? First);
}
