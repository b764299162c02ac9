using System.CommandLine;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab judge isolation</c>.</summary>
internal static class IsolationCommand
{
    private static readonly Option<string> Level = Switches.Text("--level", "Check this level only", "LEVEL", "all");

    private static readonly Option<string> Initial = Switches.Text(
        "--initial", "What registers hold at the start: one value for all, or pairs such as x=10,y=20", "VALUE", "nil");

    private static readonly Option<string> Html = Switches.Text("--html", "Write a page with the dependency graph of each anomaly", "FILE", "none");

    public static Command Build()
    {
        var command = new Command(
            "isolation",
            "Which isolation levels a history of transactions over lists or registers rules out, and why.\n"
            + $"Levels: {string.Join(", ", IsolationLevel.All)}; or Elle's name of a level.\n"
            + "Exit code: 0 the level holds (without --level: no anomaly), 1 it is ruled out, 2 bad input, 3 not decided.")
        {
            JudgeCommand.Path, Level, Initial, JudgeCommand.Format, JudgeCommand.TimeLimit, Html, JudgeCommand.Json,
        };
        command.SetAction(Run);
        return command;
    }

    /// <exception cref="BadInput">The history cannot be judged.</exception>
    public static IsolationReport Judge(string path, FileHistory file, IsolationOptions options, AskedLevel? level = null)
    {
        try
        {
            options = options with { Level = level?.Stronger, HasRealTime = file.HasRealTime, HasSessions = file.HasProcesses };
            return new IsolationReport(file, IsolationChecker.Check(file.Txns, options), level);
        }
        catch (UnjudgeableHistory error)
        {
            var line = file.Lines[(int)file.Txns.InvokedAt(error.Transaction)];
            throw new BadInput($"{SafeText.Shorten(path, 200)}: Line {line}: {error.Message}");
        }
    }

    private static int Run(ParseResult parsed)
    {
        var level = parsed.GetRequiredValue(Level) is not "all" and var name ? AskedLevel.Named(name) : null;
        var options = new IsolationOptions
        {
            Initial = InitialOf(parsed.GetRequiredValue(Initial)),
            TimeLimit = JudgeCommand.TimeLimitOf(parsed),
        };
        var html = JudgeCommand.PageOf(parsed, Html);
        var path = parsed.GetRequiredValue(JudgeCommand.Path);
        FirstCollection.PostponeFor(path);
        var file = HistoryFile.LoadTransactions(path, parsed.GetRequiredValue(JudgeCommand.Format));
        using var signals = new StopSignals();
        var report = Judge(path, file, options with { Cancellation = signals.Token }, level);
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        IsolationView.Show(report, renderer);
        if (html is not null)
        {
            renderer.Show(JudgeCommand.Save(
                IsolationPage.Of(report, Path.GetFileName(path)) with { Command = JudgeCommand.CommandOf(parsed) }, html));
        }

        if (parsed.GetRequiredValue(JudgeCommand.Json))
        {
            System.Console.Out.WriteLine(IsolationView.JsonOf(report));
        }

        return report.Exit;
    }

    private static Func<string, string?> InitialOf(string text)
    {
        if (!text.Contains('=', StringComparison.Ordinal))
        {
            return _ => ValueOf(text);
        }

        var values = new Dictionary<string, string?>(StringComparer.Ordinal);
        foreach (var pair in text.Split(','))
        {
            if (pair.Split('=', StringSplitOptions.TrimEntries) is not [{ Length: > 0 } key, { Length: > 0 } value] || !values.TryAdd(key, ValueOf(value)))
            {
                throw new BadInput($"--initial takes one value, or one pair for each key such as x=10,y=20, not \"{SafeText.Shorten(text, 60)}\".");
            }
        }

        return values.GetValueOrDefault;

        static string? ValueOf(string value) => value == "nil" ? null : value;
    }
}
