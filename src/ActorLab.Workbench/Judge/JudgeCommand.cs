using System.CommandLine;
using System.Globalization;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab judge</c>.</summary>
internal static class JudgeCommand
{
    /// <summary>The exit code when there was nothing to judge, or a limit was reached first.</summary>
    public const int Undecided = 3;

    private const string UsualTime = "60s";

    public static readonly Argument<string> Path = new("file") { Description = "A history: what Jepsen writes, EDN, or JSON" };
    private static readonly Option<string> Model = Switches.Text(
        "--model", $"The model to check it against: {string.Join(", ", HistoryFile.Descriptions.Select(model => model.Name))}", "NAME", "none");

    public static readonly Option<string> Format = Switches.Choice("--format", "The file's format", "auto", HistoryText.Formats);
    private static readonly Option<string> Initial = Switches.Text("--initial", "What a register holds at the start", "VALUE", "nil");
    private static readonly Option<string> Keyed = Switches.Choice(
        "--keyed", "Whether values are [key value], of many registers; auto: if all are pairs", KeyedValues.Auto, KeyedValues.Auto, KeyedValues.Yes, KeyedValues.No);

    public static readonly Option<string> TimeLimit = Switches.Text("--time-limit", "Give up after this long, such as 500ms, 10s or 5m", "TIME", UsualTime);
    private static readonly Option<string> Html = Switches.Text("--html", "Draw the history into this file", "FILE", "none");
    public static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build()
    {
        var command = new Command("judge", "Judge recorded histories.");
        var linearizable = new Command(
            "linearizable",
            "Whether a history is linearizable: whether each operation can have taken effect at one moment between its call and its return.\n"
            + "Models:\n" + string.Join("\n", HistoryFile.Descriptions.Select(model => $"  {model.Name,-13} {model.Summary}"))
            + "\nExit code: 0 linearizable, 1 not, 2 bad input, 3 not decided: nothing to judge, or a limit was reached.");
        linearizable.Arguments.Add(Path);
        foreach (var option in (Option[])[Model, Initial, Format, Keyed, TimeLimit, Html, Json])
        {
            linearizable.Options.Add(option);
        }

        linearizable.SetAction(Run);
        command.Subcommands.Add(linearizable);
        command.Subcommands.Add(IsolationCommand.Build());
        command.SetAction((Func<ParseResult, int>)(_ => throw new BadInput("lab judge needs a subcommand: linearizable or isolation.")));
        return command;
    }

    public static int CodeOf(LinearizabilityVerdict verdict) => verdict switch
    {
        LinearizabilityVerdict.Linearizable => ExitCode.Success,
        LinearizabilityVerdict.NotLinearizable => ExitCode.Failed,
        _ => Undecided,
    };

    private static int Run(ParseResult parsed)
    {
        var name = parsed.GetRequiredValue(Model);
        if (name == "none")
        {
            throw new BadInput($"lab judge linearizable needs --model: {string.Join(", ", HistoryFile.Descriptions.Select(known => known.Name))}.");
        }

        var model = HistoryFile.ModelNamed(name, parsed.GetRequiredValue(Initial));
        var limit = TimeLimitOf(parsed);
        var html = parsed.GetRequiredValue(Html) is not "none" and var page ? page : null;
        if (html is not null)
        {
            WholeFile.Try(html, "The page");
        }

        FirstCollection.PostponeFor(parsed.GetRequiredValue(Path));
        var history = HistoryFile.LoadWithLines(parsed.GetRequiredValue(Path), name, parsed.GetRequiredValue(Format), parsed.GetRequiredValue(Keyed));
        using var signals = new StopSignals();
        LinearizabilityResult result;
        try
        {
            // Other models keep whole states, which the memory limit does not count: several keys at once could exhaust the machine.
            var threads = model is ValueModel ? Environment.ProcessorCount : 1;
            result = LinearizabilityChecker.Check(
                history.History, model, new LinearizabilityOptions { TimeLimit = limit, Threads = threads, Cancellation = signals.Token });
        }
        catch (ArgumentException error)
        {
            throw new BadInput(error.Message);
        }

        return Show(
            new Judgement(history, model, result, CommandOf(parsed)) { Hint = HintOf(history.History, name, result) }, html, parsed.GetRequiredValue(Json),
            Renderers.For(PbmIo.OfProcess(), json: false));
    }

    /// <summary>Shows a verdict. A page that cannot be written changes neither the verdict nor the exit code.</summary>
    internal static int Show(Judgement judged, string? html, bool json, IRenderer renderer)
    {
        var view = new JudgeView(renderer);
        string? page = null;
        try
        {
            if (html is not null)
            {
                HistoryPage.Save(html, judged);
                page = html;
            }
        }
        catch (CommandFailed error)
        {
            renderer.Show(new Output.Error(error.Message));
        }

        view.Show(judged);
        if (page is not null)
        {
            view.Saved(page);
        }

        if (json)
        {
            JudgeView.End(judged);
        }

        return CodeOf(judged.Result.Verdict);
    }

    public static string InitialHint(string initial) =>
        $"The registers may have started with other values: try --initial {DiagramOutputs.Quoted(SafeText.Shorten(initial, 200))}.";

    /// <summary>Tries the value that the stray operation found as the initial one.</summary>
    internal static string? HintOf(History history, string modelName, LinearizabilityResult result)
    {
        var model = HistoryFile.ModelNamed(modelName);
        if (!Histories.IsRegister(model) || result.Culprit is not { Broken: { } broken } culprit)
        {
            return null;
        }

        var found = history.Operations[broken.Operation] switch
        {
            { Reply: ObjectReply.Value read } => read.Text,
            { Command: ObjectCommand.CompareAndSet cas } => cas.Expected,
            _ => null,
        } ?? "nil";
        var again = LinearizabilityChecker.Check(
            new History([.. history.Operations.Where(operation => model.ObjectOf(operation) == culprit.Object)]),
            HistoryFile.ModelNamed(modelName, found), new LinearizabilityOptions { TimeLimit = TimeSpan.FromSeconds(1) });
        return again.Verdict == LinearizabilityVerdict.Linearizable ? InitialHint(found) : null;
    }

    private static string CommandOf(ParseResult parsed)
    {
        var words = new List<string> { "lab judge linearizable", DiagramOutputs.Quoted(parsed.GetRequiredValue(Path)) };
        foreach (var (option, usual) in new[] { (Model, "none"), (Initial, "nil"), (Format, "auto"), (Keyed, KeyedValues.Auto), (TimeLimit, UsualTime), (Html, "none") })
        {
            if (parsed.GetRequiredValue(option) is { } value && value != usual)
            {
                words.Add($"{option.Name} {DiagramOutputs.Quoted(value)}");
            }
        }

        return string.Join(' ', words);
    }

    public static TimeSpan TimeLimitOf(ParseResult parsed)
    {
        var text = parsed.GetRequiredValue(TimeLimit);
        var unit = text.TrimStart("0123456789.".ToCharArray());
        var factor = unit switch { "ms" => 0.001, "s" => 1, "m" => 60, "h" => 3600, _ => 0 };
        return factor > 0 && double.TryParse(text[..^unit.Length], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            && number > 0 && number * factor <= 1e6
            ? TimeSpan.FromSeconds(number * factor)
            : throw new BadInput($"--time-limit needs a time such as 500ms, 10s or 5m, not \"{SafeText.Shorten(text, 60)}\".");
    }
}
