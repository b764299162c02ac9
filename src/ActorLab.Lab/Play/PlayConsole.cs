using System.Text;
using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The console of <c>lab play PATH</c>, for <c>pbm</c>. Its commands act on the run that the page shows.</summary>
/// <param name="session">Has the run.</param>
/// <param name="newLink">Makes a link to the page.</param>
internal sealed class PlayConsole(PlaySession session, Func<string> newLink) : SpecCommand(Path.GetFullPath(TestFolder.Usual))
{
    private const string Live = "live";

    private Command Link => FaultSyntax.Reading("live link", "Prints a new link to the page. It works once, within an hour.")
        .Doing(c => c.Line(newLink()));

    private Command Wait => FaultSyntax.Of(
        "time wait 10s", "Lets virtual time pass. Without this command or the page, the run stands still.",
        Parameter.Duration("time", "how much").Between(TimeSpan.FromMilliseconds(500), TimeSpan.FromMinutes(10))) with
    { Handler = (c, stopped) => Task.Run(() => PassTime(c, stopped), stopped) };

    /// <summary>Before the project has started, it has only <c>live link</c>.</summary>
    public ConsoleHost Host()
    {
        if (session.Commands is not var (palettes, nodes))
        {
            return new ConsoleHost(new PaletteSet([new Palette(Live, "The page.", [Link])]));
        }

        var ofRun = palettes.Select(palette => palette with
        {
            Commands = [.. palette.Commands.Where(command => (palette.Name, command.Name) != (Live, "spec")).Select(OnRun)],
        }).ToLookup(palette => palette.Name == Live);
        var live = ofRun[true].Select(palette => palette with { Commands = [.. palette.Commands, Link] });
        return new ConsoleHost(new PaletteSet([.. ofRun[false], new("time", "Move the run's time.", [Wait]), .. AddTo(live)]), () => nodes);
    }

    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c) => null;

    protected override Task<(SavedSpec, Dictionary<string, string>)> Write(
        string? scenario, XunitVersion xunit, CancellationToken stopped) =>
        Task.Run(() => session.Use(run => SpecOf(run, xunit).Write(Path.Combine(Root, ProgramSpecText.Name))), stopped);

    private ApplicationSpec SpecOf(ProjectRun run, XunitVersion xunit)
    {
        var application = run.Application with { Request = session.Kept ?? run.Application.Request };
        if (application.Request.Draft is not null || run.Job.Storm is not null)
        {
            throw new CommandFailed(run.Job.Storm is null
                ? "A spec needs the project's description: press Keep as a test first."
                : "This failure is a test already: lab replay with its run.json fails until it is fixed.");
        }

        // A simulation's time begins with its clients, and it ends the faults itself.
        var moments = run.Now.Path().TakeWhile(moment => moment.Akka.Program!.Clients < ClientsPhase.Finishing).ToList();
        var last = moments[^1];
        var played = new PlayedCluster(run.Application.Nodes.Count, last.Recorded, (run.Serving ?? last).Time, last.Time);
        var commands = moments.Where(moment => !moment.ShowsAsFault).Select(moment => moment.Command).OfType<string>();
        return new ApplicationSpec(application, played, xunit)
        {
            Broken = [.. run.Now.Verdicts.Where(verdict => verdict.IsBroken).Select(verdict => verdict.Name)],
            LeftOut = [.. commands.Select(Secrets.Hide)],
        };
    }

    /// <summary>The line that the run keeps as its move.</summary>
    private static string LineOf(Command command, Console.Call call)
    {
        List<string> words = [call.Palette, call.Command];
        var isInPlace = true;
        foreach (var parameter in command.Parameters)
        {
            var values = call.Arguments.GetValueOrDefault(parameter.Name) ?? [];
            isInPlace &= !parameter.Positional || values is [not ['-', ..]];
            words.AddRange(values.Select(value => parameter.Positional && isInPlace ? value : $"--{parameter.Name}={value}"));
        }

        return string.Join(' ', words.Select(ShellWord.Of));
    }

    private Command OnRun(Command command) => command with
    {
        Handler = (c, stopped) => Task.Run(() => Obey(LineOf(command, c.Call!), c, stopped), stopped),
    };

    /// <summary>Time passes until a command that waits has ended.</summary>
    private void Obey(string line, CommandContext c, CancellationToken stopped)
    {
        var reply = Move(run =>
        {
            var begun = run.Obey(line);
            while (run.Now is { Ending: null } now && Array.Exists(now.Waiting, waiting => waiting.Id == begun.Id))
            {
                stopped.ThrowIfCancellationRequested();
                run.Take(PlayedRun.TimePasses);
            }

            var ended = run.Now.EndedReply(begun.Id) ?? begun;
            return ended.IsWaiting ? throw new CommandFailed(run.Now.Ending!) : ended;
        });
        foreach (var output in reply.Outputs)
        {
            c.Repeat(OutputJson.Read(Encoding.UTF8.GetBytes(Secrets.HideGivenInJson(OutputJson.Write(output).ToJsonString()))));
        }

        if (reply.Failure is { } failure)
        {
            var masked = Secrets.HideGiven(failure.Message);
            throw masked == failure.Message ? failure : new CommandFailed(masked);
        }
    }

    private void PassTime(CommandContext c, CancellationToken stopped)
    {
        var now = Move(run =>
        {
            var until = run.Now.Time + (long)c.Duration("time").TotalMicroseconds;
            while (run.Now.Time < until && run.Now.Ending is null)
            {
                stopped.ThrowIfCancellationRequested();
                run.Take(PlayedRun.TimePasses);
            }

            return run.Now;
        });
        c.Line($"The run is at {now.Name}. {now.Ending}".TrimEnd());
    }

    private T Move<T>(Func<ProjectRun, T> move)
    {
        try
        {
            return session.Use(move);
        }
        finally
        {
            session.Status.Change(status => status with { Moves = status.Moves + 1 });
        }
    }
}
