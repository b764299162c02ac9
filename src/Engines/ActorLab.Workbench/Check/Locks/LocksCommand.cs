using System.CommandLine;
using System.CommandLine.Parsing;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab check locks</c>.</summary>
internal static class LocksCommand
{
    private static readonly Option<IReadOnlyDictionary<string, string>> Set =
        Switches.Pairs("--set", "Parameters: processes=3");
    private static readonly Option<int> Threads = Switches.Number(
        "--threads", "How many threads to use", Math.Min(Environment.ProcessorCount, 16), 1, 64);
    private static readonly Option<string> MaxStates = Switches.Text("--max-states", "Stop each lock at this many distinct states", "N", "none");
    private static readonly Option<string> Memory = Switches.Text("--memory", "Memory limit, such as 512m or 8g", "SIZE", "most");
    private static readonly Option<bool> Details = Switches.Flag("--details", "Show every variable that changes");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build(AlgorithmSet algorithms)
    {
        var command = new Command(
            "locks",
            "All locks against Dijkstra's conditions: a table, and a trace for each violation.\n"
            + "Exit code: 0 every verdict is as expected; 1 one is not; 2 bad input; 3 interrupted, or a bound was hit.");
        command.AddAll([Set, Threads, MaxStates, Memory, Details, Json]);
        command.SetAction(parsed => Run(algorithms, parsed));
        return command;
    }

    public static VerdictKind VerdictOf(IEnumerable<LockRow> rows) => rows.Select(row => row.Verdict).Worst();

    private static int Run(AlgorithmSet algorithms, ParseResult parsed)
    {
        RequireNothingBefore(parsed);
        var values = CheckCommand.Values("locks", [LockTable.Processes], parsed.GetRequiredValue(Set));
        var processes = values.GetValueOrDefault(LockTable.Processes.Name, LockTable.Processes.Default);
        using var signals = new StopSignals();
        var options = new CheckOptions
        {
            Threads = parsed.GetRequiredValue(Threads),
            Cancellation = signals.Token,
            MaxStates = CheckCommand.Count("--max-states", parsed.GetRequiredValue(MaxStates)),
            MemoryBytes = CheckCommand.Size(parsed.GetRequiredValue(Memory)),
        };
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        var rows = LockTable.Rows(
            algorithms.Locks, processes, options, name => renderer.Show(new Output.Progress($"checking {name}"))).ToList();
        new LocksView(renderer).Show(rows, parsed.GetRequiredValue(Details));
        if (parsed.GetRequiredValue(Json))
        {
            LocksView.ShowJson(processes, rows);
        }

        return VerdictOf(rows).ToExitCode();
    }

    /// <summary>Switches of <c>lab check</c> before the name would be passed over in silence.</summary>
    private static void RequireNothingBefore(ParseResult parsed)
    {
        var given = (parsed.CommandResult.Parent as CommandResult)?.Children.FirstOrDefault(child =>
            child is OptionResult { Implicit: false } or ArgumentResult { Tokens.Count: > 0 });
        if (given is not null)
        {
            throw new BadInput(
                $"lab check locks takes its switches after its name: {given.Tokens.Select(token => token.Value)
                    .Prepend((given as OptionResult)?.Option.Name).First(text => text is not null)} comes before it.");
        }
    }
}
