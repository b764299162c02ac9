namespace ActorLab.Playground;

/// <summary>Runs the commands of one lesson without any process or thread. Its tasks have ended when they are returned.</summary>
/// <param name="report">Tells the page how far a step is.</param>
public abstract class BrowserLessonHost(Action<string> report) : ILessonHost, ILessonSetUp, ILessonStage
{
    public abstract PaletteSet Palettes { get; }

    public abstract Reel Reel { get; }

    public bool HasRealTime => false;

    protected Action<string> Report => report;

    public abstract bool Introduce(LessonStep step);

    public abstract void Pose(LessonState state);

    public abstract Action? Bookmark(LessonStep step);

    public virtual void Confine(LessonState? state)
    {
    }

    public virtual GoalOutlook? Ponder(LessonState state) => null;

    public Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped)
    {
        report(""); // A sign of life.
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

    /// <summary>The course's lessons need no check, since the tests have played them. See <see cref="RequireCommands"/>.</summary>
    public void RequireKnown(LessonPlan plan, PaletteSet palettes)
    {
    }

    /// <summary>Checks a reader's own lesson before its first step.</summary>
    /// <exception cref="BadInput">The sentence names the line.</exception>
    public void RequireCommands(LessonPlan plan)
    {
        foreach (var command in plan.AllCommands.Where(command => !command.IsForLab))
        {
            try
            {
                // The values of names are known only when the command runs, and a step may be about a refusal.
                if (LinePattern.NamesIn(command.Line).Any() || (!command.See.IsEmpty && !command.IsForModel))
                {
                    RequireName(Commands.WordsOf(command.Line), PalettesFor(command));
                }
                else
                {
                    Require(command, NodeId.Range(plan.Nodes).ToSet());
                }
            }
            catch (BadInput refusal)
            {
                throw new BadInput($"{plan.Name}, line {command.LineNumber}: {refusal.Message}");
            }
        }
    }

    public string? WhyNot(LessonPlan plan, bool hasNodes) => null;

    public LessonStep? StepFor(LessonPlan plan) => null;

    protected virtual PaletteSet PalettesFor(LessonCommand command) => Palettes;

    /// <exception cref="BadInput">It has an unknown name or a bad value.</exception>
    protected virtual void Require(LessonCommand command, Set<NodeId> nodes) => Commands.Parse(command.Line, PalettesFor(command), nodes);

    /// <summary>Runs a command to its end. A refusal is thrown.</summary>
    protected abstract void Execute(string line, Action<Output> write);

    /// <summary>Lets simulated time pass.</summary>
    protected abstract void Pass(TimeSpan time);

    private static void RequireName(List<string> words, PaletteSet palettes) =>
        palettes.Find(words[0], words.ElementAtOrDefault(1) ?? "");
}
