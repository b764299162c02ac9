using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// The memory and processor time that a program reads. The real numbers are those of all processes together, and never repeat. These
/// describe a healthy process on a machine of 8 GB, and follow from the seed and the virtual time.
/// </summary>
internal static class UsageHooks
{
    private const string Collector = "System.GC", Processes = "System.Diagnostics.Process";
    private const long Megabyte = 1 << 20, Machine = 8_192 * Megabyte;

    private static SimulatedProcess Own => World.Current.Process;

    /// <summary>A process keeps a tenth of one processor busy.</summary>
    private static TimeSpan Busy => new TimeSpan(World.Current.ReadClock() - Own.StartedAt.Ticks + TimeSpan.TicksPerSecond) / 10;

    /// <summary>From 32 to 96 MB, and the same for the whole life of a process.</summary>
    private static long Heap => (32 + (long)(Dice.Scramble(World.Current.DiceFor(DiceStream.Usage).Next() + Dice.Fold(Own.Name)) % 64))
        * Megabyte;

    private static long Resident => Heap + (100 * Megabyte);

    [Hook(Collector, "GetTotalMemory(Boolean)")]
    public static long TotalMemory(bool collects)
    {
        if (collects)
        {
            Collect();
            HookSwitch.Outside(() => GC.GetTotalMemory(forceFullCollection: true)); // the program may wait for a weak reference to end
        }

        return Heap;
    }

    [Hook(Collector, "GetTotalAllocatedBytes(Boolean)")]
    public static long AllocatedBytes(bool isPrecise) => Heap + Busy.Ticks;

    [Hook(Collector, "GetGCMemoryInfo(GCKind)")]
    public static GCMemoryInfo MemoryInfo(GCKind kind) => DotNetInternals.NewMemoryInfo(
        (DotNetInternals.AvailableMemory, Machine), (DotNetInternals.HighMemoryLoad, Machine * 9 / 10),
        (DotNetInternals.MemoryLoad, Machine / 4), (DotNetInternals.HeapSize, Heap), (DotNetInternals.CommittedMemory, Heap));

    /// <summary>Each older generation is collected a tenth as often. Collections that the program asks for count in all.</summary>
    [Hook(Collector, "CollectionCount(Int32)")]
    public static int Collections(int generation)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(generation);
        return Own.Collections + (int)(Busy.TotalSeconds / Math.Pow(10, generation));
    }

    [Hook(Collector, "Collect()", IsBefore = true)]
    public static void Collect()
    {
        Own.Collections++;
        if (Own.RunsTest)
        {
            StaticFields.ForFinalizers = Own.Statics;
            Own.ReleaseAtEnd(EndFinalizers);
        }
    }

    [Hook(Collector, "WaitForPendingFinalizers()", IsAfter = true)]
    public static void EndFinalizers() => StaticFields.ForFinalizers = null;

    [Hook(Collector, "Collect(Int32,GCCollectionMode,Boolean,Boolean)", IsBefore = true)]
    public static void CollectGeneration(ref int generation, ref GCCollectionMode mode, ref bool blocks, ref bool compacts) => Collect();

    [Hook(Collector, "GetTotalPauseDuration()")]
    public static TimeSpan Pauses() => Busy / 100;

    [Hook("System.Environment", "get_WorkingSet()")]
    public static long WorkingSet() => Resident;

    [Hook("System.Environment", "get_CpuUsage()")]
    public static Environment.ProcessCpuUsage CpuUsage() => Unsafe.BitCast<Times, Environment.ProcessCpuUsage>(new(Busy, TimeSpan.Zero));

    [Hook(Processes, "get_TotalProcessorTime()", Processes)]
    [Hook(Processes, "get_UserProcessorTime()", Processes)]
    public static TimeSpan ProcessorTime(object process) => Busy;

    [Hook(Processes, "get_PrivilegedProcessorTime()", Processes)]
    public static TimeSpan KernelTime(object process) => TimeSpan.Zero;

    [Hook(Processes, "get_WorkingSet64()", Processes)]
    [Hook(Processes, "get_PeakWorkingSet64()", Processes)]
    [Hook(Processes, "get_PrivateMemorySize64()", Processes)]
    [Hook(Processes, "get_VirtualMemorySize64()", Processes)]
    [Hook(Processes, "get_PeakVirtualMemorySize64()", Processes)]
    public static long MemoryOf(object process) => Resident;

    /// <summary>Has the layout of <see cref="Environment.ProcessCpuUsage"/>, which has no public constructor.</summary>
    private readonly record struct Times(TimeSpan User, TimeSpan Privileged);
}
