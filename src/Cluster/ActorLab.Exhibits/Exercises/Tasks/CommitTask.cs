using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Gray and Lamport, "Consensus on Transaction Commit", 2006, sections 2 and 3. n1 coordinates, n2 and n3 take part.</summary>
internal sealed class CommitTask() : ExerciseTask<CommitTask.Facts>(
    "two-phase-commit", "Commit one transaction on both participants, or on neither.", ["coordinator", Participant, Participant],
    new Facts([], default))
{
    private const string Participant = "participant";
    private const string Agreement = "Agreement";
    private const string Unanimity = "Unanimity";
    private const string Commits = "the transaction commits";

    public override Seq<int> Users => [2, 3];

    public override Seq<Rule> Rules =>
    [
        new(Agreement, "No participant commits while another aborts, and none changes its answer.", RuleEvidence.Answer),
        new(Unanimity, "The transaction commits only if both participants have voted yes.",
            RuleEvidence.AnswerWith("commit", reply => reply is true)),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(2, 3) with { Goals = [Commits] },
        new Part.Checked("veto", "n3 votes no; messages arrive twice", 20, [(2, new Vote(true)), (3, new Vote(false))])
        {
            Timeouts = 2, Faults = new(Duplicates: 1),
            Further = [Busy((2, new Vote(true)), (2, new Vote(true)), (3, new Vote(false)))],
        },
        new Part.Checked("crash", "both vote yes; timeouts, and any node crashes", 30, [(2, new Vote(true)), (3, new Vote(true))])
        {
            Timeouts = 3, Faults = new(Crashes: 1), Goals = [Commits],
        },
        new Part.Simulated("faults", "both vote yes; crashes, partitions and lost messages", 10, Storm)
        {
            Goals = [Commits], Further = [Late(1_000, $"{LateMessages},crash=1s")],
        },
        new Part.Simulated("faults-veto", "the same faults, and n3 votes no", 10, Storm)
        {
            Command = node => new Vote(node != At(3)),

            // The others cannot tell this from a crash that took n3's vote, after which its user need not ask again.
            Further = [Alone(2)],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
    [
        new("yes", "Votes to commit.", [], Participant, _ => new Vote(true)),
        new("no", "Votes to abort.", [], Participant, _ => new Vote(false)),
    ];

    public override object Next(IChoices dice, Address node, long number) => new Vote(true);

    protected override Facts Judge(Facts facts, Move move)
    {
        facts = move.Asked is (_, Vote(true)) ? facts with { Yes = facts.Yes.Add(move.Node) } : facts;
        foreach (var commits in move.RepliesTo<Vote, bool>())
        {
            if (facts.Answered.TryGetValue(!commits, out var other))
            {
                move.Break(
                    Agreement, commits ? $"{other} aborted, and {move.Node} committed" : $"{other} committed, and {move.Node} aborted");
            }

            if (commits)
            {
                move.Reach(Commits);
                foreach (var missing in Users.Select(user => At(user).Node).Where(node => !facts.Yes.Contains(node)))
                {
                    move.Break(Unanimity, $"{move.Node} committed, but {missing} has not voted yes");
                }
            }

            facts = facts.Answered.ContainsKey(commits) ? facts : facts with { Answered = facts.Answered.Set(commits, move.Node) };
        }

        return facts;
    }

    /// <param name="Yes">Who has voted yes.</param>
    /// <param name="Answered">Who first gave each outcome.</param>
    internal sealed record Facts(Set<NodeId> Yes, Map<bool, NodeId> Answered);
}
