using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>A student's roles in the scenarios of a task. The roles are all that comes from the student.</summary>
/// <param name="Task">The task.</param>
/// <param name="RoleAt">Given an address and all addresses, returns the role that runs there.</param>
internal sealed record Submission(ExerciseTask Task, Func<Address, Seq<Address>, RoleBinding> RoleAt)
{
    private const int MaxStateLength = 300;

    /// <summary>In the order in which they build on each other.</summary>
    public static Seq<ExerciseTask> Tasks { get; } =
    [
        new DeliveryTask(), new ClocksTask(), new MutexTask(), new SnapshotTask(),
        new RegisterTask(), new CommitTask(), new PaxosTask(), new ElectionTask(),
    ];

    public Referee Referee { get; } = new(Task);

    /// <summary>Each part is a family, so that <c>check</c>, <c>simulate</c> and <c>test</c> can repeat it.</summary>
    public Algorithm ToAlgorithm()
    {
        // The form makes no role until it is started: grading has a sentence for a constructor that throws.
        var family = FamilyOf(Task.Parts.Last);
        var form = new ClusterForm(Task.Name, Task.Summary, _ => family.With())
        {
            Operations = Task.Operations,
            Inspectors = Task.Nodes.Select(node => node.Role).Distinct().ToMap(role => role, _ => (Inspector)Inspect),
            Test = new TestForm { Family = family, Nodes = Task.Nodes.Count, Promise = Task.Summary },
        };
        return new(Task.Name, Task.Summary) { Families = [.. Task.Parts.Select(FamilyOf)], OnCluster = [form] };
    }

    public string NameOf(Part part) => part is Part.OnProcesses ? Task.Name : $"{Task.Name}-{part.Name}";

    /// <summary>Why the roles do not fit the task, as a sentence; null if they do.</summary>
    public string? Misfit()
    {
        var scenario = Plain(Task.Parts[0], []);
        foreach (var (address, role) in scenario.Placements)
        {
            if (Task.StateAt(address) is { } wanted && !role.StateType.IsAssignableTo(wanted))
            {
                return $"{role.StateType.Name}, the state of {address.Node}, must implement {wanted.Name}.";
            }

            if (Task.Users.Select(Task.At).Contains(address) && !role.Protocols.Contains(typeof(Invoke)))
            {
                return $"{role.RoleType.Name}, the role of {address.Node}, must implement IServes, through which users ask it.";
            }
        }

        return DerivedCodec.WhyNot(scenario);
    }

    private static Seq<Fact> Inspect(object state) => [new("state", SafeText.Shorten(Canonical.Text(state), MaxStateLength))];

    private ScenarioFamily FamilyOf(Part part) => part switch
    {
        Part.Checked check => new(NameOf(part), part.Summary, [], _ => Checked(check)),
        Part.Simulated { Users: var some, Command: var command } when (some.IsEmpty ? Task.Users : some) is var users =>
            Loaded(part, users, command, _ => Plain(part, users)) with { Promises = _ => Task.Promises.Add(Referee.Finishes) },
        _ => Loaded(part, Task.Users, null, _ => Task.HasReliableLinks ? Plain(part, []).OverReliableLinks() : Plain(part, [])),
    };

    private ScenarioFamily Loaded(Part part, Seq<int> users, Func<Address, object>? command, Func<ScenarioArguments, Scenario> build) =>
        new(NameOf(part), part is Part.OnProcesses ? Task.Summary : part.Summary, [], build)
        {
            Guarantee = Task.Guarantee is { } guarantee ? _ => guarantee : null,
            Load = _ => new ClientLoad(
                [.. users.Select(Task.At)],
                (dice, node, number) => new Invoke(number, command?.Invoke(node) ?? Task.Next(dice, node, number)))
            {
                Think = Wait.Millis(1, 300),
            },
        };

    private Scenario Plain(Part part, IEnumerable<int> users) => new()
    {
        Name = NameOf(part),
        Placements = [.. Task.Nodes.Select(address => new Placement(address, RoleAt(address, Task.Nodes)))],
        Operations = Task.Operations,
        Observers = [Referee.Observer],
        Network = new Network(FifoPerLink: Task.IsFifo),
        Properties =
        [
            .. Referee.Rules,
            .. users.Distinct().Select(user => Referee.Answering(Task.At(user).Node)).Concat(part.Goals).Select(Referee.Goal),
        ],
    };

    private Scenario Checked(Part.Checked part)
    {
        var plain = Plain(part, part.Operations.Select(one => one.Node));
        var spent = new Observer<Spent>("bounds", new Spent(0, 0, false), (before, turn) => before.After(turn, part));
        Seq<Property> promises = part.MustFinish ? [Referee.Finishes] : [];
        return plain with
        {
            Workload = [.. part.Operations.Select((one, i) => new PlannedOperation(Task.At(one.Node), new Invoke(i + 1, one.Command)))],
            Network = part.Network,
            Faults = part.Faults,
            Observers = plain.Observers.Add(spent),
            Properties = [.. plain.Properties, .. Task.InTheChecker(world => world.Observed(Referee.Observer).Facts), .. promises],
            Constraint = world => !world.Observed(spent).IsOver
                && (part.MaxOpen is not { } max || world.Observed(Referee.Observer).Open.Count <= max),
            ValidEnd = ValidEnds.Fulfilling(promises),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer, Fairness.EveryOperation, Fairness.EveryRestart],
        };
    }

    /// <summary>What a run has used of the bounds of a part. They hold for any solution, whatever counters it has.</summary>
    private sealed record Spent(int Timeouts, long Begun, bool IsOver)
    {
        public Spent After(Happening turn, Part.Checked part) => turn.Input switch
        {
            Input.Expire when part.Timeouts is { } max => this with { Timeouts = Timeouts + 1, IsOver = IsOver || Timeouts == max },
            Input.Deliver { Message: Invoke invoke } when part.MaxOpen is not null =>
                this with { Begun = invoke.Operation, IsOver = IsOver || invoke.Operation != Begun + 1 },
            Input.Deliver deliver when part.IsBridged && (deliver.Sender.Node.Name, turn.Where.Node.Name) is ("n1", "n3") or ("n3", "n1") =>
                this with { IsOver = true },
            _ => this,
        };
    }
}
