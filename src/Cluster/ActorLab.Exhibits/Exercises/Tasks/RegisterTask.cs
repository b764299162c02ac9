using ActorLab.Core;
using ActorLab.Workbench;
using static ActorLab.Exercises.RegisterCommand;

namespace ActorLab.Exercises;

/// <summary>Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995, with several writers.</summary>
internal sealed class RegisterTask() : ExerciseTask<Seq<HistoryOperation>>(
    "quorum-register", "Keep one number on three nodes, so that it behaves like one.", [Role, Role, Role], [])
{
    public override HistoryGuarantee Guarantee { get; } = HistoryGuarantee.Linearizable.As(
        new Register(), operation => operation is { Command: Write, Outcome: Outcome.Ok } ? operation with { Reply = 0 } : operation);

    public override Seq<Rule> Rules => [];

    public override Seq<Part> Parts =>
    [
        Calm(1),
        new Part.Checked("reads", "two reads during a write", 20, [(1, new Write(1)), (2, new Read()), (3, new Read())])
        {
            Timeouts = 0, Apart = [(1, 3)], MaxOpen = 2, Further = [Busy((1, new Write(1)), (1, new Read())), OldReads],
        },
        new Part.Checked("writers", "two nodes write, and then one reads", 15, [(3, new Write(1)), (1, new Write(2)), (3, new Read())])
        {
            Timeouts = 0, Apart = [(1, 3)], MaxOpen = 2, Further = [OldWrites, .. Minorities(new Write(1), new Read())],
        },
        new Part.Checked("crash", "a write and a read; any node crashes and restarts", 15, [(1, new Write(1)), (3, new Read())])
        {
            Timeouts = 0, Apart = [(1, 3)], MaxOpen = 1, Faults = new(Crashes: 1),
            Further = [Interrupted("same-writer", 1), Interrupted("other-writer", 3)],
        },
        new Part.Simulated("faults", "crashes, partitions; messages are lost, repeated and late", 20, Storm)
        {
            Further = [Alone(1), Late(500, $"{LateMessages},crash=2s")],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
    [
        WithNumber("write", "Writes a value.", "value", 999, value => new Write(value)),
        new("read", "Reads the value.", [], Role, _ => new Read()),
    ];

    public override Part.Checked PairAlone => OnlyTwo(Referee.Answering(At(1).Node), (1, new Write(1)));

    private static Part.Checked OldReads => InTurn(
        "old-reads", "a read, a write and a read; old messages return", (1, new Read()), (3, new Write(1)), (1, new Read()));

    private static Part.Checked OldWrites => InTurn(
        "old-writes", "two writes and a read; old messages return", (1, new Write(1)), (1, new Write(2)), (3, new Read()));

    public override object Next(IChoices dice, Address node, long number) =>
        dice.Next(2) == 0 ? new Read() : new Write((int)(number * 10) + Nodes.TakeWhile(other => other != node).Count() + 1);

    /// <summary>The other hosts judge the history when a run is over. The checker asks the same judge in every world.</summary>
    public override Seq<Property> InTheChecker(Func<IWorld, object> facts)
    {
        var judge = HistoryJudge.Of(Guarantee)!;
        return
        [
            new Property.Always(judge.Property.Name, judge.Property.Claim, world => judge.Judge(HistoryIn(world)).Fault is null)
            {
                Covers = RuleEvidence.Answer,
                Assumes = Premises,
                Explain = world => $"no order of the operations explains that {string.Join(", then ", Events(HistoryIn(world)))}",
            },
        ];

        History HistoryIn(IWorld world) => new((Seq<HistoryOperation>)facts(world));
    }

    /// <summary>Time is the number of invocations and answers so far.</summary>
    protected override Seq<HistoryOperation> Judge(Seq<HistoryOperation> facts, Move move)
    {
        if (move.Asked is var (number, command))
        {
            facts = facts.Add(new HistoryOperation(move.Turn.Where, number, command, Now(facts), null, Outcome.Unknown, null));
        }

        foreach (var answer in move.RepliesTo<Read, int>().Count == move.Answers.Count(one => one.Command is Read) ? move.Answers : [])
        {
            var place = Enumerable.Range(0, facts.Count).Last(i => facts[i].Client == move.Turn.Where && facts[i].Number == answer.Number);
            facts = facts.SetItem(place, facts[place] with
            {
                CompletedAt = Now(facts),
                Outcome = Outcome.Ok,
                Reply = answer.Command is Read ? answer.Reply : 0,
            });
        }

        return facts;
    }

    /// <summary>One operation after another, each of which may get the replies to an earlier one.</summary>
    private static Part.Checked InTurn(string name, string summary, params Seq<(int, object)> operations) =>
        new(name, summary, operations) { Timeouts = 0, Apart = [(1, 3)], MaxOpen = 1, Network = Part.Checked.Echoing };

    /// <summary>
    /// The second write may miss the first, which a crash has interrupted. Unless their tags differ, and still do after n2 has restarted,
    /// the two reads disagree about their order.
    /// </summary>
    private static Part.Checked Interrupted(string name, int writer) => new(
        name, $"n1 crashes in a write, n{writer} writes, n2 crashes, and two nodes read",
        [(1, new Write(1)), (writer, new Write(2)), (writer == 1 ? 3 : 1, new Read()), (writer, new Read())])
    {
        Timeouts = 0,
        Apart = [(1, 3)],
        MaxOpen = 1,
        Crashes = [(1, 1), (2, 2)],
    };

    private static long Now(Seq<HistoryOperation> history) => history.Count + history.Count(one => one.CompletedAt is not null);

    private static IEnumerable<string> Events(History history) => history.Operations
        .SelectMany(one => new (long? At, string? Text)[]
        {
            (one.InvokedAt, one.Command is Write(var value) && one.CompletedAt != one.InvokedAt + 1
                ? $"{one.Client.Node} began to write {value}"
                : null),
            (one.CompletedAt, $"{one.Client.Node} {(one.Command is Write(var written) ? $"wrote {written}" : $"read {one.Reply}")}"),
        })
        .Where(one => one.At is not null).OrderBy(one => one.At).Select(one => one.Text).OfType<string>();

    private sealed class Register : IStateMachine<int, RegisterCommand, int>
    {
        public int Initial => 0;

        public (int State, int Reply) Apply(int state, RegisterCommand command) =>
            command is Write(var value) ? (value, 0) : (state, state);

        public Access AccessOf(RegisterCommand command) => command is Write ? Access.Write : Access.Read;

        public string? Refusal(RegisterCommand command) => null;

        public int SizeOf(RegisterCommand command) => sizeof(int);
    }
}
