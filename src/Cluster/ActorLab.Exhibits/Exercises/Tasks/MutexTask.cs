using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Ricart and Agrawala, "An Optimal Algorithm for Mutual Exclusion in Computer Networks", 1981.</summary>
internal sealed class MutexTask() : ExerciseTask<MutexTask.Facts>(
    "mutex", "Let one node at a time into a critical section.", [Role, Role, Role], new Facts([], []))
{
    private const string Exclusion = "Mutual Exclusion";
    private const string WasInside = "Answered Means Done";

    public override bool HasReliableLinks => true;

    public override Seq<Rule> Rules =>
    [
        new(Exclusion, "At most one node is inside.",
            RuleEvidence.Change<ICriticalSection>("visit", (was, now) => now.IsInside && !was.IsInside)),
        new(WasInside, "A node answers only after it has been inside and has left.", RuleEvidence.Answer),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1),
        new Part.Checked("again", "two nodes compete, and one comes back", 25, [(1, new Enter()), (3, new Enter()), (1, new Enter())])
        {
            Network = new(), MustFinish = true,
        },
        new Part.Checked("three", "three nodes compete", 25, [(1, new Enter()), (2, new Enter()), (3, new Enter())])
        {
            Network = new(), MustFinish = true,
        },
        new Part.Simulated("faults", "messages are late and overtake each other; nodes pause", 20, "reorder,delay=100ms,pause=1s,slow=1s")
        {
            Further = [Late(300, "reorder=1,delay=1s")],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [new("enter", "Enters the critical section, and leaves it.", [], Role, _ => new Enter())];

    public override Type StateAt(Address address) => typeof(ICriticalSection);

    public override object Next(IChoices dice, Address node, long number) => new Enter();

    protected override Facts Judge(Facts facts, Move move)
    {
        var isInside = ((ICriticalSection)move.Turn.After).IsInside;
        var inside = isInside ? facts.Inside.Add(move.Node) : facts.Inside.Remove(move.Node);
        if (inside.Count > 1)
        {
            move.Break(Exclusion, $"{string.Join(" and ", inside)} are inside at the same time");
        }

        if (move.Answers.Count > 0 && (isInside || !facts.Entered.Contains(move.Node) || move.Answers.Count > 1))
        {
            move.Break(WasInside, $"{move.Node} answered, but {(isInside ? "is still inside" : "has not been inside for that operation")}");
        }

        return new(
            inside, isInside ? facts.Entered.Add(move.Node) : move.Answers.Count > 0 ? facts.Entered.Remove(move.Node) : facts.Entered);
    }

    /// <param name="Inside">Who is inside now.</param>
    /// <param name="Entered">Who has been inside since its last answer.</param>
    internal sealed record Facts(Set<NodeId> Inside, Set<NodeId> Entered);
}
