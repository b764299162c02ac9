using System.Collections.Concurrent;
using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>A student's roles in the scenarios of a task. The roles are all that comes from the student.</summary>
/// <param name="Task">The task.</param>
/// <param name="RoleAt">Given an address and all addresses, returns the role that runs there.</param>
public sealed record Submission(ExerciseTask Task, Func<Address, Seq<Address>, RoleBinding> RoleAt)
{
    private const int MaxStateLength = 300;

    /// <summary>One for each size, because a world is read through the observer that it was built with.</summary>
    private readonly ConcurrentDictionary<int, Referee> _referees = new();

    /// <summary>In the order in which they build on each other.</summary>
    public static Seq<ExerciseTask> Tasks { get; } =
    [
        new DeliveryTask(), new ClocksTask(), new MutexTask(), new SnapshotTask(),
        new RegisterTask(), new CommitTask(), new PaxosTask(), new ElectionTask(),
        new LogTask(), new BroadcastTask(), new GeneralsTask(),
    ];

    public Referee Referee { get; private init; } = new(Task);

    /// <summary>The same roles on as many nodes as a scenario has.</summary>
    public Submission For(Part part) => part.Size is not { } size ? this : this with
    {
        Task = Task.WithSize(size),
        Referee = _referees.GetOrAdd(size, _ => new Referee(Task.WithSize(size))),
    };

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
        var scenarios = Task.Parts.SelectMany(part => part.Further.Prepend(part));
        return new(Task.Name, Task.Summary) { Families = [.. scenarios.Select(part => For(part).FamilyOf(part))], OnCluster = [form] };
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

            if (Task.Message is { } message && !role.Protocols.Contains(message))
            {
                return $"{role.RoleType.Name}, the role of {address.Node}, must use {message.Name} as its type of message.";
            }

            if (Task.Users.Select(Task.At).Contains(address) && !role.Protocols.Contains(typeof(Invoke)))
            {
                return $"{role.RoleType.Name}, the role of {address.Node}, must implement IServes, through which users ask it.";
            }
        }

        return scenario.WhyNotEncodable();
    }

    private static Seq<Fact> Inspect(object state) => [new("state", SafeText.Shorten(Canonical.Text(state), MaxStateLength))];

    public ScenarioFamily FamilyOf(Part part) => part switch
    {
        Part.Checked check => new(NameOf(part), part.Summary, [], _ => Checked(check)),
        Part.Simulated simulated => Simulated(simulated),
        _ => Loaded(part, Task.Users, null, _ => Task.HasReliableLinks ? Plain(part, []).OverReliableLinks() : Plain(part, [])),
    };

    private ScenarioFamily Simulated(Part.Simulated part)
    {
        var users = part.Users.IsEmpty ? Task.Users : part.Users;
        var promises = part.Quiet == TimeSpan.Zero ? [] : Task.Promises(FactsIn).Add(Referee.Finishes);
        return Loaded(part, users, part.Command, _ => Plain(part, users)) with { Promises = _ => promises };
    }

    private object FactsIn(IWorld world) => world.Observed(Referee.Observer).Facts;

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
        Placements = [.. Task.Nodes.Select(address => new Placement(address, RoleIn(part, address)))],
        Operations = Task.Operations,
        Observers = [Referee.Observer],
        Network = new Network(FifoPerLink: Task.IsFifo),
        Properties =
        [
            .. Referee.Rules,
            .. (part.IsFurther ? [] : users).Distinct().Select(user => Referee.Answering(Task.At(user).Node))
                .Concat(part.Goals).Select(Referee.Goal),
        ],
    };

    private RoleBinding RoleIn(Part part, Address address) =>
        part.Traitor is { } traitor && address == Task.At(traitor) ? Task.TraitorAt(address) : RoleAt(address, Task.Nodes);

    private Scenario Checked(Part.Checked part)
    {
        var plain = Plain(part, part.Operations.Select(one => one.Node));

        // As in the simulator, each node numbers its own operations: a number alone does not tell two writers apart.
        var workload = part.Operations.Select((one, i) => new PlannedOperation(
            Task.At(one.Node), new Invoke(part.Operations.Take(i + 1).Count(other => other.Node == one.Node), one.Command)));
        var bounds = new PartBounds(Task, part, Referee);
        Seq<Property> promises = part.MustFinish ? [Referee.Finishes] : [];
        return plain with
        {
            Workload = [.. workload],
            Network = part.Network,
            Faults = part.Crashes.IsEmpty ? part.Faults : new(Crashes: part.Crashes.Count),
            Observers = plain.Observers.Add(bounds.Observer),
            Properties = [.. plain.Properties, .. Task.InTheChecker(FactsIn), .. promises],
            Constraint = bounds.Allow,
            ValidEnd = ValidEnds.Fulfilling(promises),
            Fairness = [Fairness.EveryDelivery, Fairness.EveryTimer, Fairness.EveryOperation, Fairness.EveryRestart],
        };
    }
}
