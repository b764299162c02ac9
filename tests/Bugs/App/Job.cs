using Akka.Cluster.Sharding;

namespace Bugs;

/// <summary>A remembered entity that a message or <see cref="ShardRegion.StartEntity"/> starts. It passivates after a second.</summary>
public sealed class Job : ReceiveActor
{
    public Job()
    {
        SetReceiveTimeout(TimeSpan.FromSeconds(1));
        Receive<Run>(run => Sender.Tell(run.Key));
        Receive<ReceiveTimeout>(_ => Context.Parent.Tell(new Passivate(new Close())));
        Receive<Close>(_ => Context.Stop(Self));
    }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka.WithDatabase().WithEntities<Job>(
        (_, _) => Props.Create<Job>(),
        new ShardOptions { RememberEntities = true, RememberEntitiesStore = RememberEntitiesStore.Eventsourced },
        shards: 3);

    public sealed record Run(string Key) : IHasKey;
}
