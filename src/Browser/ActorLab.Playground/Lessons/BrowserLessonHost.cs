namespace ActorLab.Playground;

/// <summary>Runs the commands of one lesson without any process or thread. Its tasks have ended when they are returned.</summary>
/// <param name="report">Tells the page how far a step is.</param>
internal abstract class BrowserLessonHost(Action<string> report) : ILessonHost, ILessonSetUp, ILessonStage
{
    public abstract PaletteSet Palettes { get; }

    public abstract Reel Reel { get; }

    public bool HasRealTime => false;

    protected Action<string> Report => report;

    public abstract bool Introduce(LessonStep step);

    public abstract void Pose(LessonState state);

    public abstract Action? Bookmark(LessonStep step);

    public virtual GoalOutlook? Ponder(LessonState state) => null;

    public Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped)
    {
        report(line);
        var outputs = new List<Output>();
        try
        {
            Execute(line, Write);
        }
        catch (Exception refusal) when (refusal is BadInput or FormatException or CommandFailed)
        {
            outputs.Add(new Output.Error(refusal.Message));
            outputs.Add(new Output.Exit(refusal is CommandFailed ? ExitCode.Failed : ExitCode.BadInput));
        }

        if (outputs is not [.., Output.Exit])
        {
            outputs.Add(new Output.Exit(ExitCode.Success));
        }

        return Task.FromResult<IReadOnlyList<Output>>(outputs);

        void Write(Output output)
        {
            outputs.Add(output);
            if (output is Output.Progress progress)
            {
                report(progress.Text);
            }
        }
    }

    public Task Wait(TimeSpan time, CancellationToken stopped)
    {
        Pass(time);
        return Task.CompletedTask;
    }

    /// <summary>The page has only the course's lessons, which the tests have played.</summary>
    public void RequireKnown(LessonPlan plan, PaletteSet palettes)
    {
    }

    public string? WhyNot(LessonPlan plan, bool hasNodes) => null;

    public LessonStep? StepFor(LessonPlan plan) => null;

    /// <summary>Runs a command to its end. A refusal is thrown.</summary>
    protected abstract void Execute(string line, Action<Output> write);

    /// <summary>Lets simulated time pass.</summary>
    protected abstract void Pass(TimeSpan time);
}
