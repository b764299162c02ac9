using System.Text.Json.Nodes;
using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>Turns a watched run into a steered one: for each of the simulator's turns, it takes the checker's equal step.</summary>
internal sealed class Takeover(SteeredRun steered, Scene goal)
{
    private const int MaxTurns = 400;

    /// <returns>The steered run, and the last moment of the watched one that it has reached.</returns>
    /// <exception cref="BadInput">The run is too long, or the checker has no such start.</exception>
    public static (SteeredRun Run, Moment Reached) Of(AlgorithmSet algorithms, WatchedRun watched)
    {
        var moments = watched.Now.Path();
        if (moments.Sum(moment => moment.Scene.Turns.Count) > MaxTurns)
        {
            throw new BadInput($"Only the first {MaxTurns} turns of a run can be taken over: drag the slider back.");
        }

        var steered = SteeredRun.Of(algorithms, SetupFor(algorithms, watched));
        var takeover = new Takeover(steered, watched.Now.Scene);
        return moments.TakeWhile(takeover.Follow).LastOrDefault() is { } reached
            ? (steered, reached)
            : throw new BadInput("The checker has no start like this run's: use \"Be the network\" to begin with one of its own.");
    }

    private static Setup SetupFor(AlgorithmSet algorithms, WatchedRun watched)
    {
        var setup = new Setup(watched.Setup.Name, true, watched.Setup.Values);
        var scenario = CheckerSetup.Of(algorithms, setup).Target.Scenario!;
        var crashes = watched.Now.Path().Sum(moment => CrashesAt(moment).Count);
        if (crashes > scenario.Faults.Crashes)
        {
            setup = setup with { World = new CheckWorld { Crashes = Math.Min(crashes, Setup.MaxFaults) } };
        }

        return AskedOperations.Of(watched).All(scenario.Workload.Contains) ? setup : setup with
        {
            Origin = new JsonObject { ["setup"] = watched.Setup.ToJson(), ["moves"] = watched.Stored(watched.Now).ToJson() },
        };
    }

    private static Set<NodeId> CrashesAt(Moment moment) => [.. moment.Scene.Faults.OfType<FaultAction.Crash>().Select(crash => crash.Node)];

    private static IEnumerable<Happening> BootsOf(Scene scene) => scene.Turns.Where(turn => turn.Input is Input.Boot);

    private static bool Boots(StoryStep step, Scene scene) =>
        step.Boots.All(boot => BootsOf(scene).Any(turn => EndsAlike(boot, turn)));

    private static bool EndsAlike(StoryStep step, Happening turn) =>
        step.Torn is null && step.Where == turn.Where && turn.After.Equals(step.After)
        && step.Effects.OfType<Effect.Send>().SequenceEqual(turn.Effects.OfType<Effect.Send>());

    private static bool StartsAlike(StoryStep step, Happening turn) => (step.Input, turn.Input) switch
    {
        (Input.Expire one, Input.Expire other) => one.Timer.Name == other.Timer.Name,
        var (one, other) => other.Equals(one),
    };

    /// <summary>The checker may have no step for a turn that does nothing.</summary>
    private static bool IsIdle(Happening turn) => turn.After.Equals(turn.Before) && !turn.Effects.OfType<Effect.Send>().Any();

    private static IEnumerable<Flight> LostAt(Moment moment) =>
        from flight in moment.Before?.Scene.Flights ?? []
        where !flight.WaitsForDisk
        where moment.Scene.Flights.All(other => other.Id != flight.Id) && !moment.Scene.Paused.Contains(flight.To.Node)
        where !moment.Scene.Turns.Any(turn => turn.Where == flight.To && flight.Message.Equals(turn.Received))
        select flight;

    /// <returns>False if the checker lacks a step of this moment.</returns>
    private bool Follow(Moment moment)
    {
        // Where the checker may not lose a message, it is held instead.
        foreach (var lost in LostAt(moment))
        {
            steered.TryTake(step =>
                step.Kind is StepKind.Lost or StepKind.Drop && WorldScenes.CommandOn(lost.From, lost.To, lost.Message, step) is not null);
        }

        return FollowLives(moment) && moment.Scene.Turns.Where(turn => turn.Input is not Input.Boot && goal.Keeps(turn))
            .All(turn => steered.TryTake(step => StartsAlike(step, turn) && EndsAlike(step, turn)) || IsIdle(turn));
    }

    private bool FollowLives(Moment moment)
    {
        var scene = moment.Scene;
        if (moment.Before is null)
        {
            return steered.TryTake(start => Boots(start, scene));
        }

        return CrashesAt(moment).All(node => steered.TryTake(step => step.Kind == StepKind.Crash && step.Where.Node == node))
            && BootsOf(scene).Select(boot => boot.Where.Node).Distinct()
                .All(node => steered.TryTake(step => step.Kind == StepKind.Restart && step.Where.Node == node && Boots(step, scene)));
    }
}
