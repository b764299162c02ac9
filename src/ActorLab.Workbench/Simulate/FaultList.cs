using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Reads <c>--faults</c>: <c>all</c>, <c>none</c>, or names with optional rates, separated by commas.</summary>
internal static class FaultList
{
    /// <summary>How far clocks are off where the clock fault is asked for.</summary>
    private static readonly TimeSpan ClockError = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan LongestDelay = TimeSpan.FromHours(1);

    private static Fault[] KnownWith(FaultOptions usual) =>
    [
        Rate("drop", usual.Messages.Drop, "messages vanish", (faults, rate) => faults with { Messages = faults.Messages with { Drop = rate } }),
        Rate("duplicate", usual.Messages.Duplicate, "messages arrive twice", (faults, rate) => faults with { Messages = faults.Messages with { Duplicate = rate } }),
        Rate("reorder", usual.Messages.Reorder, "messages overtake", (faults, rate) => faults with { Messages = faults.Messages with { Reorder = rate } }),
        Rate("corrupt", usual.Messages.Corrupt, "messages change on the way, and are thrown away", (faults, rate) => faults with { Messages = faults.Messages with { Corrupt = rate } }),
        Every("delay", TimeSpan.FromMilliseconds(10), "messages are delayed by up to this much; long delays are rare", (faults, most) => Delayed(faults, most, hasTail: true)),
        Every("delay.uniform", TimeSpan.FromMilliseconds(10), "the same, all delays equally likely", (faults, most) => Delayed(faults, most, hasTail: false)),
        Every("crash", usual.CrashEvery, "a node crashes and restarts", (faults, every) => Crashing(faults, usual) with { CrashEvery = every }),
        Rate("power", 1, "this share of crashes hits all nodes at once", (faults, rate) => Crashing(faults, usual) with { PowerCut = rate }),
        Every("partition", usual.PartitionEvery, "links are cut, in any shape", (faults, every) => faults with { PartitionEvery = every, Shapes = usual.Shapes }),
        Shape(usual, "split", PartitionShape.Split, "two groups"),
        Shape(usual, "isolate", PartitionShape.Isolate, "one node is isolated"),
        Shape(usual, "ring", PartitionShape.MajorityRing, "each node hears a different majority"),
        Shape(usual, "bridge", PartitionShape.Bridge, "two halves, and a node between"),
        Shape(usual, "one-way", PartitionShape.OneWay, "one direction of one link"),
        Shape(usual, "flapping", PartitionShape.Flapping, "one node is repeatedly cut off and reconnected"),
        Every("pause", usual.PauseEvery, "a node pauses and resumes", (faults, every) => faults with { PauseEvery = every }),
        Every("slow", usual.SlowEvery, "a node's messages take longer", (faults, every) => faults with { SlowEvery = every }),
        Rate("disk", usual.TornRecord, "crashes tear the record that is being written, and rot the disk of a minority", (faults, rate) => Crashing(faults, usual) with { TornRecord = rate, BitRot = usual.BitRot }),
        Rate("disk.torn", usual.TornRecord, "crashes tear the record that is being written", (faults, rate) => Crashing(faults, usual) with { TornRecord = rate }),
        Rate("disk.rot", usual.BitRot, "bits of a disk flip, and the node stays down", (faults, rate) => Crashing(faults, usual) with { BitRot = rate }),
        Rate("disk.lying", 0.2, "crashes lose acknowledged writes; not included in all, because no algorithm here survives it", (faults, rate) => Crashing(faults, usual) with { DiskLies = rate }),
        Every("clock", usual.ClockEvery, "clocks jump and drift", (faults, every) => faults with { ClockEvery = every }),
    ];

    /// <summary>For the help: every name with its default and what it does.</summary>
    public static string Help => string.Join("\n", KnownWith(FaultOptions.All).Select(fault => $"  {fault.Name}={fault.Default}  {fault.Summary}"));

