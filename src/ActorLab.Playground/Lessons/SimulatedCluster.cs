using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The roles that a lesson would start on real nodes, in the simulator. Time passes only while a command waits.</summary>
internal sealed class SimulatedCluster
{
    /// <summary>Noon of 1 January 2026 in Unix microseconds, so that clocks show a time of day as real ones do.</summary>
    private const long Epoch = 1_767_268_800_000_000;

    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(1);

    private readonly RunStandings _standings;

    public SimulatedCluster(AlgorithmSet algorithms, ClusterForm form, LessonPlan plan, ISettings settings)
    {
        var given = plan.Run.SelectMany(word => word.Split(',')).Select(pair => pair.Split('=')).Where(parts => parts.Length > 1)
            .ToDictionary(parts => parts[^2], parts => parts[^1]);
        var values = given.ToMap(pair => pair.Key, pair => form.Parameters.First(known => known.Name == pair.Key).Read(pair.Value));

        // A violation ends a run, so it is judged only if the lesson asks.
        Scenario = form.For(new ScenarioRequest([.. NodeId.Range(plan.Nodes)], values, settings)) with { Workload = [] };
        var isJudged = plan.Commands.Any(command => CommandLine.Split(command.Line) is ["live", "verdict", ..]);
        var properties = isJudged ? Scenario.Properties : [];
        var options = new SimulationOptions
        {
            VirtualTime = TimeSpan.FromDays(1),
            Network = new NetworkOptions { Tail = 0 },
            Properties = properties,
            IsTrial = true,
            OutlivesAssumption = true,
            Watch = turn => TurnTaken?.Invoke(turn),
        };
        Nodes = new SimulatedNodes(form, Scenario, options) { PrefersLeader = true };
        foreach (var node in Run.Places.Nodes)
        {
            node.Clock.Epoch = Epoch;
        }

        var subject = new Subject(algorithms, form.Test.Family!.Name, Scenario);
        _standings = new RunStandings(subject, properties, Run);
        Nodes.Verdicts = Verdicts;
        Wait(StartTime);
    }

    public event Action<TurnSeen>? TurnTaken;

    public Scenario Scenario { get; }

    public SimulationRun Run => Nodes.Run;

    public SimulatedNodes Nodes { get; }

    public bool IsPaused { get; set; }

    /// <summary>The simulator's findings, as a lab has them of real nodes.</summary>
    public List<IVerdictRow> Verdicts() => _standings.Verdicts(isDisturbed: true);

    public void Wait(TimeSpan time)
    {
        if (!IsPaused)
        {
            Nodes.RunUntil(() => false, Run.Now + time);
        }
    }
}
