using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>
/// What a student has to build, and how it is judged. A task knows nothing of the student's messages: it sees what users ask for, what
/// they are answered, and at most a small interface of the state.
/// </summary>
/// <param name="name">As <c>dotnet new actorlab-exercise --task</c> takes it.</param>
/// <param name="summary">One sentence.</param>
/// <param name="roles">The name of the role on n1, n2 and so on.</param>
public abstract class ExerciseTask(string name, string summary, Seq<string> roles)
{
    /// <summary>The name of the role in tasks whose nodes are all alike.</summary>
    protected const string Role = "node";

    /// <summary>The faults of the tasks whose nodes have disks.</summary>
    protected const string Storm = "drop=0.1,duplicate=0.1,reorder,delay=100ms,partition=1s,crash=1s";

    protected const string LateMessages = "drop=0.2,duplicate=0.3,reorder=1,delay=2s";

    public string Name => name;

    public string Summary => summary;

    public Seq<Address> Nodes { get; private set; } = AddressesOf(roles);

    /// <summary>
    /// Only for a task that was once graded on three nodes alone, and so still takes solutions for exactly three: a scenario whose goal
    /// needs a majority. <c>ThreeNodeProbe</c> runs it at several sizes, with only two nodes that reach each other.
    /// </summary>
    public virtual Part.Checked? PairAlone => null;

    /// <summary>The numbers of the nodes that users ask.</summary>
    public virtual Seq<int> Users => [.. Enumerable.Range(1, Nodes.Count)];

    /// <summary>What the hosts test, in order. The first has no faults, and the last runs on processes.</summary>
    public abstract Seq<Part> Parts { get; }

    /// <summary>The safety properties, which <see cref="Judge"/> breaks by name.</summary>
    public abstract Seq<Rule> Rules { get; }

    /// <summary>What all of the task's properties assume.</summary>
    public virtual Seq<Premise> Premises => HasReliableLinks ? Premise.CrashFaults.Add(Premise.ReliableNetwork) : Premise.CrashFaults;

    /// <summary>The commands of the console.</summary>
    public abstract Seq<OperationKind> Operations { get; }

    /// <summary>What the judge knows before the first turn.</summary>
    public abstract object Start { get; }

    /// <summary>Whether the roles may rely on every message arriving once. On processes, they then get reliable links.</summary>
    public virtual bool HasReliableLinks => false;

    public virtual bool IsFifo => false;

    public virtual HistoryGuarantee? Guarantee => null;

    /// <summary>The type of message that the roles must use; null if that is up to the solution.</summary>
    public virtual Type? Message => null;

    /// <summary>
    /// For a task whose work goes on after the answer: given what the judge knows, a clause that names what is still to be done, or null.
    /// </summary>
    public virtual Func<object, string?>? Owed => null;

    /// <summary>What must come true in a simulation once the faults have ended, besides that operations are answered.</summary>
    public virtual Seq<Property> Promises(Func<IWorld, object> facts) => [];

    public Address At(int node) => Nodes[node - 1];

    /// <summary>The same task with another number of nodes. Added ones have the role of the last.</summary>
    public ExerciseTask WithSize(int size)
    {
        var resized = (ExerciseTask)MemberwiseClone();
        resized.Nodes = AddressesOf(roles.Concat(Enumerable.Repeat(roles.Last, size)).Take(size));
        return resized;
    }

    /// <summary>The interface that the state at an address must have; null for none.</summary>
    public virtual Type? StateAt(Address address) => null;

    /// <summary>The role for <see cref="Part.Traitor"/>.</summary>
    public virtual RoleBinding TraitorAt(Address address) => throw new InvalidOperationException($"The task {Name} has no traitors.");

    /// <summary>What the user of a node asks for next.</summary>
    public abstract object Next(IChoices dice, Address node, long number);

    /// <summary>Whether a node may refuse a command while these others are open there.</summary>
    public virtual bool MayRefuse(object command, IEnumerable<object> open) => open.Any();

    /// <summary>Returns what the judge knows after a turn, and tells the move what it broke or reached.</summary>
    public abstract object Judge(object facts, Move move);

