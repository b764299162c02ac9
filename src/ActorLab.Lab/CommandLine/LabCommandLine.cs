using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>The command line of <c>lab</c>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LabCommandLine
{
    private static readonly OrderedDictionary<string, Func<Command>> Commands = new()
    {
        ["up"] = UpCommand.Build,
        ["join"] = JoinCommand.Build,
        ["down"] = DownCommand.Build,
        ["status"] = StatusCommand.Build,
        ["pbm"] = PbmCommand.Build,
        ["check"] = CheckCommand.Build,
        ["simulate"] = SimulateCommand.Build,
        ["replay"] = ReplayCommand.Build,
        ["replay-game"] = ReplayGameCommand.Build,
        ["mutants"] = MutantsCommand.Build,
        ["diagram"] = DiagramCommand.Build,
        ["judge"] = JudgeCommand.Build,
        ["bench"] = BenchCommand.Build,
        ["experiment"] = Experiment.ExperimentCommand.Build,
        ["node"] = NodeCommand.Build,
    };

    /// <summary>Runs one command line.</summary>
    /// <param name="arguments">As the shell gave them.</param>
    /// <param name="error">Gets the sentence when it is not done.</param>
    /// <returns>0 when it was done, 1 when it failed, 2 when it made no sense.</returns>
    public static async Task<int> Run(IReadOnlyList<string> arguments, TextWriter error)
    {
        try
        {
            if (arguments is [PbmCommand.Name, ..])
            {
                return await PbmProgram.Run([.. arguments.Skip(1)]).ConfigureAwait(false);
            }

            var root = Build(arguments.Count > 0 ? arguments[0] : "");
            var parsed = root.Parse(arguments.Count == 0 ? ["--help"] : arguments);
            if (parsed.Errors.Count > 0 && parsed.Action is not HelpAction)
            {
                return await Fail(error, SentenceOf(parsed), ExitCode.BadInput).ConfigureAwait(false);
            }

            // Termination is the commands' own business: `up` has nodes to end first.
            return await parsed.InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            }).ConfigureAwait(false);
        }
        catch (Exception e) when (e is BadInput or NoCodecException)
        {
            return await Fail(error, e.Message, ExitCode.BadInput).ConfigureAwait(false);
        }
        catch (CommandFailed e)
        {
            return await Fail(error, e.Message, ExitCode.Failed).ConfigureAwait(false);
        }
        catch (IOException e) when (IsBrokenPipe(e))
        {
            return ExitCode.Failed; // Nobody reads any more, as behind head.
        }
        catch (TypeInitializationException e)
        {
            return await Fail(error, SentenceOf(e), ExitCode.Failed).ConfigureAwait(false);
        }
        catch (UnauthorizedAccessException e)
        {
            return await Fail(error, $"Permission denied: {e.Message}", ExitCode.BadInput).ConfigureAwait(false);
        }
    }

    /// <summary>What an algorithm says of itself is made when it is first read, and its author may have made a mistake there.</summary>
    private static string SentenceOf(TypeInitializationException error)
    {
        while (error.InnerException is TypeInitializationException inner)
        {
            error = inner;
        }

        return $"{error.TypeName} cannot be made: {error.InnerException?.GetType().Name}: {error.InnerException?.Message}";
    }

    private static bool IsBrokenPipe(IOException error) =>
        error.HResult == 32 || error.Message.Contains("Broken pipe", StringComparison.Ordinal);

    /// <summary>Builds only the command that was asked for, if there is one: the help texts of others load every algorithm.</summary>
    private static RootCommand Build(string first)
    {
        var root = new RootCommand(
            "ActorLab: run classic distributed algorithms on a real cluster of processes on this machine, break them, and see whether their guarantees held.\n\n"
            + "  lab up                      five nodes run Raft; a prompt opens\n"
            + "  lab up --detach; pbm raft status; lab down\n"
            + "  lab check paxos --lossy     every reachable world of Paxos\n"
            + "  lab simulate raft --faults all --runs 100\n\n"
            + "Exit code: 0 done, 1 failed, 2 bad input. 1 also means a violation (check, simulate, replay), a failing history (judge) or a\n"
            + "surviving mutant. 3 means undecided: a bound was hit (check), time ran out (judge), the run was interrupted (simulate, mutants),\n"
            + "or the violation did not recur (replay --on-cluster). Each command's --help says more.");
        foreach (var command in Commands.TryGetValue(first, out var only) ? [only] : Commands.Values.ToArray())
        {
            root.Subcommands.Add(command());
        }

        return root;
    }

    private static async Task<int> Fail(TextWriter error, string sentence, int code)
    {
        await error.WriteLineAsync(SafeText.Escape(sentence)).ConfigureAwait(false);
        return code;
    }

    /// <summary>One sentence for the first thing that is wrong, with the nearest known name where a name is.</summary>
    private static string SentenceOf(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (parsed.UnmatchedTokens.Count > 0)
        {
            var unknown = parsed.UnmatchedTokens[0];
            return unknown.StartsWith('-')
                ? Suggest.Unknown($"switch of lab {NameOf(command)}".TrimEnd(), unknown.Split('=')[0], SwitchesOf(command))
                : command is RootCommand
                    ? Suggest.Unknown("command", unknown, command.Subcommands.Where(c => !c.Hidden).Select(c => c.Name))
                    : $"lab {NameOf(command)} cannot use \"{SafeText.Shorten(unknown, 60)}\": "
                        + $"see lab {NameOf(command)} --help.";
        }

        var own = parsed.Errors[0].Message.Replace('\n', ' ');
        return parsed.Errors[0].SymbolResult is OptionResult { Tokens.Count: 0 } option && own.Contains("Required argument", StringComparison.Ordinal)
            ? $"{option.Option.Name} needs a value: {option.Option.Description}."
            : own;
    }

    private static string NameOf(Command command) =>
        string.Join(' ', command.Parents.OfType<Command>().Where(parent => parent is not RootCommand).Append(command)
            .Where(known => known is not RootCommand).Select(known => known.Name));

    private static IEnumerable<string> SwitchesOf(Command command) =>
        command.Options.Where(option => !option.Hidden).Select(option => option.Name);
}
