using ActorLab.Cluster.Crdt;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using Akka.Actor;
using Akka.DistributedData;

namespace ActorLab.BrowserPrograms;

/// <summary>Akka's replicator on one node of a lesson. It is asked for its values just before each moment.</summary>
internal sealed class NodeReplica
{
    private const int MaxValues = 8;
    private const int MaxText = 60;

    private static readonly TimeSpan Moment = TimeSpan.FromMicroseconds(ClusterMoment.Micros);

    private readonly EventLoop _loop;
    private readonly NodeProcess _process;
    private readonly ActorSystem _system;
    private readonly IActorRef _replicator;
    private readonly bool _hasBank;

    public NodeReplica(EventLoop loop, NodeProcess process, ActorSystem system, bool hasBank)
    {
        _loop = loop;
        _process = process;
        _system = system;
        _hasBank = hasBank;
        _replicator = DistributedData.Get(system).Replicator;
        CrdtReplicator.Of(system).Adopt(_replicator);
        loop.After(TimeSpan.Zero, process, KeepReading);
    }

    public List<HeldValue> Values { get; private set; } = [];

    public static Palette PaletteOver(Func<LiveCluster> reach) => new(
        LessonValues.Replicator, "Conflict-free replicated data types, by Akka's distributed data.",
        [.. new ReplicaCommands(() => reach().Nodes.Count, (request, _) => Ask(reach(), request)).All]);

    private static async Task<CrdtAnswer> Ask(LiveCluster cluster, ReplicaRequest request)
    {
        var (asked, type, name, consistency, update) = request;
        var node = cluster.Asked(asked);
        var store = new CrdtStore(node.System!, start: 0, cluster.Nodes.Count);
        var answer = new TaskCompletionSource<Task<CrdtAnswer>>();
        cluster.Loop.Post(node.Process, new Action(() => answer.SetResult(update is null
            ? store.Read(type, name, consistency.Text, Durations.Format(consistency.Timeout))
            : store.Update(type, name, update))));
        try
        {
            return await answer.Task.Unwrap().WaitAsync(consistency.Timeout + (2 * CrdtStore.Slack)).ConfigureAwait(false);
        }
        catch (FormatException e)
        {
            throw new BadInput(e.Message);
        }
        catch (TimeoutException)
        {
            throw new CommandFailed($"{node.Name} did not answer.");
        }
    }

    /// <summary>What each node has added to a counter; null for other types, and once something was subtracted.</summary>
    private static string? SharesOf(IReplicatedData? data) => data switch
    {
        GCounter counter => string.Join(" + ", counter.State.OrderBy(share => share.Key)
            .Select(share => $"{share.Value}\u00a0by\u00a0{NodeAddresses.NameOf(share.Key.Address)}")),
        PNCounter { Decrements.Value: 0 } counter => SharesOf(counter.Increments),
        _ => null,
    };

    private void KeepReading()
    {
        _loop.After(Moment - new TimeSpan(_loop.Now.Ticks % Moment.Ticks), _process, KeepReading);
        _ = Read();
    }

    private async Task Read()
    {
        var values = new List<HeldValue>();
        if (_hasBank)
        {
            values.Add(await Read("gcounter", "visits", id: "visits").ConfigureAwait(false));
        }
        else
        {
            var store = new CrdtStore(_system, start: 0, nodes: 1);
            foreach (var (type, name) in (await store.Names().ConfigureAwait(false)).Take(MaxValues))
            {
                values.Add(await Read(type, name, store.IdOf(type, name)).ConfigureAwait(false));
            }
        }

        Values = values;
    }

    private async Task<HeldValue> Read(string type, string name, string id)
    {
        var shared = SharedType.Find(type);
        var answer = await shared.Read(_replicator, id, Consistency.Parse(null, null, 1)).ConfigureAwait(false);
        var text = answer is NotFound ? "0" : SafeText.Shorten(CrdtLive.Text(shared.Shown(answer)), MaxText);
        return new HeldValue(_process.Name, name, name, text, SharesOf((answer as GetSuccess)?.Data));
    }
}
