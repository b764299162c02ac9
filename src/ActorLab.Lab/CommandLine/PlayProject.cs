using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab play</c>: the playground, or with a path the user's project on the simulated machine.</summary>
internal static class PlayProject
{
    private static readonly Argument<string?> Project = new("PATH")
    {
        Description = "Your project, solution, folder, .cs file or description, or a failure's run.json; without it, the playground",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<bool> Yes = Switches.Flag("--yes", "Build and run the application that a run.json names without asking");

    public static Command Build()
    {
        var command = PlayCommand.Build(PlaygroundLauncher.Play, TryPlay);
        command.Description = "Put your own Akka.NET project on the stage, or serve the playground of all algorithms, until Ctrl-C.";
        command.Add(Project);
        command.AddAll([Yes, .. SubjectSwitches.OfCluster]);
        return command;
    }

    /// <returns>Null without a path.</returns>
    private static Task<int>? TryPlay(ParseResult parsed, int? port)
    {
        var given = SubjectSwitches.OfCluster.FirstOrDefault(parsed.IsGiven);
        if (parsed.GetValue(Project) is not { } path)
        {
            var stray = parsed.IsGiven(Yes) ? Yes : given;
            return stray is null ? null : throw new BadInput($"{stray.Name} is for a project: add its PATH.");
        }

        var io = PbmIo.OfProcess();
        var terminal = new OutputWriter(Renderers.For(io, json: false).Show);
        if (!StormFile.IsOne(path))
        {
            var (app, nodes) = SubjectSwitches.ReadCluster(parsed, [path]);
            return Play(new PlayedProject(app, nodes), new StormJob(Seed: 1, new StormOptions(FaultList.None)), port, terminal);
        }

        var file = StormFile.Load(path);
        if (given is not null || file.Storm is null)
        {
            throw new BadInput(given is null
                ? "That is the run of a test, which has no nodes for the stage: lab replay runs it."
                : SubjectSwitches.DoesNotApply(given, "a run.json"));
        }

        ReplayConsent.OfUser.Require(path, file.App, parsed.GetRequiredValue(Yes), io);
        var (project, job) = PlaySession.ReplayOf(file, warning => terminal.Line(warning, Tone.Warn));
        return Play(project, job, port, terminal);
    }

    private static async Task<int> Play(PlayedProject project, StormJob job, int? port, OutputWriter terminal)
    {
        using var signals = new StopSignals();
        using var session = new PlaySession(project, job, sentence => terminal.Line(sentence), signals.Token);
        await using var console = port is { } chosen ? ConsolePort.Take(chosen) : ConsolePort.TakeUsualOrFree();
        var tokenFile = LabToken.DefaultPath(console.Port);
        var token = Launcher.FreshToken(tokenFile);
        try
        {
            var access = new PageAccess(TimeProvider.System);
            var routes = new PlayRoutes(session, access, console.Port, signals.Token);
            await console.Open(token, access, routes.Map).ConfigureAwait(false);
            terminal.Line($"Open {routes.NewLink()}", Tone.Strong);
            terminal.Line($"pbm 127.0.0.1:{console.Port} drives the same run; type live link there for a new link. Ctrl-C ends it.");
            await session.Run().ConfigureAwait(false);
            return ExitCode.Success;
        }
        finally
        {
            File.Delete(tokenFile);
        }
    }
}
