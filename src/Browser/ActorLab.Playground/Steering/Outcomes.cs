using ActorLab.Checking.Kernel;
using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>Finds which decisions can still be reached from the moment that is shown, for the stage of a small scenario.</summary>
internal sealed class Outcomes(AlgorithmSet algorithms, Run run)
{
    /// <summary>The run waits for this search, so it is much smaller than that for the figures of valency.</summary>
    private const long MaxWorlds = 4_000;
    private const int MaxValue = 20;

    /// <summary>By setup, which changes with the number of crashes in a watched run. Null for one with too many worlds.</summary>
    private readonly Dictionary<string, ValencyMap?> _maps = [];

    /// <returns>Nothing if they are not known: the checker cannot follow the run, or its search fails.</returns>
    public OutcomeFrame[] Now() => Illustration.Guarded(Find, _ => []);

    public void Forget()
    {
        foreach (var map in _maps.Values)
        {
            map?.Dispose();
        }

        _maps.Clear();
    }

    private OutcomeFrame[] Find()
    {
        if (AsSteered() is not { } steered || MapOf(steered) is not { } map
            || map.Follow(steered.Moves) is not [.., { Number: >= 0 } now] || map.Decisions.IsOpen(now.Number))
        {
            return [];
        }

        var reachable = map.Decisions.Of(now.Number).ToList();
        var decided = run.Now.Scene.States.Select(role => map.Scenario.Decision!(role.State)).OfType<object>()
            .Select(value => value as string ?? Canonical.Text(value)).ToList();

        // The checker may deliver what a watched run has lost. It then reaches more than the run can.
        var ifReachable = run is WatchedRun && HasLostMessages() ? OutcomeStanding.NotRuledOut : OutcomeStanding.Possible;
        return [.. map.Decisions.Decisions.Order(StringComparer.Ordinal)
            .Select(value => new OutcomeFrame(SafeText.Shorten(value, MaxValue), StandingOf(value)))];

        OutcomeStanding StandingOf(string value) =>
            decided.Contains(value) ? OutcomeStanding.Decided : reachable.Contains(value) ? ifReachable : OutcomeStanding.RuledOut;
    }

    private bool HasLostMessages()
    {
        var turns = run.Now.Path().SelectMany(moment => moment.Scene.Turns).ToList();
        var kept = turns.Where(turn => turn.Received is not null).Select(turn => (turn.Where, turn.Received))
            .Concat(run.Now.Scene.Flights.Select(flight => (flight.To, (object?)flight.Message))).ToList();
        return turns.SelectMany(turn => turn.Effects.OfType<Effect.Send>()).Any(send => !kept.Remove((send.To, send.Message)));
    }

    private SteeredRun? AsSteered()
    {
        if (run is not WatchedRun watched)
        {
            return run as SteeredRun;
        }

        var (steered, reached) = Takeover.Of(algorithms, watched);
        return reached == watched.Now ? steered : null;
    }

    private ValencyMap? MapOf(SteeredRun steered)
    {
        var setup = steered.Setup.ToJson().ToJsonString();
        if (_maps.TryAdd(setup, null) && steered.Checker.Target.Scenario is { Decision: not null } scenario)
        {
            _maps[setup] = ValencyMap.Of(scenario, maxWorlds: MaxWorlds);
        }

        return _maps[setup];
    }
}
