namespace ActorLab.Core;

/// <summary>A role and the address at which it runs.</summary>
public sealed record Placement(Address Address, RoleBinding Role)
{
    /// <summary>Places a role at an address such as <c>n1/server</c>.</summary>
    /// <exception cref="FormatException">The address is not written as node/role.</exception>
    public static Placement Of<TState, TDisk, TMessage>(string address, IRole<TState, TDisk, TMessage> role)
        where TState : class, IOnDisk<TDisk>
        where TDisk : class
        where TMessage : class => new(Address.Parse(address), RoleBinding.Of(role));
}

/// <summary>Whether a timer may fire at any time, or only when its round is over.</summary>
public enum Timing
{
    /// <summary>An armed timer may fire at any time.</summary>
    Asynchronous,

    /// <summary>
    /// Lockstep rounds: timers fire only when no message is in flight, and then every role with an armed timer fires once before the next
    /// message is delivered.
    /// </summary>
    SynchronousRounds,
}

/// <summary>What the network may do to messages.</summary>
/// <param name="FifoPerLink">Messages on the same link arrive in the order they were sent.</param>
/// <param name="Lossy">A message may be lost.</param>
/// <param name="Duplicating">A message may arrive more than once.</param>
/// <param name="NoOpDeliversStay">
/// A delivery that changes nothing and sends nothing does not count as a step, so the message stays in flight.
/// </param>
/// <param name="LastDeliveredCounts">Worlds that differ only in which message was delivered last count as distinct.</param>
/// <param name="OneCopy">
/// Sending a message that is already in flight adds no second copy. This bounds the state space of roles that retransmit, but leaves out
/// the behaviours with two copies in flight.
/// </param>
/// <param name="NoOpDeliversVanish">
/// A message that its receiver ignores, or will ignore after restarting, is removed at once without a step. Use this only if a message that
/// is ignored once is always ignored, such as one from a past round. It bounds the messages in flight, and leaves out only behaviours that
/// differ in when an ignored message arrives.
/// </param>
public sealed record Network(
    bool FifoPerLink = false, bool Lossy = false, bool Duplicating = false, bool NoOpDeliversStay = false,
    bool LastDeliveredCounts = false, bool OneCopy = false, bool NoOpDeliversVanish = false);

/// <summary>A condition that the properties rely on, such as a limit on the number of traitors.</summary>
/// <param name="Claim">The assumption, as a sentence.</param>
/// <param name="Holds">Whether it is true in a world. Once false, it counts as broken for the rest of the run.</param>
public sealed record Assumption(string Claim, Func<IWorld, bool> Holds);

/// <summary>The maximum number of faults of each kind in any one behaviour that the model checker explores.</summary>
public sealed record FaultBudget(int Crashes = 0, int Drops = 0, int Duplicates = 0);

/// <summary>
/// What a host runs: roles placed on nodes, their users' operations, the properties that must hold, and the faults that may occur. The
/// cluster, the simulator and the model checker all run the same scenario.
/// </summary>
public sealed record Scenario
{
    /// <summary>The scenario's name, in lower case. It also names the scenario's palette of commands and its supervisor actor.</summary>
    public required string Name { get; init; }

    public required Seq<Placement> Placements { get; init; }

    /// <summary>The kinds of entities that the cluster places and stores.</summary>
    public Seq<Entities.ShardedKind> ShardedKinds { get; internal init; }

    /// <summary>The operations that users may request. Console commands and HTTP routes are derived from them.</summary>
    public Seq<OperationKind> Operations { get; init; }

    /// <summary>Operations for the playground alone, where these roles stand in for a cluster's code that has its own commands.</summary>
    public Seq<OperationKind> SimulatedOperations { get; init; }

    /// <summary>The operations that the simulator and the checker submit: each at most once, and in any order across targets.</summary>
    public Seq<PlannedOperation> Workload { get; init; }

    public Seq<Observer> Observers { get; init; }

    public Seq<Property> Properties { get; init; }

    public Timing Timing { get; init; } = Timing.Asynchronous;

    /// <summary>
    /// For synchronous rounds: declares that the order in which a round's messages arrive does not matter, and that properties change only
    /// when timers fire. The checker spot-checks both claims and then explores one delivery order instead of all.
    /// </summary>
    public bool RoundsCommute { get; init; }

    public Network Network { get; init; } = new();

    public FaultBudget Faults { get; init; } = new();

    /// <summary>How physical clocks behave, for roles that read them. If null, the checker does not model time.</summary>
    public PhysicalClocks? Clocks { get; init; }

