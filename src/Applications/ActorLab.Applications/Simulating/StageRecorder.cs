using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Takes the inspector's snapshots between the steps of a run: after each line of its trace, and at regular times.</summary>
/// <remarks>
/// One more subscription would change the run of a seed. So the history has only events that the agent sees anyway, and restarts by a
/// supervisor are not among them.
/// </remarks>
internal sealed class StageRecorder
{
    private const long PeriodMicros = 500_000;
    private const int MaxPeriods = 240;

    private readonly World _world = World.Current;
    private readonly TimeSpan _began = World.Current.Now;
    private readonly List<Sample> _samples = [];
    private readonly Queue<long> _due;
    private readonly NodeSampler _sampler;
    private readonly Func<FaultPlan> _faults;

    /// <param name="cluster">Its faults and operations begin now.</param>
    /// <param name="faults">Gives those that are in force.</param>
    /// <param name="times">Of the lines of the trace, in microseconds from now.</param>
    public StageRecorder(SimulatedCluster cluster, Func<FaultPlan> faults, IReadOnlyList<long> times)
    {
        _sampler = new NodeSampler(cluster);
        _faults = faults;
        var end = times.Append(0).Max();
        var period = Math.Max(PeriodMicros, end / MaxPeriods);
        var regular = Enumerable.Range(0, (int)(end / period) + 1).Select(count => count * period);
        _due = new(times.Where(time => time >= 0).Union(regular).Order());
        WaitForNext();
    }

    /// <summary>The last line of a trace can have no step after it. Call this as the run ends.</summary>
    public void Finish()
    {
        while (_due.Count > 0)
        {
            _world.Observe(TakeSample);
        }
    }

    /// <summary>Call it after the run.</summary>
    public List<Frame> Frames()
    {
        var offsets = new Dictionary<string, long>();
        var watch = new ClusterWatch { ClockOffset = node => offsets[node] };
        return _samples.ConvertAll(sample =>
        {
            var snapshots = sample.Snapshots.ConvertAll(json => json.Deserialize<NodeSnapshot>(AgentJson.Options)!);
            foreach (var snapshot in snapshots)
            {
                offsets[snapshot.Node.Split('.')[0]] = sample.At - snapshot.At;
            }

            return new Frame(sample.At, sample.Nodes, [.. sample.Faults.Cuts.Select(link => $"{link}")], [])
            {
                IsApplication = true,
                Akka = watch.Next(sample.At, sample.Nodes, snapshots, sample.Faults) with { Entities = [] },
            };
        });
    }

    /// <summary>A line's time is rounded down, so its step is only sure to be over a microsecond later.</summary>
    private void WaitForNext() =>
        _world.Breakpoint = _due.TryPeek(out var next) ? (_began + TimeSpan.FromMicroseconds(next + 1), TakeSample) : null;

    private void TakeSample()
    {
        var (nodes, snapshots) = _sampler.Take();
        _samples.Add(new Sample(_due.Dequeue(), nodes, snapshots, _faults()));
        WaitForNext();
    }

    private sealed record Sample(long At, NodeFrame[] Nodes, List<JsonNode> Snapshots, FaultPlan Faults);
}
