using System.CommandLine;
using System.CommandLine.Parsing;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Controller;

/// <summary>Says why a command line was refused, and names what the user probably meant.</summary>
public static class Refusals
{
    private const string ThroughConsole = "Commands for a running lab go through its console, such as lab pbm raft status or lab pbm node kill n1.";

    /// <summary>A sentence if one of the files on a command line belongs to another command; otherwise null.</summary>
    public static string? WrongFile(ParseResult parsed)
    {
        var command = parsed.CommandResult;
        var given = command.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens).Select(token => (Path: token.Value, Taker: command.Command.Name))
            .Concat(command.Children.OfType<OptionResult>().Where(option => option.Option.Name is "--plan" or "--hocon")
                .SelectMany(option => option.Tokens.Select(token => (Path: token.Value, Taker: option.Option.Name))))
            .Concat(parsed.UnmatchedTokens.Take(1).Select(token => (Path: token, Taker: command.Command.Name)));
        return given.Select(file => FileKind.Mismatch(file.Path, file.Taker)).FirstOrDefault(sentence => sentence is not null);
    }

    /// <summary>A sentence if a list of files has taken an unknown switch for one of them; otherwise null.</summary>
    public static string? SwitchAmongFiles(ParseResult parsed)
    {
        var command = parsed.CommandResult;
        var unknown = command.Children.OfType<ArgumentResult>()
            .Where(given => given.Argument is Argument<string[]> { Arity.MinimumNumberOfValues: 1 })
            .SelectMany(files => files.Tokens).Select(token => token.Value)
            .FirstOrDefault(word => word.StartsWith("--", StringComparison.Ordinal) && !Path.Exists(word));
        return unknown is null ? null : UnknownSwitch(command.Command, unknown);
    }

    /// <summary>One sentence for the first thing that is wrong, with the nearest known name where a name is.</summary>
    public static string SentenceOf(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (parsed.UnmatchedTokens is [var unmatched, ..])
        {
            // An argument takes a mistyped switch for its value, and then only the switch's value is left over.
            var unknown = parsed.CommandResult.Children.OfType<ArgumentResult>().SelectMany(argument => argument.Tokens)
                .FirstOrDefault(token => token.Value.StartsWith("--", StringComparison.Ordinal))?.Value ?? unmatched;
            var name = $"lab {NameOf(command)}".TrimEnd();
            var subcommands = command.Subcommands.Where(one => !one.Hidden).Select(one => one.Name).ToList();
            return unknown.StartsWith('-') ? UnknownSwitch(command, unknown)
                : command is RootCommand ? $"{Suggest.Unknown("command", unknown, subcommands)} {ThroughConsole}"
                : command.Hidden ? $"{name} is only for the lab's own processes. {ThroughConsole}"
                : subcommands.Count > 0 ? Suggest.Unknown($"command of {name}", unknown, subcommands)
                : $"{name} cannot use \"{SafeText.Shorten(unknown, 60)}\": see {name} --help.";
        }

        var own = parsed.Errors[0].Message.Replace('\n', ' ');
        return parsed.Errors[0].SymbolResult is OptionResult { Tokens.Count: 0 } option && own.Contains("Required argument", StringComparison.Ordinal)
            ? $"{option.Option.Name} needs a value: {option.Option.Description}."
            : own;
    }

    private static string NameOf(Command command) =>
        string.Join(' ', command.Parents.OfType<Command>().Where(parent => parent is not RootCommand).Append(command)
            .Where(known => known is not RootCommand).Select(known => known.Name));

    private static string UnknownSwitch(Command command, string word) => Suggest.Unknown(
        $"switch of lab {NameOf(command)}".TrimEnd(), word.Split('=')[0],
        command.Options.Where(option => !option.Hidden).Select(option => option.Name));
}
