using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab learn</c>: a lesson at the prompt of a temporary lab.</summary>
internal static class LearnCommand
{
    private static readonly Argument<string?> Which = new("lesson")
    {
        Description = "A lesson's name, or a file with one of your own; without it the lessons are listed",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<bool> Play = Switches.Flag(
        "--play", "Play it to its end without waiting for you, as happens without a terminal");

    public static Command Build()
    {
        var command = new Command(
            "learn",
            "Take a guided lesson: reach goals by hand. It starts a lab of its own, which ends with it.\n"
            + "Exit code 1 if a lesson plays by itself and one of its steps fails.");
        command.Arguments.Add(Which);
        command.Options.Add(Play);
        command.SetAction(parsed => parsed.GetValue(Which) is { } which ? Learn(Find(which), parsed.GetRequiredValue(Play)) : List());
        return command;
    }

    private static Task<int> List()
    {
        var output = new OutputWriter(Renderers.For(PbmIo.OfProcess(), json: false).Show);
        AlgorithmIndex.Course.List(output);
        output.Line($"Start one with: lab learn {AlgorithmIndex.Course.All[0].Name}", Tone.Dim);
        return Task.FromResult(ExitCode.Success);
    }

    /// <summary>A lesson's name wins over a file of the same name.</summary>
    private static LessonPlan Find(string which)
    {
        var looksLikePath = which.AsSpan().ContainsAny('/', '\\', '.');
        if (!looksLikePath && (!File.Exists(which) || AlgorithmIndex.Course.All.Any(plan => plan.Name == which)))
        {
            return AlgorithmIndex.Course.Find(which);
        }

        var shown = SafeText.Shorten(which, 200);
        try
        {
            return Directory.Exists(which)
                ? throw new BadInput($"{shown} is a folder, not the file of a lesson.")
                : LessonFile.Parse(Path.GetFileNameWithoutExtension(which), TextFile.Read(which, LessonFile.MaxBytes), which);
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{shown} cannot be read as a lesson. {SafeText.Shorten(e.Message, 300)}");
        }
    }

    private static async Task<int> Learn(LessonPlan plan, bool plays)
    {
        AlgorithmIndex.Course.RequireFitForLab(plan);
        using var signals = new StopSignals();
        var fitting = AlgorithmIndex.Course.RunsBuiltInApp(plan)
            ? await BankLessonSetUp.OptionsFor(plan, signals.Token).ConfigureAwait(false)
            : LessonSetUp.OptionsFor(plan);
        await using var lab = await TemporaryLab.Assemble(AlgorithmIndex.Catalogue, fitting, _ => { }).ConfigureAwait(false);
        var page = new TemporaryPage(lab);
        lab.Page = page;
        var link = await page.Serve().ConfigureAwait(false);
        var session = page.Port!.Lessons ?? throw new CommandFailed("An algorithm of this program is called lesson, so lessons are off.");
        session.RequireKnown(plan);

        var io = PbmIo.OfProcess();
        var write = (Action<Output>)Renderers.For(io, json: false).Show;
        var isGuided = !plays && io is { InIsTerminal: true, OutIsTerminal: true } && io.Environment("TERM") != "dumb";
        (session.HasNodes, session.HasShortcuts) = (plan.NeedsNodes, isGuided);
        var output = new OutputWriter(write);
        var view = new LessonView(output, isGuided ? true : null);
        try
        {
            view.Introduce(plan);
            if (plan.NeedsNodes)
            {
                write(new Output.Progress($"starting {Counted.Of(plan.Nodes, "node")}"));
                await lab.StartNodes(signals.Token).ConfigureAwait(false);
                await page.Lab.BeginWatching(signals.Token).ConfigureAwait(false);
                lab.Parts.Folder.Update(run => run with { State = LabState.Ready });
                output.Line($"The live page shows the nodes, and this lesson too: {link}", Tone.Dim);
            }

            view.Show(null, await Begin(session, plan, write, signals.Token).ConfigureAwait(false));
            if (!isGuided)
            {
                await LessonPalette.Play(session, write, signals.Token).ConfigureAwait(false);
                return ExitCode.Success;
            }
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            throw new CommandFailed("The lesson was stopped.");
        }

        var options = new PbmOptions
        {
            Address = new PbmAddress("127.0.0.1", page.Port.Port),
            Expand = line => LessonPalette.Expand(line, isAtGoal: session.Current.State?.Phase == LessonPhase.Goal),
        };
        using var client = new PbmClient(options.Address, () => lab.Token);
        return await PbmPrompt.Run(new PbmSession(client, io), options, signals.Token).ConfigureAwait(false);
    }

    /// <summary>The set-up erases nothing in a new lab, so it runs unasked, and is shown only if it fails.</summary>
    private static async Task<LessonState> Begin(LessonSession session, LessonPlan plan, Action<Output> write, CancellationToken stopped)
    {
        var state = session.Start(plan);
        state = state.Number == 0 ? await session.Next(_ => { }, stopped).ConfigureAwait(false) : state;
        if (state.Phase == LessonPhase.Missed)
        {
            state.Transcript.ToList().ForEach(write);
            throw new CommandFailed($"The scenario of the lesson {plan.Name} did not start.");
        }

        return state;
    }
}
