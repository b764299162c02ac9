using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The one lesson that a lab has open. The prompt and any number of pages drive it, one step at a time.</summary>
/// <param name="setUp">Checks and prepares the lab.</param>
/// <param name="host">Runs its commands.</param>
/// <param name="stage">Films what runs in this process; null if nothing does.</param>
public sealed partial class LessonSession(ILessonSetUp setUp, ILessonHost host, ILessonStage? stage = null)
{
    /// <summary>The palette that drives a session.</summary>
    public const string PaletteName = "lesson";

    private readonly Lock _gate = new();
    private LessonState? _state;
    private long _version;
    private CancellationTokenSource? _running;

    /// <summary>Whether the prompt takes Enter and single letters, as that of <c>lab learn</c> does.</summary>
    public bool HasShortcuts { get; set; }

    /// <summary>False in a lab whose nodes never start, because its lesson uses only the checker.</summary>
    public bool HasNodes { get; set; } = true;

    /// <summary>The state is null without a lesson. The version grows with every change.</summary>
    public (LessonState? State, long Version) Current
    {
        get
        {
            lock (_gate)
            {
                return (_state, _version);
            }
        }
    }

    public static CommandFailed NoLesson() => new("No lesson is open: lesson list shows them, and lesson start opens one.");

    /// <inheritdoc cref="ILessonSetUp.RequireKnown"/>
    public void RequireKnown(LessonPlan plan) => setUp.RequireKnown(plan, host.Palettes);

    /// <inheritdoc cref="ILessonSetUp.WhyNot"/>
    public string? WhyNot(LessonPlan plan) => setUp.WhyNot(plan, HasNodes);

    /// <summary>Opens a lesson instead of the current one. Nothing happens in the lab yet.</summary>
    /// <exception cref="BadInput">It has an unknown command.</exception>
    /// <exception cref="CommandFailed">It does not fit this lab.</exception>
    public LessonState Start(LessonPlan plan)
    {
        RequireKnown(plan);
        if (WhyNot(plan) is { } why)
        {
            throw new CommandFailed(why);
        }

        stage?.Reel.Clear();
        var state = WithShots(null, LessonState.Begin(plan, setUp.StepFor(plan)));
        Replace(state);
        return state;
    }

    /// <summary>Closes the lesson, and interrupts a step that is running.</summary>
    public void Stop() => Replace(null);

    public LessonState Answer(string letter) => Change(state =>
    {
        if (state is not { Phase: LessonPhase.Predict, Step.Prediction: { } prediction })
        {
            throw new CommandFailed("No question is open: lesson show says where you are.");
        }

        var letters = prediction.Choices.Select((_, choice) => Prediction.Letter(choice)).ToList();
        return letters.IndexOf(letter.ToLowerInvariant()) is >= 0 and var answer
            ? state with { Answer = answer, Phase = LessonPhase.Ready }
            : throw new BadInput($"\"{SafeText.Shorten(letter, 20)}\" is not an answer: choose from {string.Join(", ", letters)}.");
    });

    public LessonState Skip() => Change(state => state.Phase switch
    {
        LessonPhase.Finished => state,
        LessonPhase.Seen => state.Next(),
        _ => (state with { Skipped = state.Skipped + (state.Number == 0 ? 0 : 1) }).Next(),
    });

    /// <inheritdoc cref="Reel.At"/>
    public Shot ShotAt(int number) => (stage?.Reel ?? new Reel()).At(number);

    /// <summary>Moves on by one phase: past the question, through the commands or a goal's solution, or to the next step.</summary>
    /// <param name="write">Gets the commands and their output.</param>
    /// <param name="stopped">Interrupts the step, which can then be taken up again.</param>
    public async Task<LessonState> Next(Action<Output> write, CancellationToken stopped)
    {
        var state = Current.State ?? throw NoLesson();
        if (state is { Phase: LessonPhase.Seen, Attempt.Restart: not null } && state.Number < state.Plan.Steps.Count
            && state.Plan.BuildsOn(state.Number + 1, state.Number))
        {
            // The later steps were written for the solution, so it takes the place of the student's own way.
            await RunCommands(_ => { }, stopped).ConfigureAwait(false);
            return Change(solved => solved.Next() with { FollowsSolution = HasOtherCommands(state) });
        }

        return state.Phase switch
        {
            LessonPhase.Predict => Change(asked => asked with { Phase = LessonPhase.Ready }),
            LessonPhase.Seen => Change(seen => seen.Next()),
            LessonPhase.Finished => state,
            _ => await RunCommands(write, stopped).ConfigureAwait(false),
        };
    }

