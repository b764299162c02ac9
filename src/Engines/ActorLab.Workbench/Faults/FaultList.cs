using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A fault that was asked for. Its rate is null for the default.</summary>
public sealed record NamedFault(Fault Fault, FaultRate? Rate);

/// <summary>What <c>--faults</c> asks for: <c>all</c>, <c>none</c>, or names with optional rates, separated by commas.</summary>
/// <param name="Host">Where the faults will strike.</param>
/// <param name="Named">In the order in which they were written.</param>
/// <param name="NamedBeforeAll">How many of them stand before <c>all</c>; null without <c>all</c>.</param>
public sealed record FaultList(FaultHosts Host, IReadOnlyList<NamedFault> Named, int? NamedBeforeAll = null)
{
    public const string All = "all";
    public const string None = "none";

    public static readonly TimeSpan MaxTime = TimeSpan.FromHours(1);
    public static readonly TimeSpan MinTimeBetweenEpisodes = TimeSpan.FromMilliseconds(100);

    /// <summary>How far the clocks of roles are off under the clock fault, unless their algorithm sets a bound.</summary>
    public static readonly TimeSpan UsualClockError = TimeSpan.FromMilliseconds(250);

    public bool HasAll => NamedBeforeAll is not null;

    public bool IsEmpty => !HasAll && Named.Count == 0;

    /// <summary>Whether <c>--faults</c> and <c>--plan</c> ask for any fault. Null stands for a switch that was not given.</summary>
    public static bool AreAsked(string? faults, string? plan) => faults?.Trim() != None || plan is not null;

    /// <summary>Without <c>--faults</c>, a test has all faults, or else only those of its plan.</summary>
    public static string OrDefault(string? faults, string? plan) => faults ?? (plan is null ? All : None);

    /// <summary>Reads a list such as <c>drop=0.05,crash=2s</c> or <c>all,disk.lying</c>.</summary>
    /// <exception cref="BadInput">A name is unknown or not for this host, or a rate makes no sense.</exception>
    public static FaultList Parse(string text, FaultHosts host)
    {
        var named = new List<NamedFault>();
        var names = new HashSet<string>();
        int? namedBeforeAll = null;
        foreach (var part in text.Split(','))
        {
            var halves = part.Split('=', 2, StringSplitOptions.TrimEntries);
            var name = halves[0].Length > 0 ? halves[0] : part.Trim();
            var rate = halves.ElementAtOrDefault(1);
            if (!names.Add(name))
            {
                throw new BadInput($"--faults names {SafeText.Shorten(name, 40)} twice.");
            }

            if (name == All && rate is null)
            {
                namedBeforeAll ??= named.Count;
            }
            else if (name != None || rate is not null)
            {
                var added = Expand(Find(name, host)).Where(fault => !named.Exists(earlier => earlier.Fault == fault)).ToList();
                named.AddRange(added.Select(fault => new NamedFault(fault, rate is null ? null : RateOf(fault, name, rate))));
            }
        }

        if (names.Contains(None) && names.Count > 1)
        {
            throw new BadInput("--faults none cannot be combined with other faults.");
        }

        return new FaultList(host, named, namedBeforeAll);
    }

    /// <summary>Reads Maelstrom's <c>--nemesis</c>, which has other names and no rates.</summary>
    /// <exception cref="BadInput">A name is unknown.</exception>
    public static Seq<string> ParseMaelstrom(string text)
    {
        var known = FaultTable.All.Select(fault => fault.MaelstromName).OfType<string>().ToList();
        var names = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        if (names.Except(known).FirstOrDefault() is { } unknown)
        {
            throw new BadInput($"{Suggest.Unknown("nemesis", unknown, known)} --faults has the lab's other faults.");
        }

        return [.. names.Distinct()];
    }

    public NamedFault? Find(string name) => Named.FirstOrDefault(one => one.Fault.Name == name);