    /// <summary>The faults that are asked for.</summary>
    /// <param name="text">Such as <c>drop=0.05,crash=2s</c> or <c>all,disk.lying</c>.</param>
    /// <param name="keepsOrder">The scenario needs links that keep order, so that <c>all</c> does not reorder.</param>
    /// <param name="usual">The rates of the faults that are named without one; null for the simulator's.</param>
    /// <param name="all">What <c>all</c> stands for; null for all of <paramref name="usual"/>.</param>
    /// <param name="hasDisks">Whether the host can damage disks.</param>
    /// <exception cref="BadInput">An unknown name, or a rate that makes no sense.</exception>
    public static FaultOptions Parse(string text, bool keepsOrder, FaultOptions? usual = null, FaultOptions? all = null, bool hasDisks = true)
    {
        usual ??= FaultOptions.All;
        all ??= usual;
        var (faults, knownFaults) = (FaultOptions.None, KnownWith(usual).Where(fault => hasDisks || !IsOfDisks(fault.Name)).ToList());
        var names = new HashSet<string>();
        foreach (var part in text.Split(','))
        {
            var (name, value) = part.IndexOf('=', StringComparison.Ordinal) is > 0 and var at ? (part[..at].Trim(), part[(at + 1)..].Trim()) : (part.Trim(), null);
            if (!names.Add(name))
            {
                throw new BadInput($"--faults names {SafeText.Shorten(name, 40)} twice.");
            }

            if (names.Count > 1 && names.Contains("none"))
            {
                throw new BadInput("--faults none cannot be combined with other faults.");
            }

            if (name is "all" or "none" && value is null)
            {
                faults = name == "none" ? faults
                    : all with { Messages = keepsOrder ? all.Messages with { Reorder = 0 } : all.Messages };
                continue;
            }

            var fault = knownFaults.FirstOrDefault(known => known.Name == name)
                ?? throw new BadInput(Suggest.Unknown("fault", name, [.. knownFaults.Select(known => known.Name), "all", "none"]));
            faults = fault.Apply(faults, value);
        }

        return faults;
    }

    public static bool IsOfDisks(string name) => name.StartsWith("disk", StringComparison.Ordinal);

    /// <summary>How wrong clocks may be in a run with these faults.</summary>
    public static TimeSpan ClockErrorOf(FaultOptions faults) => faults.ClockEvery > TimeSpan.Zero ? ClockError : TimeSpan.Zero;

    /// <summary>With crashes: one node at a time, unless power cuts are asked for.</summary>
    private static FaultOptions Crashing(FaultOptions faults, FaultOptions usual) =>
        faults.CrashEvery > TimeSpan.Zero ? faults : faults with { CrashEvery = usual.CrashEvery, SendsInCrash = usual.SendsInCrash, PowerCut = 0 };

    private static FaultOptions Delayed(FaultOptions faults, TimeSpan most, bool hasTail) => faults with
    {
        Messages = faults.Messages with
        {
            Delay = new MessageDelay(Wait.Micros(0, (long)most.TotalMicroseconds), hasTail),
        },
    };

    private static Fault Shape(FaultOptions usual, string name, PartitionShape shape, string summary) => Every(
        $"partition.{name}", usual.PartitionEvery, summary, (faults, every) => faults with
        {
            PartitionEvery = every,
            Shapes = faults.PartitionEvery > TimeSpan.Zero && faults.Shapes.Count < usual.Shapes.Count ? faults.Shapes.Add(shape) : [shape],
        });

    private static Fault Rate(string name, double otherwise, string summary, Func<FaultOptions, double, FaultOptions> set) => new(
        name, otherwise.ToString(CultureInfo.InvariantCulture), summary, (faults, text) =>
            text is null ? set(faults, otherwise)
            : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var rate) && rate is >= 0 and <= 1 ? set(faults, rate)
            : throw new BadInput($"{name}={SafeText.Shorten(text, 40)} is not a rate: write a number from 0 to 1, such as {name}=0.05."));

    private static Fault Every(string name, TimeSpan otherwise, string summary, Func<FaultOptions, TimeSpan, FaultOptions> set) => new(
        name, ActorLab.Console.Durations.Format(otherwise), summary, (faults, text) =>
            text is null ? set(faults, otherwise)
            : ActorLab.Console.Durations.TryParse(text, out var time) && time > TimeSpan.Zero && time <= LongestDelay ? set(faults, time)
            : throw new BadInput($"{name}={SafeText.Shorten(text, 40)} is not a time: write a number and a unit, up to 1h, such as {name}=2s."));

    private sealed record Fault(string Name, string Default, string Summary, Func<FaultOptions, string?, FaultOptions> Apply);
}
