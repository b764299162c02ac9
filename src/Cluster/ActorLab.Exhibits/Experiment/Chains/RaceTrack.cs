using System.CommandLine;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>Runs races between the same roles in the simulator, one seed each, or on three temporary processes.</summary>
internal sealed class RaceTrack : IAsyncDisposable
{
    private readonly Scenario _scenario = RaceScenario.Build();
    private readonly TemporaryLab? _bench;
    private long _nextSeed;

    private RaceTrack(TemporaryLab? bench, int seed)
    {
        (_bench, _nextSeed) = (bench, seed);
        Where = bench is null ? $"in the simulator, from seed {seed}" : "on three processes";
    }

    public string Where { get; }

    public static Option<bool> ClusterSwitch() => Switches.Flag("--on-cluster", "Race on real processes instead of the simulator");

    public static Option<int> SeedSwitch() => Switches.Number("--seed", "The simulator's first seed", 1, 0, int.MaxValue);

    public static async Task<RaceTrack> Open(StartLab start, bool onCluster, int seed, CancellationToken stopped)
    {
        var options = new UpOptions { Shape = new LabShape(Racer.Nodes.Count, "memory"), Run = [RaceScenario.Name] };
        return new RaceTrack(onCluster ? await start(options, _ => { }, stopped).ConfigureAwait(false) : null, seed);
    }

    public async Task<RaceResult[]> Run(Attack attack, int races, ExperimentOutput output, CancellationToken stopped)
    {
        var results = new RaceResult[races];
        var parallel = new ParallelOptions
        {
            CancellationToken = stopped,
            MaxDegreeOfParallelism = _bench is null ? Environment.ProcessorCount : SideBySide(attack),
        };
        foreach (var batch in Enumerable.Range(0, races).Chunk(2000))
        {
            output.Progress($"{attack.Share} % of the power: {batch[0]} of {races} races");
            if (_bench is null && parallel.MaxDegreeOfParallelism == 1)
            {
                // A browser has one thread, which cannot wait for tasks.
                foreach (var i in batch)
                {
                    stopped.ThrowIfCancellationRequested();
                    results[i] = Simulate(attack, _nextSeed + i);
                }

                continue;
            }

            await Parallel.ForEachAsync(batch, parallel, async (i, token) =>
                results[i] = _bench is null
                    ? Simulate(attack, _nextSeed + i)
                    : await Ask(_bench.Parts.Nodes, attack, token).ConfigureAwait(false))
                .ConfigureAwait(false);
        }

        _nextSeed += races;
        return results;
    }

    public ValueTask DisposeAsync() => _bench?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>A race has one message in flight, so several keep the processes busy. Too many long ones would miss the time limit of an operation.</summary>
    private static int SideBySide(Attack attack) => attack is DoubleSpend { Share: <= 35 } ? 16 : 2;

    /// <summary>A race without a result ends the experiment. Leaving it out would favour short races.</summary>
    private static async Task<RaceResult> Ask(NodeClient nodes, Attack attack, CancellationToken stopped)
    {
        var (operation, arguments) = RaceOnCluster.CallOf(attack);
        var request = OperationClient.RequestFor(
            RaceScenario.Name, operation, arguments.ToDictionary(pair => pair.Key, pair => $"{pair.Value}"), TimeSpan.FromSeconds(60));
        try
        {
            var answer = await nodes.Operate(Racer.Start.Node.Name, request, stopped).ConfigureAwait(false);
            return answer.Outcome == Outcome.Ok ? RaceOnCluster.ResultOf(attack, answer.Body!) : throw Unfinished(answer.Sentence);
        }
        catch (NodeSilent silent)
        {
            throw Unfinished(silent.Message);
        }
    }

    private static CommandFailed Unfinished(string? why) => new($"A race has no result: {why}");

    private RaceResult Simulate(Attack attack, long seed)
    {
        var run = new SimulationRun(_scenario, new SimulationOptions { Seed = seed });
        run.Operate(Racer.Start, new Invoke(1, attack));
        run.RunUntil(world => RaceScenario.ResultOf(world) is not null, TimeSpan.FromHours(1));
        return run.Violation is null && RaceScenario.ResultOf(run.World) is { } result ? result : throw Unfinished($"seed {seed}: {run.Violation}");
    }
}
