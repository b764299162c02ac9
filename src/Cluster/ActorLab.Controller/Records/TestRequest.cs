using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>An application or a program, as a command line names it.</summary>
public interface IUserCode
{
    /// <summary>Puts its own switches and arguments around the other switches of a command.</summary>
    IEnumerable<string> Around(IEnumerable<string> others);
}

/// <summary>What <c>lab test</c> was asked for, for one run. The algorithm has a default for each null.</summary>
/// <param name="Name">An algorithm, a family or a mutant.</param>
/// <param name="Values">Its parameters, as they were written.</param>
/// <param name="Seed">Decides faults and operations.</param>
/// <param name="Time">How long the faults go on.</param>
public sealed record TestRequest(string Name, IReadOnlyDictionary<string, string> Values, long Seed, TimeSpan Time)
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

    /// <summary>The user's application or program; null for an algorithm.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public IUserCode? UserCode { get; init; }

    /// <summary>Whether the application's journal is in PostgreSQL. Its connection string may hold a password, and is not kept.</summary>
    public bool UsesPostgres { get; init; }

    /// <summary>The command, if it is not <c>lab test</c>.</summary>
    public string? OtherCommand { get; init; }

    /// <summary>Whether another run of the same command has had a fault, or may still get one.</summary>
    [System.Text.Json.Serialization.JsonIgnore(Condition = System.Text.Json.Serialization.JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayLackFaults { get; init; }

    /// <inheritdoc cref="Run.NeedsFault"/>
    public bool NeedsFault() => !MayLackFaults && FaultList.AreAsked(Faults, Plan);

    /// <inheritdoc cref="FaultList.Parse" path="/exception"/>
    public FaultList FaultsOn(FaultHosts host) => FaultList.Parse(FaultList.OrDefault(Faults, Plan), host);

    /// <exception cref="BadInput">The file is not a fault plan.</exception>
    public FaultPlan ReadPlan() => Plan is null ? FaultPlan.None : SimulateCommand.PlanIn(Plan);

    /// <summary>The command that runs it again.</summary>
    public string Command() => OtherCommand ?? string.Join(' ', Words().Select(ShellWord.Of));

    private IEnumerable<string> Words()
    {
        IEnumerable<(string Name, object? Value)> switches =
        [
            .. Values.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => ("--set", (object?)$"{pair.Key}={pair.Value}")),
            ("--store", UsesPostgres ? "postgres" : null), ("--nodes", Nodes), ("--faults", Faults), ("--plan", ShownPlan ?? Plan),
            ("--time", Durations.Format(Time)), ("--rate", Rate), ("--clients", Clients),
            ("--recovery", Recovery is { } limit ? Durations.Format(limit) : null), ("--seed", Seed),
        ];
        var given = switches.Where(one => one.Value is not null)
            .SelectMany(one => new[] { one.Name, Convert.ToString(one.Value, CultureInfo.InvariantCulture)! });
        return ["lab", "test", .. UserCode?.Around(given) ?? [Name, .. Against, .. given]];
    }
}
