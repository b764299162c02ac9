using System.Globalization;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>What every search over seeds is asked for.</summary>
/// <param name="App">What runs.</param>
/// <param name="Seed">The first seed.</param>
/// <param name="Runs">How many seeds; of tests, for each test.</param>
/// <param name="Root">The folder of all reports.</param>
public abstract record SearchRequest(AppRequest App, long Seed, int Runs, string Root)
{
    public int Threads { get; init; } = 1;

    /// <summary>The time for shrinking one failure.</summary>
    public TimeSpan ShrinkTime { get; init; }

    /// <summary>No run begins after this time; null for no limit.</summary>
    public TimeSpan? For { get; init; }

    /// <summary>The command that stands for all seeds; null if each has its own.</summary>
    public string? Command { get; init; }

    /// <summary>The command that runs one seed again.</summary>
    public string CommandFor(long seed)
    {
        if (Command is not null)
        {
            return Command;
        }

        (string Name, object? Value)[] switches = [.. OwnSwitches(), ("--seed", seed)];
        var words = switches.Where(one => one.Value is not null).SelectMany(one => new[] { one.Name, TextOf(one.Value!) });
        return string.Join(' ', App.Words().Concat(words).Select(ShellWord.Of).Prepend("lab simulate"));
    }

    /// <summary>The switches that shape each run, with null for one that was not given.</summary>
    protected abstract IEnumerable<(string Name, object? Value)> OwnSwitches();

    private static string TextOf(object value) => value switch
    {
        TimeSpan time => Durations.Format(time),
        Enum choice => $"{choice}".ToLowerInvariant(),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}

/// <summary>What <c>lab simulate --app</c> was asked for.</summary>
public sealed record ClusterRequest(AppRequest App, StormOptions Options, long Seed, int Runs, string Root)
    : SearchRequest(App, Seed, Runs, Root)
{
    public int? Nodes { get; init; }

    public string? PlanFile { get; init; }

    /// <summary>Whether the worst run is confirmed, shrunk and kept.</summary>
    public bool Explains { get; init; } = true;

    /// <summary>Whether the search goes on after a run.</summary>
    public Func<TestRecord, bool> GoesOn { get; init; } = _ => true;

    /// <summary>Call it before any worker starts.</summary>
    /// <exception cref="BadInput">The application cannot have one of the faults.</exception>
    public void RequireFaultsFor(Application application) =>
        (Options with { Plan = null }).StormOf(Seed, application, patience: TimeSpan.FromSeconds(5));

    protected override IEnumerable<(string Name, object? Value)> OwnSwitches() =>
    [
        ("--nodes", Nodes), ("--faults", Options.Faults), ("--plan", PlanFile), ("--time", Options.Time), ("--rate", Options.Rate),
        ("--recovery", Options.Recovery), ("--strategy", Options.Schedules.Strategy), ("--stall", Options.Schedules.Stall),
    ];
}
