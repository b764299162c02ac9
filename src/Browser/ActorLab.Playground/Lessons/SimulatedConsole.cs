namespace ActorLab.Playground;

/// <summary>Gives a lesson's commands to a watched run, and films it. Time passes only while a command waits.</summary>
public sealed class SimulatedConsole
{
    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan BetweenCommands = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(5);

    private static readonly PaletteSet TimeCommands =
        new([Commands.TimePalette([TimeSyntax.Slow, TimeSyntax.Pause, TimeSyntax.Resume, TimeSyntax.Show, TimeSyntax.Until])]);

    private readonly WatchedRun _run;
    private bool _isPaused;

    public SimulatedConsole(WatchedRun run, Reel reel)
    {
        _run = run;
        var without = run.Subject.Form.IsSharded ? ", without Akka.Cluster.Sharding" : "";
        Camera = new RunCamera(reel, run, $"The real code on simulated nodes{without}");
        run.PassUntil(() => false, StartTime + BetweenCommands);
    }

    public RunCamera Camera { get; }

    public PaletteSet Palettes => _run.Palettes;

    public Moment Moment => _run.Now;

    private TimeSpan Now => TimeSpan.FromMicroseconds(_run.Now.Scene.Time);

    public PaletteSet PalettesFor(string line) => ControlsTime(line) ? TimeCommands : Palettes;

    public void Run(string line, Action<Output> write)
    {
        try
        {
            if (ControlsTime(line))
            {
                var (_, name, given) = Commands.Parse(line, TimeCommands, _run.Subject.Nodes);
                ControlTime(name, given.WritingTo(write));
            }
            else
            {
                Finish(_run.Read(line) ?? Start(line), write);
            }
        }
        finally
        {
            Wait(BetweenCommands);
            Camera.Conclude(tellsLastTurn: _isPaused);
        }
    }

    public Action Bookmark()
    {
        var back = _run.Bookmark();
        var wasPaused = _isPaused;
        return () =>
        {
            back();
            _isPaused = wasPaused;
        };
    }

    public void Wait(TimeSpan time)
    {
        if (!_isPaused)
        {
            FilmUntil(() => false, Now + time);
        }
    }

    private static bool ControlsTime(string line) => Commands.WordsOf(line) is ["time", not ("deliver" or "drop" or "duplicate"), ..];

    private Reply Start(string line)
    {
        _run.Obey(line, _run.Now.Scene.Time);
        Camera.Shoot(Commands.CaptionOf(line));
        var scene = _run.Now.Scene;
        return scene.Waiting.Concat(scene.Answered).First(reply => reply.Id == scene.ReplyId);
    }

    private void Finish(Reply reply, Action<Output> write)
    {
        if (reply.IsWaiting && _isPaused)
        {
            write(new Output.Line([$"{reply.Awaited} has the operation, and time is paused"]));
            return;
        }

        // A command may wait for one thing after another.
        while (reply.IsWaiting)
        {
            var deadline = reply.Deadline;
            FilmUntil(() => !reply.IsWaiting, deadline);
            reply.Poll(_run.Now.Scene.Ending is null ? deadline : TimeSpan.MaxValue);
        }

        reply.Outputs.ForEach(write);
        if (reply.Failure is { } failure)
        {
            throw failure;
        }
    }

    private void FilmUntil(Func<bool> isDone, TimeSpan deadline) => _run.PassUntil(
        () =>
        {
            Camera.Offer();
            return isDone();
        },
        deadline);

    /// <summary>Slow motion has no effect here: the page plays each step at a pace that a reader can follow.</summary>
    private void ControlTime(string command, CommandContext c)
    {
        if (command != TimeSyntax.Show.Name)
        {
            _isPaused = command == TimeSyntax.Pause.Name || command == TimeSyntax.Until.Name;
        }

        if (command == TimeSyntax.Until.Name)
        {
            RunToGoal(c);
        }

        c.Line($"{_run.Subject.Form.Name} {(_isPaused ? "is paused" : "runs in simulated time")}");
    }

    private void RunToGoal(CommandContext c)
    {
        var goal = TimeGoal.Of(_run.Subject.Scenario!, c.Text("moment"));
        var steps = new List<SlowStep>();
        var isReached = false;
        FilmUntil(HasReachedGoal, Now + UsualLimit);
        SlowStep.Show(c, steps.TakeLast(TimeGoal.StepsShown));
        if (!isReached)
        {
            throw new CommandFailed($"No {goal.Name} came in time.");
        }

        bool HasReachedGoal()
        {
            foreach (var turn in _run.Now.Scene.Told.Value)
            {
                steps.Add(new SlowStep(steps.Count, _run.Now.Scene.Time, turn));
                isReached |= goal.IsIt(steps[^1]);
            }

            return isReached;
        }
    }
}
