using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Specs;

/// <summary>What plain actors store outlives their node, and does not outlive their spec.</summary>
[Trait("Tier", "CI")]
public sealed class SpecStoreSpecs(ITestOutputHelper output)
{
    [Theory(Timeout = LabSpec.Limit)]
    [InlineData("")]
    [InlineData("akka.persistence.snapshot-store.local.dir = tallies")]
    public async Task A_snapshot_outlives_its_node_but_not_its_spec(string hocon)
    {
        for (var run = 0; run < 2; run++)
        {
            await using var spec = await Start(hocon);
            Assert.Equal(1, await Mark(spec[n1]));
            await spec.Crash(n1);
            await spec.Restart(n1);
            Assert.Equal(2, await Mark(spec[n1]));
        }

        static Task<int> Mark(SpecNode node) => node.System.ActorOf<Tally>().Ask<int>("mark", Patience.Usual);
    }

    private Task<LabSpec> Start(string hocon) =>
        LabSpec.Start(output, new SpecOptions { Nodes = 1, Actors = _ => Task.CompletedTask, Config = hocon });

    /// <summary>It keeps its count only in snapshots.</summary>
    private sealed class Tally : ReceivePersistentActor
    {
        private int _marks;

        public Tally()
        {
            IActorRef asker = ActorRefs.Nobody;
            Recover<SnapshotOffer>(offer => _marks = (int)offer.Snapshot);
            Command<string>(mark => Persist(mark, _ =>
            {
                asker = Sender;
                SaveSnapshot(++_marks);
            }));
            Command<SaveSnapshotSuccess>(_ => asker.Tell(_marks));
        }

        public override string PersistenceId => "tally";
    }
}
