using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>The settings of a simulated run. The same build, scenario and options always give the same run.</summary>
public sealed record SimulationOptions
{
    public static readonly SimulationOptions Default = new();

    /// <summary>The seed for every random choice in the run.</summary>
    public long Seed { get; init; } = 1;

    /// <summary>How long the run lasts, in virtual time.</summary>
    public TimeSpan VirtualTime { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The quiet period: the final part of <see cref="VirtualTime"/>, in which partitions are healed, no message is lost and crashed nodes
    /// are restarted. Zero for none.
    /// </summary>
    public TimeSpan Quiet { get; init; }

    /// <summary>The run ends after this many turns, even if it has time left.</summary>
    public long MaxTurns { get; init; } = 10_000_000;

    public NetworkOptions Network { get; init; } = new();

    public DiskOptions Disk { get; init; } = new();

    /// <summary>The random faults to inject until the quiet period begins.</summary>
    public FaultOptions Faults { get; init; } = FaultOptions.None;

    /// <summary>Faults to inject at fixed times, in addition to the random ones.</summary>
    public Seq<ScriptedFault> Script { get; init; }

    /// <summary>Users who submit random operations during the run, in addition to the scenario's own workload; null for none.</summary>
    public ClientLoad? Clients { get; init; }

    /// <summary>
    /// The maximum clock error that roles assume, in either direction: a role reads its clock's value plus or minus this much. If the
    /// scenario has <see cref="Scenario.Clocks"/>, they override it.
    /// </summary>
    public TimeSpan ClockError { get; init; }

    /// <summary>The actual maximum clock error, if it differs from what roles assume; null to use <see cref="ClockError"/>.</summary>
    public TimeSpan? ClockOff { get; init; }

    /// <summary>The virtual time that one slice of an <see cref="IWork"/> takes, drawn once for each computation.</summary>
    public Wait WorkSlice { get; init; } = Wait.Micros(1_000, 3_000);

    /// <summary>
    /// Whether to keep every event, with its text, in the result's trace. This is much slower, and does not change the trace hash.
    /// </summary>
    public bool Record { get; init; }

    /// <summary>
    /// Whether each recorded event includes a fingerprint of the state after it. This hashes the whole state after every turn, which takes
    /// longer than the run itself if states are large.
    /// </summary>
    public bool RecordStates { get; init; } = true;

    /// <summary>Whether to record every random decision, for use with <see cref="Replay"/>. It does not change the trace hash.</summary>
    public bool RecordDecisions { get; init; }

    /// <summary>
    /// Recorded decisions to replay instead of drawing new ones; null for a fresh run. A replay ignores <see cref="Faults"/>,
    /// <see cref="Script"/> and <see cref="Clients"/>.
    /// </summary>
    public Decisions? Replay { get; init; }

    /// <summary>The properties to judge; null for the scenario's own.</summary>
    public Seq<Property>? Properties { get; init; }

    /// <summary>Called for every turn as it is taken. It does not change the trace hash.</summary>
    public Action<TurnSeen>? Watch { get; init; }

    /// <summary>A condition that ends the run as soon as it is true; null for none.</summary>
    public Func<IWorld, bool>? Until { get; init; }

    /// <summary>Where messages and draws of <see cref="Replay"/> are taken by their moments instead of their numbers.</summary>
    internal LooseReplay? Loosely { get; init; }

    /// <summary>The time within which the scenario's own workload is submitted; null for all the time before the quiet period.</summary>
    public TimeSpan? WorkloadWithin { get; init; }

    /// <summary>Told at each crash, for each role of the node.</summary>
    public Action<Core.Figures.UndoneTurns>? WatchUndone { get; init; }

    /// <summary>Told of each crash, restart, pause and resumption of a node, and of each change of the cuts or the link rules.</summary>
    public Action<FaultAction>? WatchFault { get; init; }

    /// <summary>Told the effects of each turn once its disk is safe, even if that turn violates a property.</summary>
    public Action<Address, IReadOnlyList<Effect>>? WatchReleased { get; init; }

    /// <summary>Without the trace hash: for runs of which only the verdicts and counts are read.</summary>
    public bool IsTrial { get; init; }

    /// <summary>Whether the run goes on, unjudged, once the scenario's assumption is false, as real nodes do.</summary>
    public bool OutlivesAssumption { get; init; }

    /// <summary>Whether a crash may take acknowledged writes.</summary>
    internal bool DisksLie => Faults.DiskLies > 0
        || (Replay?.Faults ?? Script).Any(fault => FaultJson.LossesOf(fault.Action).Any(loss => loss.Forgotten > 0));

    internal long MostOff => (ClockOff ?? ClockError).Micros();

    /// <summary>Whether a very short quiet part leaves liveness undecided. A program that sets its own times gets what it asks for.</summary>
    public bool DoubtsShortQuiet { get; init; }

    internal long QuietFrom => Math.Max(0, VirtualTime.Micros() - Quiet.Micros());

    /// <summary>The same with the clocks of a scenario, where it has some.</summary>
    internal SimulationOptions WithClocksOf(Scenario scenario) => scenario.Clocks is not { } clocks ? this : this with
    {
        ClockError = clocks.Error * clocks.Tick,
        ClockOff = clocks.ReallyOff * clocks.Tick,
    };

    /// <summary>The middle of the quiet part: what is owed then must be paid when the time is up.</summary>
    internal long QuietMiddle => QuietFrom + ((VirtualTime.Micros() - QuietFrom) / 2);
}

/// <summary>A turn as it is taken, before its writes have reached the disk.</summary>
/// <param name="Index">The index of its event in the trace.</param>
/// <param name="Where">The address of the role that took the turn.</param>
/// <param name="Input">What triggered the turn.</param>
/// <param name="Before">The state before the turn; null at the first boot.</param>
/// <param name="After">The state after the turn.</param>
/// <param name="Effects">The effects that the role requested.</param>
public sealed record TurnSeen(
    long Index, Address Where, Input Input, object? Before, object After, IReadOnlyList<Effect> Effects)
{
    internal ClockInterval? ClockRead { get; init; }

    /// <summary>Returns the turn as observers see it, with no earlier state for any boot.</summary>
    public Happening AsHappening() =>
        new(Where, Input, Input is Core.Input.Boot ? null : Before, After, Effects) { ClockRead = ClockRead, TraceIndex = Index };
}

/// <summary>
/// How messages travel in the simulator. Messages between roles on the same node are never lost, cut off, duplicated or reordered.
/// </summary>
public sealed record NetworkOptions
{
    /// <summary>The usual delay of a message between nodes.</summary>
    public Wait Delay { get; init; } = Wait.Micros(200, 2_000);

    /// <summary>
    /// The fraction of messages, from 0 to 1, whose delay is drawn from <see cref="TailDelay"/> instead of <see cref="Delay"/>.
    /// </summary>
    public double Tail { get; init; } = 0.005;

    public Wait TailDelay { get; init; } = Wait.Millis(2, 50);

    /// <summary>The delay of a message between roles on the same node.</summary>
    public Wait LocalDelay { get; init; } = Wait.Micros(5, 50);

    /// <summary>
    /// Whether a message may overtake another with the same sender and receiver. If false, such messages arrive in the order they were
    /// sent, as with Akka.Remote.
    /// </summary>
    public bool Reorder { get; init; }
}

/// <summary>
/// How disks behave in the simulator. As on the cluster, later turns run in memory while a sync is in progress, and their messages wait in
/// order for the next sync, which covers them all.
/// </summary>
public sealed record DiskOptions
{
    public Wait Sync { get; init; } = Wait.Micros(200, 2_000);

    /// <summary>Whether a restarted role gets its disk by way of its codec, so that anything the codec omits is really lost.</summary>
    public bool ThroughCodec { get; init; } = true;
}
