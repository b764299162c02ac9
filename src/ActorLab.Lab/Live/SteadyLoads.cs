using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <param name="Rate">Commands a second.</param>
/// <param name="Remark">Why some commands are not sent or not understood; null if all are.</param>
internal sealed record LoadStatus(int Rate, string? Remark = null);

/// <summary>Users who type a scenario's commands at a steady rate, without waiting for each other. A load ends with its scenario.</summary>
internal sealed class SteadyLoads(LabContext lab, CancellationToken ended)
{
    public const int MaxRate = 500;
    private const int MaxWaiting = 256;
    private const string Palette = "users";

    private static readonly string Crowded = $"Some commands were not sent, because {MaxWaiting} were waiting.";

    private readonly ConcurrentDictionary<string, Load> _loads = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, long> _numbers = new(StringComparer.Ordinal);

    public LoadStatus? Of(string scenario) => _loads.GetValueOrDefault(scenario)?.Status;

    /// <exception cref="CommandFailed">The scenario describes no load.</exception>
    public void Set(ScenarioPlan plan, int rate)
    {
        if (AlgorithmIndex.Catalogue.Find(plan.Name) is not LabScenario { Live.Load: not null } scenario)
        {
            throw new CommandFailed($"{plan.Name} describes no load: its ClusterForm has no Live.Load.");
        }

        _loads.TryRemove(plan.Name, out _);
        if (rate > 0)
        {
            _ = Run(plan, scenario, _loads[plan.Name] = new Load { Status = new LoadStatus(rate) });
        }
    }

    private async Task Run(ScenarioPlan plan, LabScenario scenario, Load load)
    {
        var undrawn = scenario with { Operations = [.. scenario.Operations.Select(kind => kind with { IsDrawn = false })] };
        var console = new ConsoleHost(new PaletteSet([ScenarioPalette.Of(lab, undrawn) with { Name = Palette }]));
        var (nodes, rate, began, sent) = (Seq.ToSeq(lab.Ids), load.Status.Rate, Stopwatch.GetTimestamp(), 0L);
        var waiting = new List<Task>();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(Math.Max(10, 1000 / rate)));
        try
        {
            do
            {
                waiting.RemoveAll(task => task.IsCompleted);
                if (waiting.Count < MaxWaiting / 2 && load.Status.Remark == Crowded)
                {
                    load.Status = new LoadStatus(rate);
                }

                var due = (long)Math.Round(Stopwatch.GetElapsedTime(began).TotalSeconds * rate);
                for (sent = Math.Max(sent, due - rate); sent <= due; sent++)
                {
                    var number = _numbers.AddOrUpdate(plan.Name, 0, (_, last) => last + 1);
                    if (waiting.Count == MaxWaiting)
                    {
                        load.Status = new LoadStatus(rate, Crowded);
                    }
                    else if (nodes[(int)(number % nodes.Count)] is var node && lab.Supervisor[node.Name].Life == NodeLife.Running)
                    {
                        waiting.Add(Type(console, load, $"{Palette} {scenario.Live.Load!(number, nodes)} --node {node}"));
                    }
                }
            }
            while (await timer.WaitForNextTickAsync(ended).ConfigureAwait(false)
                && _loads.GetValueOrDefault(plan.Name) == load && lab.Board.Current.Scenarios.Contains(plan));
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            lab.Log.Error(e, "The load of {Scenario} broke", plan.Name);
        }
        finally
        {
            _loads.TryRemove(KeyValuePair.Create(plan.Name, load));
        }
    }

    /// <summary>The node that takes a command reports how it ended. Only one that is not understood would go unseen.</summary>
    private async Task Type(ConsoleHost console, Load load, string line)
    {
        if (await console.Run(line, ended).ConfigureAwait(false) is (ExitCode.BadInput, [.., Output.Error error, _]))
        {
            load.Status = load.Status with { Remark = error.Sentence };
        }
    }

    private sealed class Load
    {
        public required LoadStatus Status { get; set; }
    }
}
