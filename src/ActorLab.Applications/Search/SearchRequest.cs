using System.Globalization;
using ActorLab.Console;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>What <c>lab simulate --app</c> was asked for.</summary>
/// <param name="App">What runs.</param>
/// <param name="StormOptions">What happens to it.</param>
/// <param name="Seed">The first seed.</param>
/// <param name="Runs">How many seeds.</param>
/// <param name="Root">The folder of all reports.</param>
internal sealed record SearchRequest(AppRequest App, StormOptions StormOptions, long Seed, int Runs, string Root)
{
    public int? Nodes { get; init; }

    public string? PlanFile { get; init; }

    public int Threads { get; init; } = 1;

    public TimeSpan ShrinkTime { get; init; }

    /// <summary>No run begins after this time; null for no limit.</summary>
    public TimeSpan? For { get; init; }

    /// <summary>Whether the worst run is confirmed, shrunk and kept.</summary>
    public bool Explains { get; init; } = true;

    /// <summary>Whether the search goes on after a run.</summary>
    public Func<TestRecord, bool> GoesOn { get; init; } = _ => true;

    /// <summary>The command that stands for all seeds; null if each has its own.</summary>
    public string? Command { get; init; }

    /// <summary>The command that runs one seed again.</summary>
    public string CommandFor(long seed) => Command ?? SimulateCommandFor(seed);

    private string SimulateCommandFor(long seed)
    {
        static string? Text(TimeSpan? time) => time is null ? null : Durations.Format(time.Value);
        (string Name, object? Value)[] switches =
        [
            ("--nodes", Nodes), ("--faults", App.Test is null ? StormOptions.Faults : null), ("--plan", PlanFile),
            ("--time", Text(StormOptions.Time)), ("--rate", StormOptions.Rate), ("--recovery", Text(StormOptions.Recovery)),
            ("--strategy", StormOptions.Strategy?.ToString().ToLowerInvariant()), ("--stall", Text(StormOptions.MaxStall)),
            ("--seed", seed),
        ];
        var words = switches.Where(one => one.Value is not null)
            .SelectMany(one => new[] { one.Name, Convert.ToString(one.Value, CultureInfo.InvariantCulture)! });
        return string.Join(' ', App.Words().Concat(words).Select(ShellWord.Of).Prepend("lab simulate"));
    }
}