    /// <summary>Properties for the checker alone, given a way to read what the judge knows.</summary>
    public virtual Seq<Property> InTheChecker(Func<IWorld, object> facts) => [];

    /// <summary>The first part of every task. A solution that fails it earns nothing for being safe.</summary>
    protected static Part.Simulated Calm(params Seq<int> users) =>
        new("calm", users.Count == 1 ? "one user, no faults" : "no faults", 20, "none") { Users = users, Runs = 3 };

    /// <summary>
    /// A further scenario of many short runs. Messages take longer than usual timeouts, so that old ones meet later attempts.
    /// </summary>
    protected static Part.Simulated Late(int runs, string faults = LateMessages) =>
        new("late", "short runs in which messages outlast timeouts", 0, faults)
        {
            Runs = runs,
            Time = TimeSpan.FromSeconds(4),
            Quiet = TimeSpan.Zero,
        };

    /// <summary>A further scenario. Simulated users wait for their answers, so only here does a busy node get another operation.</summary>
    protected static Part.Checked Busy(params Seq<(int Node, object Command)> operations) =>
        new("busy", "a node is asked again before it has answered", operations) { Timeouts = 0, MustFinish = true };

    /// <summary>A further scenario with one user, whose node cannot rely on the operations of others to get it going again.</summary>
    protected static Part.Simulated Alone(int user) =>
        new("alone", $"only n{user} is asked; half of all messages are lost", 0, "drop=0.5,crash=2s") { Users = [user] };

    /// <summary>A further scenario on another number of nodes, of which the first few never hear from the rest.</summary>
    protected static Part.Checked Split(string name, int first, int size, params Seq<(int Node, object Command)> operations) =>
        new(name, $"{size} nodes, of which {first} are cut off from the rest", operations)
        {
            Size = size,
            Apart = [.. from one in Enumerable.Range(1, first) from other in Enumerable.Range(first + 1, size - first) select (one, other)],
            Timeouts = 0,
        };

    /// <summary>For <see cref="PairAlone"/>.</summary>
    protected static Part.Checked OnlyTwo(string goal, params Seq<(int Node, object Command)> operations) =>
        new("pair", "only two nodes reach each other", operations) { Timeouts = 0, Goals = [goal] };

    /// <summary>
    /// Further scenarios in which n3 is asked, and then n1, which reaches only n2. Among four nodes, neither half is a majority. Among
    /// five, n2 must not count twice when its replies are repeated.
    /// </summary>
    protected static Seq<Part> Minorities(object first, object second) =>
    [
        Split("four", 2, 4, (3, first), (1, second)) with { MaxOpen = 1 },
        Split("five", 2, 5, (3, first), (1, second)) with
        {
            MaxOpen = 1, Network = Part.Checked.Echoing, Deaf = [(3, 2), (4, 2), (5, 2)], Goals = [Referee.Answering(new NodeId("n3"))],
        },
    ];

    /// <summary>A command of the console that takes a whole number.</summary>
    protected OperationKind WithNumber(string name, string summary, string parameter, long max, Func<int, object> build) => new(
        name, summary, [new(parameter, $"from 1 to {max}", 10) { Range = (1, max) }], At(Users[0]).Role,
        given => build(int.Parse(given[parameter], System.Globalization.CultureInfo.InvariantCulture)));

    protected Address OtherThan(Address node, IChoices dice) => Nodes.Where(other => other != node).ElementAt(dice.Next(Nodes.Count - 1));

    private static Seq<Address> AddressesOf(IEnumerable<string> names) =>
        [.. names.Select((role, i) => new Address(new NodeId($"n{i + 1}"), role))];
}

/// <inheritdoc />
/// <typeparam name="TFacts">What the judge remembers: an immutable record.</typeparam>
internal abstract class ExerciseTask<TFacts>(string name, string summary, Seq<string> roles, TFacts start)
    : ExerciseTask(name, summary, roles)
    where TFacts : notnull
{
    public sealed override object Start { get; } = start;

    public sealed override object Judge(object facts, Move move) => Judge((TFacts)facts, move);

    /// <inheritdoc cref="Judge(object, Move)" />
    protected abstract TFacts Judge(TFacts facts, Move move);
}