    /// <summary>Goes on to a later step. Of those before it, it runs the ones that it builds on.</summary>
    public async Task<LessonState> GoTo(int number, CancellationToken stopped)
    {
        var plan = (Current.State ?? throw NoLesson()).Plan;
        for (var earlier = 1; earlier < number; earlier++)
        {
            if (plan.BuildsOn(number, earlier))
            {
                var state = Change(before => before.At(earlier) with { Phase = LessonPhase.Ready });
                while (state.Phase is LessonPhase.Ready or LessonPhase.Goal)
                {
                    state = await RunCommands(_ => { }, stopped).ConfigureAwait(false);
                }
            }
        }

        return Change(before => before.At(number));
    }

    private Task<LessonState> RunCommands(Action<Output> write, CancellationToken stopped) => Work(
        async (state, update, running) =>
        {
            var poses = state.Attempt is null;
            if (state.Attempt is { } attempt)
            {
                attempt.Restart?.Invoke();
                state = update(tried => WithoutMoves(tried, attempt));
            }

            await new StepRunner(host, write, update).Run(state, poses ? Pose : null, running).ConfigureAwait(false);
            update(done => done is { Number: 0, Phase: LessonPhase.Seen } ? done.Next() : done);
        },
        stopped);

    /// <summary>Does one piece of work at a time. If that is interrupted, the step can be taken up again.</summary>
    private async Task<LessonState> Work(
        Func<LessonState, Func<Func<LessonState, LessonState>, LessonState>, CancellationToken, Task> work, CancellationToken stopped)
    {
        using var running = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        LessonState before = null!;
        var state = Change(idle =>
        {
            before = idle;
            _running = running;
            return idle with { Phase = LessonPhase.Running, Note = null };
        });
        try
        {
            await work(before, change => state = Update(running, change), running.Token).ConfigureAwait(false);
            return state;
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new CommandFailed("The lesson was closed while this step was running.");
        }
        finally
        {
            Release(running);
        }
    }

    /// <summary>A new step gets its first picture, and one that has run gets the others.</summary>
    private LessonState WithShots(LessonState? before, LessonState state)
    {
        if (stage is null || state.Phase == LessonPhase.Running)
        {
            return state;
        }

        if (before?.Number != state.Number && state.Phase != LessonPhase.Finished)
        {
            return state with { Shots = stage.Introduce(state.Step) && stage.Reel.Select() is var first ? new(first, first) : null };
        }

        return state.Shots is { } shots ? state with { Shots = shots with { To = stage.Reel.Select() } } : state;
    }

    private void Replace(LessonState? state)
    {
        lock (_gate)
        {
            _ = _running?.CancelAsync();
            _state = state;
            _running = null;
            _version++;
        }
    }

    /// <exception cref="CommandFailed">There is no lesson, or a step is running.</exception>
    private LessonState Change(Func<LessonState, LessonState> change)
    {
        lock (_gate)
        {
            if (_running is not null)
            {
                throw new CommandFailed("This step is already running: wait for its end, or close the lesson.");
            }

            _state = WithShots(_state, change(_state ?? throw NoLesson()));
            _version++;
            return _state;
        }
    }

    /// <exception cref="OperationCanceledException">The lesson that this run belongs to was closed.</exception>
    private LessonState Update(CancellationTokenSource run, Func<LessonState, LessonState> change)
    {
        lock (_gate)
        {
            _state = _running == run ? WithShots(_state, change(_state!)) : throw new OperationCanceledException();
            _version++;
            return _state;
        }
    }

    private void Release(CancellationTokenSource run)
    {
        lock (_gate)
        {
            if (_running == run)
            {
                var idle = _state!.Attempt is null ? LessonPhase.Ready : LessonPhase.Goal;
                Update(run, state => state.Phase == LessonPhase.Running ? state with { Phase = idle, Note = null } : state);
                _running = null;
            }
        }
    }
}
