using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Lamport, "Paxos Made Simple", 2001, section 2. Every node is a proposer and an acceptor.</summary>
internal sealed class PaxosTask() : ExerciseTask<PaxosTask.Facts>(
    "single-decree-paxos", "Choose one of the proposed values, for good.", [Role, Role, Role], new Facts([], null))
{
    private const string Agreement = "Agreement";
    private const string Validity = "Validity";

    private static readonly Seq<(int, object)> Duel = [(1, new Propose(10)), (3, new Propose(30))];

    public override Seq<(string Name, string Claim)> Rules =>
    [
        (Agreement, "All answers name the same value."),
        (Validity, "That value was proposed."),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1),
        new Part.Checked("duel", "n1 and n3 propose, and one tries again", 30, Duel) { Timeouts = 1, IsBridged = true },
        new Part.Checked("crash", "n1 and n3 propose; any node crashes and restarts", 20, Duel)
        {
            Timeouts = 0, IsBridged = true, Faults = new(Crashes: 1),
        },
        new Part.Simulated("faults", "three proposers; crashes, partitions and lost messages", 20, Storm),
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [WithNumber("propose", "Proposes a value.", "value", 999, value => new Propose(value))];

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

    internal sealed record Facts(Set<int> Proposed, (NodeId Node, int Value)? First);
}
