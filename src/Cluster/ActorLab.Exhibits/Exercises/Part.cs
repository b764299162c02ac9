using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>One test of a solution. It earns all of its points or none.</summary>
/// <param name="Name">Unique in its task.</param>
/// <param name="Summary">What happens in it.</param>
/// <param name="Points">Those of a task add up to 100.</param>
public abstract record Part(string Name, string Summary, int Points)
{
    /// <summary>The goals of the task that some run must reach. Without them, doing nothing would be safe.</summary>
    public Seq<string> Goals { get; init; }

    /// <summary>Further scenarios for the same host, which must hold too. They have no points of their own.</summary>
    public Seq<Part> Further { get; init; }

    /// <summary>For a further scenario, the number of nodes; null for that of the task.</summary>
    public int? Size { get; init; }

    /// <summary>The number of the node on which the task's own traitor runs instead of the solution; null for none.</summary>
    public int? Traitor { get; init; }

    /// <summary>Whether this is a further scenario. It need not see its users answered, because its part has seen that.</summary>
    public bool IsFurther => Points == 0;

    /// <summary>The model checker tries every order of events.</summary>
    /// <param name="Name">Unique in its task.</param>
    /// <param name="Summary">What happens in it.</param>
    /// <param name="Points">Those of a task add up to 100.</param>
    /// <param name="Operations">The number of a node, and what it is asked for.</param>
    public sealed record Checked(string Name, string Summary, int Points, Seq<(int Node, object Command)> Operations)
        : Part(Name, Summary, Points)
    {
        /// <summary>
        /// A message may be late forever, which is as bad as lost. Retransmissions add no worlds. A message vanishes as soon as its
        /// receiver would ignore it, so an old reply is rarely left to be mistaken for a new one.
        /// </summary>
        public static readonly Network Unordered = new(OneCopy: true, NoOpDeliversVanish: true);

        /// <summary>Every message that was ever sent may arrive at any later time, and any number of times.</summary>
        public static readonly Network Echoing = new(Duplicating: true, OneCopy: true);

        /// <summary>A further scenario.</summary>
        public Checked(string name, string summary, Seq<(int Node, object Command)> operations)
            : this(name, summary, 0, operations)
        {
        }

        public Network Network { get; init; } = Unordered;

        public FaultBudget Faults { get; init; } = new();

        /// <summary>How often timers may expire in one run; null for no limit.</summary>
        public int? Timeouts { get; init; }

        /// <summary>The pairs of nodes that never hear from each other. Their majorities meet only in the third node.</summary>
        public Seq<(int One, int Other)> Apart { get; init; }

        /// <summary>If set, operations begin in the order of the list, and no more than this many are open at once.</summary>
        public int? MaxOpen { get; init; }

        /// <summary>
        /// If not empty, the only crashes, in order: a node, and how many operations have begun while it is down. It needs
        /// <see cref="MaxOpen"/>, and replaces <see cref="Faults"/>. Long runs have too many worlds if any node may crash at any time.
        /// </summary>
        public Seq<(int Node, int Begun)> Crashes { get; init; }

        /// <summary>
        /// A node, and how many operations have begun while it receives nothing. What it has sent still arrives. This picks the majority
        /// for each operation, and needs <see cref="MaxOpen"/>.
        /// </summary>
        public Seq<(int Node, int Begun)> Deaf { get; init; }

        /// <summary>If set, timers expire only while this many operations have begun. It needs <see cref="MaxOpen"/>.</summary>
        public int? TimeoutsAt { get; init; }

        /// <summary>
        /// Whether each operation settles before the next begins: its messages arrive in the order of their sending, and one timer may
        /// then expire. Messages to <see cref="Deaf"/> nodes are lost. This leaves few orders, and so reaches the end of a long script.
        /// After the last operation, any one old message may arrive. It needs <see cref="MaxOpen"/> and <see cref="Echoing"/>.
        /// </summary>
        public bool Settles { get; init; }

        /// <summary>Whether every fair run must answer all operations.</summary>
        public bool MustFinish { get; init; }
    }

    /// <summary>The simulator runs a steady load from some seeds.</summary>
    /// <param name="Name">Unique in its task.</param>
    /// <param name="Summary">What happens in it.</param>
    /// <param name="Points">Those of a task add up to 100.</param>
    /// <param name="Faults">As <c>lab simulate --faults</c> takes them.</param>
    public sealed record Simulated(string Name, string Summary, int Points, string Faults) : Part(Name, Summary, Points)
    {
        public int Runs { get; init; } = 30;

        public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(15);

        /// <summary>The end of a run that has no faults. If it is zero, only safety is judged.</summary>
        public TimeSpan Quiet { get; init; } = TimeSpan.FromSeconds(10);

        /// <summary>The numbers of the nodes that have a user; empty for those of the task.</summary>
        public Seq<int> Users { get; init; }

        /// <summary>Replaces <see cref="ExerciseTask.Next"/>.</summary>
        public Func<Address, object>? Command { get; init; }
    }

    /// <summary>The runner of <c>lab test</c> puts a steady load on real processes.</summary>
    public sealed record OnProcesses() : Part("processes", "real processes; messages are lost, repeated and late", 10)
    {
        public const string Faults = "drop=0.05,duplicate=0.05,delay=10ms";
    }
}
