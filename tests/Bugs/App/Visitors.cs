using Akka.Cluster;
using Akka.DistributedData;
using Pages = Akka.DistributedData.ORMultiValueDictionary<string, string>;

namespace Bugs;

/// <summary>The visitors of each page, as a replicated map. A repeated visit changes nothing.</summary>
public sealed class Visitors : ReceiveActor
{
    private readonly Cluster _self = Cluster.Get(Context.System);

    public Visitors()
    {
        var replicator = DistributedData.Get(Context.System).Replicator;
        var key = new ORMultiValueDictionaryKey<string, string>("visitors");
        Receive<Visit>(visit => replicator.Forward(Dsl.Update(key, Pages.Empty, WriteLocal.Instance, pages => Note(pages, visit))));
    }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka
        .WithDistributedData(_ => { })
        .WithActors((system, registry) => registry.Register<Visitors>(system.ActorOf<Visitors>("visitors")));

    private Pages Note(Pages pages, Visit visit) => pages.TryGetValue(visit.Page, out var known) && known.Contains(visit.Visitor)
        ? pages
        : pages.AddItem(_self, visit.Page, visit.Visitor);

    public sealed record Visit(string Page, string Visitor);
}
