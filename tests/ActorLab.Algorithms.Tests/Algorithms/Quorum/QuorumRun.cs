using ActorLab.Algorithms.Quorum;
using ActorLab.Core;

namespace ActorLab.Tests.Quorum;

/// <summary>The roles of a ring with one key. The test decides whom an operation reaches; nodes are places in the key's preference list.</summary>
internal sealed class QuorumRun
{
    private const string Key = "x";

    private readonly List<NodeId> _nodes;
    private readonly RoleBinding _coordinator;
    private readonly int _homes;
    private long _operation;

    /// <summary>All homes hold "old".</summary>
    public QuorumRun(int replicas, int standIns = 0, bool repairs = false)
    {
        var ring = new Ring(NodeId.Range(replicas + standIns), replicas);
        _homes = replicas;
        _nodes = [.. ring.PreferenceList(Key)];
        _coordinator = RoleBinding.Of(new Coordinator(ring, repairs));
        Replicas = [.. _nodes.Select(node => new OneRole<ReplicaState, ReplicaDisk, QuorumMessage>($"{Replica.At(node)}", new Replica()))];
        Put("old", new QuorumLevel(1, replicas), All);
    }

    public List<OneRole<ReplicaState, ReplicaDisk, QuorumMessage>> Replicas { get; }

    public int[] All => [.. Enumerable.Range(0, _nodes.Count)];

    public string Values => string.Join(' ', Replicas.Select(replica => replica.State.Disk.RowOf(Key).Copy.Value ?? "-"));

    public string Put(string value, QuorumLevel level, int[] reached, int[]? stored = null) => Run(new(Key, value, level), reached, stored ?? reached);

    public string Get(QuorumLevel level, params int[] reached) => Run(new(Key, null, level), reached, reached);

    /// <summary>All that a read can return, whichever R of the first N of these nodes reply while the others are slow.</summary>
    public string AnyGet(QuorumLevel level, int[] reachable)
    {
        var answers = Subsets([.. reachable.Take(_homes)], level.Read).Select(quick => Get(level, quick)).Where(answer => answer != "refused");
        return string.Join(" or ", answers.Append(Get(level, reachable)).Distinct().Order());
    }

    public static IEnumerable<int[]> Subsets(int[] of, int size) =>
        Enumerable.Range(0, 1 << of.Length).Select(bits => of.Where((_, i) => ((bits >> i) & 1) == 1).ToArray()).Where(subset => subset.Length == size);

    public void HandOff(int standIn)
    {
        var from = $"{Replica.At(_nodes[standIn])}";
        foreach (var send in Replicas[standIn].Forget().Expire("handoff").Effects.OfType<Effect.Send>().ToList())
        {
            Replicas[standIn].Hear($"{send.To}", Deliver(from, send).Single());
        }
    }

    /// <summary>The first of the nodes coordinates, and they reply in the given order.</summary>
    private string Run(QuorumCommand command, int[] reached, int[] stored)
    {
        var context = new TurnContext(Coordinator.At(_nodes[reached[0]]), null!, null!); // It needs neither dice nor a clock.
        var (state, effects, delivered) = (_coordinator.Boot(_coordinator.EmptyDisk, context).State, new List<Effect>(), 0);
        Take(_coordinator.Receive(state, Address.Outside, new Invoke(++_operation, command, TimeSpan.FromSeconds(2)), context));
        while (effects.OfType<Effect.Send>().Skip(delivered).ToList() is var sends && (sends.Count > 0 || !((CoordinatorState)state).Open.IsEmpty))
        {
            delivered += sends.Count;
            foreach (var send in reached.SelectMany(node => sends.Where(send => Arrives(send, node))))
            {
                Array.ForEach(Deliver($"{context.Self}", send), reply => Take(_coordinator.Receive(state, send.To, reply, context)));
            }

            if (sends.Count == 0)
            {
                Take(_coordinator.Expire(state, effects.OfType<Effect.StartTimer>().Last().Timer, context));
            }
        }

        return effects.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>().Single() switch
        {
            { Reply: QuorumReply reply } => reply.IsWrite ? "answered" : reply.Copy.Value ?? "old", // Stand-ins never had the old value.
            { Outcome: Outcome.Failed } => "refused",
            _ => "unknown",
        };

        bool Arrives(Effect.Send send, int node) => send.To.Node == _nodes[node] && (send.Message is not QuorumMessage.Store || stored.Contains(node));

        void Take(Step step)
        {
            state = step.State;
            effects.AddRange(step.Effects);
        }
    }

    private QuorumMessage[] Deliver(string from, Effect.Send send) =>
        Replicas[_nodes.IndexOf(send.To.Node)].Forget().Hear(from, (QuorumMessage)send.Message).Sent<QuorumMessage>(from);
}
