using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Runs a lesson on Akka.Cluster in the page. Time passes only while a command waits.</summary>
public sealed class ClusterLessonHost : BrowserLessonHost
{
    /// <inheritdoc cref="LessonValues.Replicator"/>
    public const string Replicator = LessonValues.Replicator;

    private const long FormsWithinMicros = 60_000_000;

    private readonly ClusterRun _run;
    private readonly ClusterCamera _camera;

    /// <summary>Microseconds that have yet to pass. It is negative after a moment that was longer than the wait.</summary>
    private long _owed;

    public ClusterLessonHost(LessonPlan plan, Action<string> report)
        : base(report)
    {
        var setup = new ClusterSetup(Seed: 1, plan.Nodes, Accounts: 30, Rate: 0, Hocon: null) { Lesson = plan.Run[0] };
        _run = new ClusterRun(setup, new PrecompiledBank(), report);
        _camera = new ClusterCamera(Reel, _run, plan.Stage);
        if (setup.Lesson != Replicator)
        {
            _run.Obey(BankLesson.ConfigureLine(plan));
        }

        while (_run.Now.Akka.Explanation[0].Topic != AkkaTopic.Calm && _run.Now.Time < FormsWithinMicros)
        {
            _run.Take(ClusterRun.TimePasses);
        }

        _run.GoToTime(_run.Now.Time + (long)BankLesson.SpreadTime.TotalMicroseconds);
    }

    public override PaletteSet Palettes => _run.Commands.Palettes;

    public override Reel Reel { get; } = new();

    public ClusterMoment Moment => _run.Now;

    /// <summary>Whether a lesson needs this engine, which has Akka and lacks the checker.</summary>
    public static bool Takes(LessonPlan plan) => plan.Run is [ClusterSetup.Name or Replicator, ..]
        && !plan.Commands.Any(command => command.IsForModel || command.IsForLab);

    public override bool Introduce(LessonStep step)
    {
        _camera.Introduce(step);
        return true;
    }

    public override void Pose(LessonState state)
    {
        if (state.Attempt is { Moves.IsEmpty: true })
        {
            _camera.Forget(); // The commands so far have only set the stage.
        }

        _camera.Pose();
    }

    public override Action Bookmark(LessonStep step)
    {
        var back = _run.Bookmark();
        var owed = _owed;
        return () =>
        {
            back();
            _owed = owed;
            _camera.Forget();
        };
    }

    protected override void Execute(string line, Action<Output> write)
    {
        var reply = _run.Obey(line);
        var hasActed = reply == _run.Now.Reply;
        var isRequest = reply.IsWaiting;
        if (hasActed)
        {
            _camera.Forget();
            _camera.Shoot(Commands.CaptionOf(line));
        }

        while (reply.IsWaiting)
        {
            Advance();
        }

        if (isRequest && (reply.Failure?.Message ?? reply.Outputs.OfType<Output.Line>().FirstOrDefault()?.Text) is { } answer)
        {
            _camera.Shoot($"{line} → {answer}");
        }

        reply.Outputs.ForEach(write);
        if (reply.Failure is { } failure)
        {
            throw failure;
        }
    }

    protected override void Pass(TimeSpan time)
    {
        for (_owed += (long)time.TotalMicroseconds; _owed > 0; _owed -= ClusterMoment.Micros)
        {
            Advance();
        }
    }

    private void Advance()
    {
        _run.Take(ClusterRun.TimePasses);
        _camera.Offer();
    }
}
