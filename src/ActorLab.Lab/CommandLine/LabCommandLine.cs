using System.CommandLine;
using System.CommandLine.Help;
using System.Text.Json;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>The command line of <c>lab</c>.</summary>
public static class LabCommandLine
{
    /// <summary>Commands of other assemblies are lambdas, so that only the assembly of the one that is asked for is loaded.</summary>
    private static readonly OrderedDictionary<string, Func<AlgorithmSet, Command>> Commands = new()
    {
        ["up"] = UpCommand.Build,
        ["join"] = _ => JoinCommand.Build(),
        ["down"] = _ => DownCommand.Build(),
        ["status"] = _ => StatusCommand.Build(),
        ["pbm"] = _ => PbmCommand.Build(),
        ["play"] = _ => PlayProject.Build(),
        ["learn"] = _ => LearnCommand.Build(),
        ["check"] = known => CheckCommand.Build(known),
        ["describe"] = _ => DescribeCommand.Build(),
        [SimulateModes.Name] = known => new SimulateModes(known).Overview,
        ["test"] = _ => TestCommand.Build(),
        [MaelstromCommand.Name] = _ => MaelstromCommand.Build(),
        ["glomers"] = _ => GlomersCommand.Build(),
        ["replay"] = _ => ReplayCommand.Build(AlgorithmIndex.Recorded, new StagedRun(AlgorithmIndex.Recorded).Run, new ReplayApp()),
        ["replay-game"] = _ => ReplayGameCommand.Build(),
        ["mutants"] = known => MutantsCommand.Build(known, SpreadLab.ForMutants),
        ["diagram"] = _ => DiagramCommand.Build(),
        ["judge"] = _ => JudgeCommand.Build(),
        ["grade"] = GradeCommand.Build,
        ["bench"] = known => AppBench.AddTo(BenchCommand.Build(known, TemporaryPage.Start)),
        ["experiment"] = known => Exhibits.Experiment.ExperimentCommand.Build(known, TemporaryPage.Start, PbmIo.OfProcess),
        ["node"] = _ => NodeCommand.Build(),
    };

    /// <summary>Runs one command line.</summary>
    /// <param name="arguments">As the shell gave them.</param>
    /// <param name="error">Gets the sentence when it is not done.</param>
    /// <returns>0 when it was done, 1 when it failed, 2 when it made no sense, 3 when it could not decide.</returns>
    public static async Task<int> Run(IReadOnlyList<string> arguments, TextWriter error)
    {
        ParseResult? parsed = null;
        var badInput = arguments is [MaelstromCommand.Name, ..] ? MaelstromCommand.BadArguments : ExitCode.BadInput;
        try
        {
            if (arguments is [PbmCommand.Name, ..])
            {
                return await PbmProgram.Run(PbmCommand.Addressed([.. arguments.Skip(1)])).ConfigureAwait(false);
            }

            if (arguments is [WorkerMain.Name])
            {
                return WorkerMain.Run();
            }

            if (arguments is [] or ["--help" or "-h" or "-?"])
            {
                await System.Console.Out.WriteLineAsync(LabHelp.Text).ConfigureAwait(false);
                return ExitCode.Success;
            }

            parsed = Parse(arguments);
            if (parsed.Action is HelpAction)
            {
                await System.Console.Out.WriteAsync(LabHelp.Of(arguments[0], parsed)).ConfigureAwait(false);
                return ExitCode.Success;
            }

            if (parsed.Errors.Count > 0)
            {
                return Fail(error, Refusals.WrongFile(parsed) ?? Refusals.SentenceOf(parsed), badInput);
            }

            if (Refusals.SwitchAmongFiles(parsed) is { } sentence)
            {
                return Fail(error, sentence, badInput);
            }

            // The process behind --detach gets the same names, and nobody has typed them there.
            if (!arguments.Contains("--background") && Aliases.WhichPaxos(arguments[0], parsed) is { } which)
            {
                await error.WriteLineAsync(which).ConfigureAwait(false);
            }

            // Termination is the commands' own business: `up` has nodes to end first.
            return await parsed.InvokeAsync(new InvocationConfiguration
            {
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            }).ConfigureAwait(false);
        }
        catch (Exception e) when (IsOutOfMemory(e) && arguments is not ["up" or "join" or "node", ..])
        {
            var reason = $"Not decided: the memory ran out. This process may use {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20:N0} MiB; give it more, or less to do.";
            if (arguments.Contains("--json"))
            {
                System.Console.Out.WriteLine(JsonSerializer.Serialize(
                    new { Verdict = VerdictKind.Undecided.ToWord(), Reason = reason, Exit = ExitCode.Undecided }, OutputJson.Options));
            }

            return Fail(error, reason, ExitCode.Undecided);
        }
        catch (Exception e) when (e is BadInput or NoCodecException)
        {
            return Fail(error, (parsed is null ? null : Refusals.WrongFile(parsed)) ?? Secrets.Hide(e.Message), badInput);
        }
        catch (CommandFailed e)
        {
            return Fail(error, Secrets.Hide(e.Message), ExitCode.Failed);
        }
        catch (IOException e) when (UnexpectedError.IsBrokenPipe(e))
        {
            return ExitCode.Failed; // Nobody reads any more, as behind head.
        }
        catch (TypeInitializationException e)
        {
            return Fail(error, SentenceOf(e), ExitCode.Failed);
        }
        catch (UnauthorizedAccessException e)
        {
            return Fail(error, $"Permission denied: {e.Message}", badInput);
        }
        catch (Exception e) when (arguments is not [WorkerMain.Name])
        {
            return Report(arguments, error, e);
        }
    }