    /// <summary>The settings of the simulator's nemesis. <c>all</c> replaces what was named before it.</summary>
    /// <param name="pace">The host's rates and durations.</param>
    /// <param name="scenario">The roles that are struck; null for other nodes.</param>
    /// <exception cref="BadInput">It reorders the messages of a scenario that needs them in order.</exception>
    public FaultOptions OptionsAt(FaultPace pace, Scenario? scenario = null)
    {
        var usual = pace.Usual;
        var keepsOrder = scenario is { Network.FifoPerLink: true };
        var options = HasAll ? pace.All : FaultOptions.None;
        if (keepsOrder)
        {
            options = options with { Messages = options.Messages with { Reorder = 0 } };
        }

        foreach (var (fault, rate) in Named.Skip(NamedBeforeAll ?? 0))
        {
            if (fault.NeedsCrashes && options.CrashEvery == TimeSpan.Zero)
            {
                options = options with { CrashEvery = usual.CrashEvery, SendsInCrash = usual.SendsInCrash, PowerCut = 0 };
            }

            options = fault.Enable?.Invoke(options, rate ?? fault.DefaultRate(usual)) ?? options;
        }

        if (keepsOrder && options.Messages.Reorder > 0)
        {
            throw new BadInput($"{scenario!.Name} needs links that keep order: leave reorder out.");
        }

        return options with
        {
            Downtime = usual.Downtime,
            PartitionFor = usual.PartitionFor,
            FlapPeriod = usual.FlapPeriod,
            PauseFor = usual.PauseFor,
            SlowFor = usual.SlowFor,
        };
    }

    /// <summary>The faults that come in episodes, with the mean time between two. Under <c>all</c> they are rarer than alone.</summary>
    public IEnumerable<(Fault Fault, TimeSpan Every)> EpisodesAt(FaultPace pace)
    {
        foreach (var fault in FaultTable.Of(Host).Where(fault => fault.Episode is not null))
        {
            if (fault.NeedsDatabase && !pace.HasDatabase)
            {
                if (Find(fault.Name) is not null)
                {
                    throw new BadInput($"The fault {fault.Name} {FaultTable.NeedsOwnPostgres}");
                }
            }
            else if (Find(fault.Name) is { } named)
            {
                yield return (fault, (named.Rate ?? fault.DefaultRate(pace.Usual)).Time);
            }
            else if (HasAll && fault.IsInAll(Host))
            {
                yield return (fault, pace.Usual.CrashEvery * 0.7);
            }
        }
    }

    private static Fault Find(string name, FaultHosts host)
    {
        var fault = FaultTable.Find(name)
            ?? throw new BadInput(Suggest.Unknown("fault", name, [.. FaultTable.Of(host).Select(known => known.Name), All, None]));
        return fault.Hosts.HasFlag(host) ? fault : throw new BadInput(fault.RefusalBy(host));
    }

    private static IEnumerable<Fault> Expand(Fault fault) =>
        fault.StandsFor.Count == 0 ? [fault] : FaultTable.All.Where(other => fault.StandsFor.Contains(other.Name));

    private static FaultRate RateOf(Fault fault, string name, string text)
    {
        var shown = SafeText.Shorten(text, 40);
        switch (fault.RateKind)
        {
            case RateKind.Probability:
                return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var share) && share is >= 0 and <= 1
                    ? new FaultRate(Probability: share)
                    : throw new BadInput($"{name}={shown} is not a rate: write a number from 0 to 1, such as {name}=0.05.");
            case RateKind.Time when fault.Episode is not null:
                return Durations.TryParse(text, out var every) && every >= MinTimeBetweenEpisodes
                    ? new FaultRate(Time: every)
                    : throw new BadInput($"{name} needs the mean time between two faults, at least 100ms, not \"{shown}\".");
            case RateKind.Time:
                return Durations.TryParse(text, out var time) && time > TimeSpan.Zero && time <= MaxTime
                    ? new FaultRate(Time: time)
                    : throw new BadInput($"{name}={shown} is not a time: write a number and a unit, up to 1h, such as {name}=2s.");
            default:
                throw new BadInput($"{name} has no rate: leave ={shown} out.");
        }
    }
}
