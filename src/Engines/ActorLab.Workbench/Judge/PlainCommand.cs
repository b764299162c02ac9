using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab judge set</c>, and the commands of the other <see cref="PlainJudges"/>.</summary>
internal static class PlainCommand
{
    private static readonly Option<string> Total = Switches.Text(
        "--total", "The sum of all accounts; auto: the sum that most reads have", "N", "auto");
    private static readonly Option<bool> AllowNegative = Switches.Flag("--allow-negative", "Accounts may be overdrawn");

    public static Command Build(PlainJudge judge)
    {
        var strict = judge.Name switch
        {
            "set" => Strict("Whether a stale read breaks it (auto means no)"),
            "counter" => Strict("Whether every read must be fresh (auto means unless some reads are marked final)"),
            "queue" => Strict("Whether a doubled or reordered element breaks it; auto: no"),
            "echo" => Strict("Whether a request without an answer breaks it; auto: yes"),
            _ => null,
        };
        var command = new Command(judge.Name,
            $"{judge.Claim}\nExit code: 0 it holds, 1 it is broken, 2 bad input, 3 undecided.") { JudgeCommand.Path };
        Option?[] options =
        [
            strict, .. judge is BankJudge ? [Total, AllowNegative] : Array.Empty<Option>(), judge.MayBeKeyed ? JudgeCommand.Keyed : null,
            JudgeCommand.Format, JudgeCommand.Html, JudgeCommand.Json,
        ];
        command.AddAll(options.OfType<Option>());
        command.SetAction(parsed => Run(judge, parsed, new PlainOptions
        {
            Strict = (strict is null ? null : parsed.GetValue(strict)) switch { "yes" => true, "no" => false, _ => null },
            Total = judge is BankJudge ? TotalOf(parsed.GetRequiredValue(Total)) : null,
            AllowsNegative = judge is BankJudge && parsed.GetValue(AllowNegative),
        }));
        return command;

        static Option<string> Strict(string description) => Switches.Choice("--strict", description, "auto", "auto", "yes", "no");
    }

    /// <exception cref="BadInput">
    /// A value does not have the shape that the judge needs, or the judge knows none of the functions.
    /// </exception>
    public static HistoryVerdict Judge(PlainJudge judge, string path, FileHistory file, PlainOptions options)
    {
        var name = SafeText.Shorten(path, 200);
        if (judge.Functions.Length > 0 && !file.History.Operations.Any(one => judge.Functions.Contains(((PlainCall)one.Command).F)))
        {
            throw new BadInput($"{name} has no {judge.Functions[0]} or any other operation that lab judge {judge.Name} knows.");
        }

        try
        {
            var verdict = judge.Explain(file.History, options with { HasTimes = file.HasTimes });
            return verdict with { Remarks = [.. file.Remarks, .. verdict.Remarks] };
        }
        catch (UnjudgeableHistory error)
        {
            throw new BadInput($"{name}: Line {file.LineAt(file.History.Operations[error.Transaction].InvokedAt)}: {error.Message}");
        }
    }

    private static int Run(PlainJudge judge, ParseResult parsed, PlainOptions options)
    {
        var (path, html) = (parsed.GetRequiredValue(JudgeCommand.Path), JudgeCommand.PageOf(parsed, JudgeCommand.Html));
        FirstCollection.PostponeFor(path);
        var file = HistoryFile.LoadPlain(
            path, judge, parsed.GetRequiredValue(JudgeCommand.Format),
            judge.MayBeKeyed ? parsed.GetRequiredValue(JudgeCommand.Keyed) : KeyedValues.No);
        var watch = Stopwatch.StartNew();
        var verdict = Judge(judge, path, file, options);
        var elapsed = watch.Elapsed;
        var renderer = Renderers.For(PbmIo.OfProcess(), json: false);
        foreach (var line in LinesOf(file, verdict, elapsed))
        {
            renderer.Show(new Output.Line([line]));
        }

        if (html is not null)
        {
            renderer.Show(JudgeCommand.Save(
                PlainPage.Of(judge, file, verdict, Path.GetFileName(path)) with { Command = JudgeCommand.CommandOf(parsed) }, html));
        }

        if (parsed.GetRequiredValue(JudgeCommand.Json))
        {
            System.Console.Out.WriteLine(JsonOf(file, verdict, elapsed));
        }

        return verdict.Kind.ToExitCode();
    }

    private static IEnumerable<Cell> LinesOf(FileHistory file, HistoryVerdict verdict, TimeSpan elapsed) =>
    [
        new Cell($"{verdict.Judge}: {verdict.Kind.ToWord()}", verdict.Kind.ToTone()),
        verdict.Sentence,
        .. verdict.Proof.Select(i => new Cell($"  {PlainPage.Describe(file, i)}", i == verdict.Proof.Last ? Tone.Bad : default)),
        .. verdict.Remarks.Select(remark => Cell.Warn(remark)),
        string.Join(", ", verdict.Figures.Select(figure => $"{figure.Key} {PlainPage.TextOf(figure.Value)}")),
        $"{PlainPage.Totals(file.History, verdict)}; read in {file.Reading.TotalMilliseconds:N0} ms, "
            + $"checked in {elapsed.TotalMilliseconds:N0} ms",
    ];

    private static string JsonOf(FileHistory file, HistoryVerdict verdict, TimeSpan elapsed) => JsonSerializer.Serialize(
        new
        {
            verdict.Judge,
            Verdict = verdict.Kind,
            verdict.Sentence,
            Proof = verdict.Proof.Select(i => PlainPage.Describe(file, i)),
            verdict.Figures,
            Remarks = verdict.Remarks.ToArray(),
            Operations = file.History.Operations.Count,
            verdict.Judged,
            Seconds = elapsed.TotalSeconds,
            SecondsOfReading = file.Reading.TotalSeconds,
            Exit = verdict.Kind.ToExitCode(),
        },
        OutputJson.Options);

    private static long? TotalOf(string text) => text == "auto" ? null
        : long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var total) ? total
        : throw new BadInput($"--total needs a whole number, not \"{SafeText.Shorten(text, 60)}\".");
}
