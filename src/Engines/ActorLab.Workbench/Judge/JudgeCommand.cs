using System.CommandLine;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using System.Globalization;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab judge</c>, and what the commands of its judges share.</summary>
public static class JudgeCommand
{
    public static readonly Argument<string> Path = new("file") { Description = "A history: what Jepsen writes, EDN, or JSON" };
    public static readonly Option<string> Format = Switches.Choice("--format", "The file's format", "auto", HistoryText.Formats);
    public static readonly Option<string> Keyed = Switches.Choice(
        "--keyed", "Whether values are [key value], of many objects (auto means if all are pairs)", KeyedValues.Auto, KeyedValues.Auto,
        KeyedValues.Yes, KeyedValues.No);

    public static readonly Option<string> TimeLimit = Switches.Text(
        "--time-limit", "Give up after this long, such as 500ms, 10s or 5m", "TIME", "60s");
    public static readonly Option<string> Html = Switches.Text("--html", "Draw the history into this file", "FILE", "none");
    public static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build()
    {
        // The file, and the switches of a judge that is not known yet.
        var words = new Argument<string[]>("file") { Arity = ArgumentArity.ZeroOrMore, Hidden = true };
        var command = new Command(
            "judge", "Check recorded histories.\nlab judge FILE picks a checker from the operations, and takes its options.")
        {
            words, Format, Html, Json,
        };
        foreach (var judge in (Command[])[LinearizableCommand.Build(), IsolationCommand.Build(),
            .. PlainJudges.All.Select(PlainCommand.Build)])
        {
            judge.Validators.Add(RefuseWordsBefore);
            command.Subcommands.Add(judge);
        }

        command.SetAction(parsed => Pick(command, parsed, parsed.GetValue(words) ?? []));
        return command;
    }

    /// <summary>The file for the page; null if none was asked for.</summary>
    /// <exception cref="BadInput">It cannot be written.</exception>
    public static string? PageOf(ParseResult parsed, Option<string> html)
    {
        var page = parsed.GetRequiredValue(html) is not "none" and var path ? path : null;
        if (page is not null)
        {
            WholeFile.Try(page, "The page");
        }

        return page;
    }

    /// <summary>A page that cannot be written changes neither the verdict nor the exit code.</summary>
    public static Output Save(ReportPage page, string path)
    {
        try
        {
            page.Save(path);
            return new Output.Line([$"The page is in {path}."]);
        }
        catch (CommandFailed error)
        {
            return new Output.Error(error.Message);
        }
    }

    /// <summary>The command line that judges the file again.</summary>
    public static string CommandOf(ParseResult parsed) => string.Join(' ', ((string[])
        ["lab", "judge", parsed.CommandResult.Command.Name, parsed.GetRequiredValue(Path), .. SwitchesOf(parsed)])
        .Select(DiagramOutputs.Quoted));

    public static string InitialHint(string initial) =>
        $"The registers may have started with other values: try --initial {DiagramOutputs.Quoted(SafeText.Shorten(initial, 200))}.";

    public static TimeSpan TimeLimitOf(ParseResult parsed)
    {
        var text = parsed.GetRequiredValue(TimeLimit);
        var unit = text.TrimStart("0123456789.".ToCharArray());
        var factor = unit switch { "ms" => 0.001, "s" => 1, "m" => 60, "h" => 3600, _ => 0 };
        return factor > 0
            && double.TryParse(text[..^unit.Length], NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            && number > 0 && number * factor <= 1e6
            ? TimeSpan.FromSeconds(number * factor)
            : throw new BadInput($"--time-limit needs a time such as 500ms, 10s or 5m, not \"{SafeText.Shorten(text, 60)}\".");
    }

    /// <summary>Runs the command of the judge that fits the file, as if the user had named it.</summary>
    private static int Pick(Command command, ParseResult parsed, string[] words)
    {
        var names = command.Subcommands.Select(judge => judge.Name).ToList();
        if (words is not [var path, .. var rest] || (path.StartsWith('-') && !File.Exists(path)))
        {
            throw new BadInput($"lab judge needs a file, or the name of a checker and then a file: {string.Join(", ", names)}.");
        }

        if (!System.IO.Path.Exists(path) && path.All(letter => char.IsAsciiLetter(letter) || letter == '-'))
        {
            throw new BadInput(Suggest.Unknown("checker or file", path, names));
        }

        var choice = HistoryFile.ChoiceFor(path, parsed.GetRequiredValue(Format));
        string[] chosen = [.. choice.Switches.Where(one => !rest.Any(word => word.Split('=')[0] == one[0])).SelectMany(one => one)];
        var again = command.Parse(
            [choice.Judge, path, .. chosen, .. rest, .. SwitchesOf(parsed)], new ParserConfiguration { ResponseFileTokenReplacer = null });
        if (again.UnmatchedTokens is [var unknown, ..])
        {
            throw new BadInput(Suggest.Unknown(
                $"switch of lab judge {choice.Judge}", unknown, again.CommandResult.Command.Options.Select(one => one.Name)));
        }

        if (again.Errors is [var error, ..])
        {
            throw new BadInput(error.Message);
        }

        Renderers.For(PbmIo.OfProcess(), json: false).Show(new Output.Line([Cell.Dim($"Picked {choice.Why}: {CommandOf(again)}")]));
        return ((SynchronousCommandLineAction)again.Action!).Invoke(again);
    }

    /// <summary>The switches that the user gave, with their values.</summary>
    private static IEnumerable<string> SwitchesOf(ParseResult parsed) => parsed.CommandResult.Children.OfType<OptionResult>()
        .Where(option => !option.Implicit).SelectMany(option => option.Tokens.Select(token => token.Value).Prepend(option.Option.Name));

    private static void RefuseWordsBefore(CommandResult judge)
    {
        if (judge.Parent is CommandResult parent
            && parent.Children.Any(child => child is ArgumentResult { Tokens.Count: > 0 } or OptionResult { Implicit: false }))
        {
            judge.AddError($"The name of the checker comes first: lab judge {judge.Command.Name} FILE, and then the switches.");
        }
    }
}
