using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>One test of a solution. It earns all of its points or none.</summary>
/// <param name="Name">Unique in its task.</param>
/// <param name="Summary">What happens in it.</param>
/// <param name="Points">Those of a task add up to 100.</param>
internal abstract record Part(string Name, string Summary, int Points)
{
    /// <summary>The goals of the task that some run must reach. Without them, doing nothing would be safe.</summary>
    public Seq<string> Goals { get; init; }

    /// <summary>The model checker tries every order of events.</summary>
    /// <param name="Name">Unique in its task.</param>
    /// <param name="Summary">What happens in it.</param>
    /// <param name="Points">Those of a task add up to 100.</param>
    /// <param name="Operations">The number of a node, and what it is asked for.</param>
    public sealed record Checked(string Name, string Summary, int Points, Seq<(int Node, object Command)> Operations)
        : Part(Name, Summary, Points)
    {
        /// <summary>A message may be late forever, which is as bad as lost. Retransmissions add no worlds.</summary>
        public static readonly Network Unordered = new(OneCopy: true, NoOpDeliversVanish: true);

        public Network Network { get; init; } = Unordered;

        public FaultBudget Faults { get; init; } = new();

        /// <summary>How often timers may expire in one run; null for no limit.</summary>
        public int? Timeouts { get; init; }

        /// <summary>Whether n1 and n3 never hear from each other, so that their majorities meet only in n2.</summary>
        public bool IsBridged { get; init; }

        /// <summary>If set, operations begin in the order of the list, and no more than this many are open at once.</summary>
        public int? MaxOpen { get; init; }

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
