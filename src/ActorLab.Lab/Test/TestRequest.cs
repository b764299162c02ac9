using System.Globalization;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What <c>lab test</c> was asked for, for one run. What is null is up to the algorithm.</summary>
/// <param name="Name">An algorithm, a family or a mutant.</param>
/// <param name="Values">Its parameters, as they were written.</param>
/// <param name="Seed">Decides faults and operations.</param>
/// <param name="Time">How long the faults go on.</param>
internal sealed record TestRequest(string Name, IReadOnlyDictionary<string, string> Values, long Seed, TimeSpan Time)
{
    public string? Faults { get; init; }

    /// <summary>The full path of a fault plan.</summary>
    public string? Plan { get; init; }

    /// <summary>Where that plan will be once the run is kept, if that is elsewhere.</summary>
    public string? ShownPlan { get; init; }

    /// <summary>The words that name a running lab; none for a temporary one.</summary>
    public IReadOnlyList<string> Against { get; init; } = [];

    public int? Nodes { get; init; }

    public int? Rate { get; init; }

    public int? Clients { get; init; }

    public TimeSpan? Recovery { get; init; }

    /// <summary>Null for an algorithm.</summary>
    public AppRequest? App { get; init; }

    /// <summary>Null unless a program in any language is tested.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public ProgramRequest? Program { get; init; }

    /// <summary>Whether the application's journal is in PostgreSQL. Its connection string may hold a password, and is not kept.</summary>
    public bool UsesPostgres { get; init; }

    /// <summary>What a simulation did to the application, to be done to its processes; null to draw faults and operations.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public Storm? Storm { get; init; }

    /// <summary>The command, if it is not <c>lab test</c>.</summary>
    public string? OtherCommand { get; init; }

    /// <summary>Whether another run of the same command has had a fault, or may still get one.</summary>
    [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayLackFaults { get; init; }

    /// <inheritdoc cref="Run.NeedsFault"/>
    public bool NeedsFault() => !MayLackFaults && ProcessFaults.AreAsked(Faults, Plan);

    /// <summary>A plan that the user gave, with the faults that the seed draws.</summary>
    /// <exception cref="BadInput">A fault comes after the end, or there are too many.</exception>
    public FaultPlan Merge(FaultPlan given, Func<FaultPlan> draw)
    {
        if (given.Schedule.FirstOrDefault(fault => fault.At > Time) is { } late)
        {
            throw new BadInput($"The fault plan has a fault at {Durations.Format(late.At)}, but the faults end at {Durations.Format(Time)}: choose a longer --time.");
        }

        var plan = given with { Schedule = [.. given.Schedule.Concat(draw().Schedule).OrderBy(fault => fault.At)] };
        return plan.Schedule.Count <= FaultJson.MostScheduled ? plan
            : throw new BadInput($"That would be {plan.Schedule.Count:N0} faults, and a plan holds {FaultJson.MostScheduled:N0}: choose a shorter --time, or rarer faults.");
    }

    /// <summary>The command that runs it again.</summary>
    public string Command() => OtherCommand ?? string.Join(' ', Words().Select(ShellWord.Of));

    private IEnumerable<string> Words()
    {
        IEnumerable<(string Name, object? Value)> switches =
        [
            .. Values.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => ("--set", (object?)$"{pair.Key}={pair.Value}")),
            ("--store", UsesPostgres ? "postgres" : null), ("--nodes", Nodes), ("--faults", Faults), ("--plan", ShownPlan ?? Plan), ("--time", Durations.Format(Time)), ("--rate", Rate), ("--clients", Clients),
            ("--recovery", Recovery is { } limit ? Durations.Format(limit) : null), ("--seed", Seed),
        ];
        var given = switches.Where(one => one.Value is not null)
            .SelectMany(one => new[] { one.Name, Convert.ToString(one.Value, CultureInfo.InvariantCulture)! });
        return ["lab", "test", .. Program?.Around(given) ?? [.. App?.Words() ?? [Name], .. Against, .. given]];
    }
}
