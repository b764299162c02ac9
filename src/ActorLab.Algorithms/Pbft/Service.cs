using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using MemoryPack;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>The replicated state: the store, and the replies that clients may still ask for. Each node's client has one permanent session.</summary>
[MemoryPackable]
public sealed partial record Service(Set<NodeId> Clients, KvState Machine, SessionTable<KvReply> Sessions)
{
    public static Service For(Set<NodeId> clients) => new(
        clients, KvState.Empty, Enumerable.Range(0, clients.Count).Aggregate(SessionTable<KvReply>.Empty, (table, i) => table.Open(i, clients.Count)));

    public bool IsNew(Request request) => Sessions.Find(SessionOf(request), request.Timestamp).Status == RequestStatus.New;

    /// <summary>Null if it was not executed, or its client no longer waits.</summary>
    public KvReply? ReplyTo(Request request) => Sessions.Find(SessionOf(request), request.Timestamp).Reply;

    /// <summary>A request takes effect once, however often a primary orders it.</summary>
    public Service Execute(Request request, long number) => Execute([request], number);

    internal Service Execute(Seq<Request> batch, long number)
    {
        var draft = new StoreDraft(new ReplicatedStore(Machine, Sessions), Clients.Count, ReplicatedStore.Find);
        foreach (var one in batch)
        {
            var operation = new LogCommand.Operation(Address.Outside, SessionOf(one), one.Timestamp, one.FirstOutstanding, one.Operation);
            draft.Apply(operation, number, wantsAnswer: false);
        }

        var after = draft.ToStore();
        return this with { Machine = after.Machine, Sessions = after.Sessions };
    }

    private long SessionOf(Request request) => Clients.CountBefore(request.From);
}

/// <summary>The service after a sequence number, cut into pages that can be fetched and verified one by one.</summary>
public sealed record Snapshot(long Number, Seq<string> Digests, Seq<Seq<byte>> Pages)
{
    static Snapshot() => PackedTypes.Prepare(typeof(Service));

    public static Snapshot Of(long number, Service service, int pageBytes)
    {
        var pages = MemoryPackSerializer.Serialize(service).Chunk(pageBytes).Select(page => Seq.Of<byte>(page)).ToSeq();
        return new Snapshot(number, [.. pages.Select(page => PbftKeys.HashOf(page.Span))], pages);
    }

    public Service Restore() => MemoryPackSerializer.Deserialize<Service>(Pages.Aggregate((all, page) => all.AddRange(page)).Span)!;
}
