using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The switches that the modes of <c>lab simulate</c> for the user's own code share.</summary>
internal static class SearchSwitches
{
    public const string ExitCodes = "Exit code: 0 everything held; 1 something broke; 2 bad input; 3 undecided, or interrupted.";

    private const string Mixed = "mixed";

    private static readonly Option<string> Seed = RunSwitches.Seed("The seed of the first run");
    private static readonly Option<int> Threads = RunSwitches.Threads("How many runs go on at once, each in a process of its own");
    private static readonly Option<string> ShrinkTime = RunSwitches.ShrinkTime("shrinking a failure", "60s");
    private static readonly Option<string> Out = Switches.Text("--out", "The folder in which reports are kept", "DIR", TestFolder.Usual);
    private static readonly Option<string> JUnit = Switches.Text("--junit", "Also write the verdicts as JUnit XML", "FILE", "none");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON for each verdict");

    private static readonly Option<string> StrategyName = Switches.Choice(
        "--strategy", "How the next step is chosen", Mixed, [Mixed, .. Enum.GetNames<Strategy>().Select(name => name.ToLowerInvariant())]);

    private static readonly Option<string> Stall = Switches.Text(
        "--stall", "How long work may wait for a processor", "TIME", Durations.Format(Scheduling.UsualStall));

    private static readonly Option<int> Runs = RunSwitches.Runs("How many runs; with --for, no limit unless this is given", 1);
    private static readonly Option<string> For = Switches.Text("--for", "Start new runs for this long", "TIME", "no limit");

    public static Option<bool> KeepGoing { get; } =
        Switches.Flag("--keep-going", "Do all runs, even after one has failed or is undecided");

    public static IEnumerable<Option> OfAll => [Seed, StrategyName, Stall, Threads, ShrinkTime, Out, JUnit, Json];

    /// <summary>Those of the modes that give a verdict for each seed.</summary>
    public static IEnumerable<Option> OfSeeds => [Runs, For, KeepGoing, .. OfAll, .. SpreadLab.Options];

    public static long SeedOf(ParseResult parsed) => GivenSwitches.SeedOf(parsed.GetRequiredValue(Seed));

    public static int RunsOf(ParseResult parsed) =>
        parsed.IsGiven(For) && !parsed.IsGiven(Runs) ? RunSwitches.MaxRuns : parsed.GetRequiredValue(Runs);

    public static string RootOf(ParseResult parsed) => Path.GetFullPath(parsed.GetRequiredValue(Out));

    public static ScheduleOptions SchedulesOf(ParseResult parsed) => new(
        parsed.GetRequiredValue(StrategyName) is not Mixed and var name ? Enum.Parse<Strategy>(name, ignoreCase: true) : null,
        parsed.Given(Stall) is { } stall ? StallOf(stall) : null);

    /// <summary>Adds the number of threads and the time limits.</summary>
    public static TRequest WithLimits<TRequest>(TRequest request, ParseResult parsed)
        where TRequest : SearchRequest => request with
        {
            Threads = parsed.GetRequiredValue(Threads),
            ShrinkTime = parsed.TimeOrZero(ShrinkTime),
            For = parsed.GivenTime(For),
        };

    /// <inheritdoc cref="RunReports.Try"/>
    public static RunReports ReportsOf(ParseResult parsed) =>
        RunReports.Try(RootOf(parsed), parsed.IsGiven(Out), parsed.Given(JUnit), parsed.GetValue(Json));

    private static TimeSpan StallOf(string text) => text == "0" ? TimeSpan.Zero
        : Durations.TryParse(text, out var time) && time.TotalMinutes is >= 0 and <= 1 ? time
        : throw new BadInput($"{Stall.Name} needs a time from 0 to 1m, such as 50ms, not \"{SafeText.Shorten(text, 40)}\".");
}