    /// <summary>Like <see cref="Run"/>, for a process that does nothing else.</summary>
    internal static Task<int> RunAsProgram(IReadOnlyList<string> arguments)
    {
        // A worker tells its exceptions to the lab that has started it.
        if (arguments is not [WorkerMain.Name])
        {
            UnexpectedError.EndProcessWith(thrown => Report(arguments, System.Console.Error, thrown));
        }

        return Run(arguments, System.Console.Error);
    }

    /// <summary>A bug of the lab says nothing about the user's code, so it must not look like a violation.</summary>
    private static int Report(IReadOnlyList<string> arguments, TextWriter error, Exception thrown)
    {
        var command = arguments is [var first, ..] && Commands.ContainsKey(first) ? $"lab {first}" : "lab";
        return Fail(error, UnexpectedError.Report(command, thrown, Secrets.Hide), arguments switch
        {
            [MaelstromCommand.Name, ..] => MaelstromCommand.Aborted,
            ["up" or "join" or "node" or "down" or "status" or "play" or "learn" or PbmCommand.Name, ..] => ExitCode.Failed,
            _ => ExitCode.Undecided,
        });
    }

    /// <summary>Building all algorithms takes a while. <c>up</c> names them only in its help.</summary>
    internal static ParseResult Parse(IReadOnlyList<string> arguments)
    {
        var none = new AlgorithmSet(() => []);
        IReadOnlyList<string> words = ProgramSwitches.Fold(arguments);

        // A switch takes the next word as its value, even if that is --help.
        if (words is [.., ['-', '-', _, ..], "--help" or "-h" or "-?"])
        {
            words = [.. words, "--help"];
        }

        if (arguments[0] == SimulateModes.Name)
        {
            return new SimulateModes(AlgorithmIndex.Known).Parse(words);
        }

        return arguments[0] == "up" && Build("up", none).Parse(words) is { Action: not HelpAction, Errors: [] } up
            ? up
            : Build(arguments[0], AlgorithmIndex.Known).Parse(words);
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

    /// <summary>Parallel loops, sorts and type initializers wrap what they catch.</summary>
    private static bool IsOutOfMemory(Exception? error) => error is OutOfMemoryException
        || (error is AggregateException all ? all.InnerExceptions.Any(IsOutOfMemory) : error is not null && IsOutOfMemory(error.InnerException));

    /// <summary>Builds only the command that was asked for, if there is one: the help texts of others load every algorithm.</summary>
    internal static RootCommand Build(string first, AlgorithmSet known)
    {
        var root = new RootCommand("ActorLab");
        foreach (var command in Commands.TryGetValue(first, out var only) ? [only] : Commands.Values.ToArray())
        {
            root.Subcommands.Add(command(known));
        }

        return root;
    }

    private static int Fail(TextWriter error, string sentence, int code)
    {
        WordWrap.WriteLine(error, sentence);
        return code;
    }
}
