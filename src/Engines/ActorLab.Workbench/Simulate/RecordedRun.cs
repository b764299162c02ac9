using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>What is kept of a run beside its result.</summary>
public enum RunSight
{
    /// <summary>Nothing, not even the trace.</summary>
    Result,

    /// <summary>Every turn with its states, for who looks at them one by one.</summary>
    Turns,

    /// <summary>What a picture shows of each turn.</summary>
    Marks,

    /// <summary>What a picture as JSON lines shows of each turn.</summary>
    FullMarks,
}

/// <summary>A run with all that there is to see of it.</summary>
/// <param name="Scenario">What ran.</param>
/// <param name="Properties">What was judged.</param>
/// <param name="Result">With its trace.</param>
/// <param name="Turns">In the order of the trace, each with the states before and after; empty where only marks are kept.</param>
/// <param name="Broken">The world in which a claim was false; null where none was that speaks of a world.</param>
public sealed record RecordedRun(
    Scenario Scenario, Seq<Property> Properties, SimulationResult Result, IReadOnlyList<TurnSeen> Turns, PictureWorld? Broken)
{
    public List<UndoneTurns> Undone { get; init; } = [];

    private TurnMarks? Marks { get; init; }

    /// <summary>Runs a scenario.</summary>
    /// <param name="scenario">What to run.</param>
    /// <param name="options">How.</param>
    /// <param name="sight">What is kept of it.</param>
    /// <param name="progress">Told its time after every step.</param>
    /// <exception cref="ArgumentException">The options ask for what the scenario rules out or has not.</exception>
    public static RecordedRun Of(
        Scenario scenario, SimulationOptions options, RunSight sight = RunSight.Turns, Action<TimeSpan>? progress = null)
    {
        var properties = SimulateView.PropertiesOf(scenario, options);
        var isShown = sight != RunSight.Result;
        var turns = new List<TurnSeen>();
        var marks = sight is RunSight.Marks or RunSight.FullMarks ? new TurnMarks(scenario, sight == RunSight.FullMarks) : null;
        using var marking = marks is null ? null : new Beside<TurnSeen>(marks.Add);
        var undone = new List<UndoneTurns>();
        PictureWorld? broken = null;
        var run = new SimulationRun(scenario, options with
        {
            Record = isShown,
            RecordStates = false, // a picture that shows fingerprints takes them from the turns
            Watch = marking is not null ? marking.Add : isShown ? turns.Add : null,
            WatchUndone = isShown ? undone.Add : null,

            // A run may go on within its step when a claim is false: what it judged is kept when it judged it.
            Properties = !isShown ? properties : [.. properties.Select(property => property is Property.Always always
                ? always with { Holds = world => Holds(always, world) }
                : property)],
        });
        while (run.Step())
        {
            progress?.Invoke(run.Now);
        }

        marking?.Finish();
        return new RecordedRun(scenario, properties, run.Result(), turns, broken) { Marks = marks, Undone = undone };

        bool Holds(Property.Always claim, IWorld world)
        {
            var holds = claim.Holds(world);
            broken ??= holds ? null : PictureWorld.Copy(world, scenario);
            return holds;
        }
    }

    /// <summary>What a picture shows of the turns.</summary>
    /// <param name="withStates">See <see cref="TurnMarks"/>; where the marks were made during the run, it was decided then.</param>
    public TurnMarks MarksOf(bool withStates)
    {
        if (Marks is not null)
        {
            return Marks;
        }

        var marks = new TurnMarks(Scenario, withStates);
        foreach (var turn in Turns)
        {
            marks.Add(turn);
        }

        return marks;
    }
}