    /// <summary>
    /// Limits the model checker: it does not explore beyond a world where this is false. Null for no limit. Other hosts ignore it.
    /// </summary>
    public Func<IWorld, bool>? Constraint { get; init; }

    /// <summary>
    /// A condition that the properties rely on; null for none. Nothing is judged in a world where it is false: the checker does not explore
    /// beyond it, and a simulated run ends there.
    /// </summary>
    public Assumption? Assumption { get; init; }

    /// <summary>
    /// Whether the checker explores a world: it must satisfy both <see cref="Constraint"/> and <see cref="Assumption"/>. Null if neither is
    /// set.
    /// </summary>
    public Func<IWorld, bool>? Bounds => (Assumption, Constraint) switch
    {
        (null, var constraint) => constraint,
        ({ } assumption, null) => assumption.Holds,
        ({ } assumption, { } constraint) => world => assumption.Holds(world) && constraint(world),
    };

    /// <summary>
    /// Whether the scenario may end in a given world. The checker reports a deadlock for any other world in which no step is possible. If
    /// null, the checker only remarks that the scenario can end.
    /// </summary>
    public Func<IWorld, bool>? ValidEnd { get; init; }

    /// <summary>The fairness conditions that temporal properties may rely on: which steps cannot be postponed forever.</summary>
    public Seq<Fairness> Fairness { get; init; }

    /// <summary>Symmetric nodes: permuting their names in any behaviour gives another valid behaviour. Empty if there are none.</summary>
    public Set<NodeId> Interchangeable { get; init; }

    /// <summary>
    /// Shifts ever-growing numbers, such as rounds, back to a base so that the state space is finite; null if not needed.
    /// </summary>
    public Normalisation? Normalisation { get; init; }

    /// <summary>
    /// For consensus scenarios: returns the value that a role's state has decided, or null if it has not decided yet. Valency analysis
    /// needs it.
    /// </summary>
    public Func<object, object?>? Decision { get; init; }

    /// <summary>
    /// Picks the turns that diagrams mark, with a label such as <c>leads term 3</c>; returns null for other turns. If not set, diagrams
    /// mark the turns in which <see cref="Decision"/> first returns a value.
    /// </summary>
    public Func<Happening, Highlight?>? Highlights { get; init; }

    /// <summary>Its figures, and the labels of its messages.</summary>
    public Figures.Illustration Illustration { get; init; } = new();

    /// <summary>Whether observers and highlights see the roles' own states instead of the reliable links that wrap them.</summary>
    public bool HidesLinks { get; internal init; }

    /// <summary>Returns a turn as this scenario's observers see it: without the reliable link if <see cref="HidesLinks"/> is set.</summary>
    public Happening Seen(Happening happening) => HidesLinks ? happening.WithoutLink() : happening;

    /// <summary>Returns the highlight that diagrams show for a turn, or null if it has none.</summary>
    public Highlight? HighlightOf(Happening happening) =>
        Highlights is not null ? Highlights(Seen(happening))
        : Decision is not null && happening.Before is { } before && Decision(before) is null
            && Decision(happening.After) is { } decided
            ? Highlight.Decision($"decides {decided}")
            : null;

    public Set<NodeId> Nodes => Placements.Select(placement => placement.Address.Node).ToSet();

    /// <summary>Returns the role placed at an address.</summary>
    /// <exception cref="KeyNotFoundException">No role is placed there.</exception>
    public RoleBinding RoleAt(Address address) =>
        Placements.FirstOrDefault(placement => placement.Address == address)?.Role
        ?? throw new KeyNotFoundException($"The scenario {Name} has no role at {address}.");

    /// <summary>Why one of its messages or disks cannot be written, as a sentence; null if all can.</summary>
    public string? WhyNotEncodable() => Placements
        .SelectMany(placement => placement.Role.Protocols.Append(placement.Role.DiskType))
        .Where(type => type != typeof(Invoke)).Distinct()
        .Select(DerivedCodec.WhyNot).FirstOrDefault(sentence => sentence is not null);
}

/// <summary>
/// Shifts numbers such as rounds and ballots so that the checker treats shifted worlds as one. The shift must commute with steps: the same
/// steps from a shifted world must lead to the shifted results. The checker spot-checks this.
/// </summary>
/// <param name="Least">Returns the smallest such number in a state, message or observer's value; null if it has none.</param>
/// <param name="Shift">Returns the state, message or value with the given amount subtracted from each such number.</param>
public sealed record Normalisation(Func<object, int?> Least, Func<object, int, object> Shift);

/// <summary>An operation of a workload: a message from outside to one address.</summary>
public sealed record PlannedOperation(Address Target, object Message);
