using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Cluster.Tests;

/// <summary>A node's SQLite store also serves persistent actors that are no disk of a role.</summary>
[Trait("Tier", "CI")]
public sealed class OtherPersistentActorTests
{
    [Fact]
    public async Task Its_events_and_its_snapshot_are_there_after_a_restart()
    {
        using var folder = new TemporaryFolder();
        var kept = "";
        foreach (var words in (string[][])[["a", "b"], [Words.Saved, "c"], ["d"]])
        {
            await using var cluster = await ToyCluster.Start(["n1"], folder.Path);
            var actor = cluster.System("n1").ActorOf(Props.Create(() => new Words()));
            foreach (var word in words)
            {
                Assert.Equal(kept += word, await actor.Ask<string>(word, ToyCluster.Limit));
            }
        }
    }

    /// <summary>Answers each word with all that it has kept. After one of them, it replaces its events with a snapshot.</summary>
    private sealed class Words : UntypedPersistentActor
    {
        public const string Saved = "s";

        private string _all = "";
        private IActorRef _asker = ActorRefs.Nobody;

        public override string PersistenceId => "words";

        protected override void OnRecover(object message) => _all += (message as SnapshotOffer)?.Snapshot as string ?? message as string;

        protected override void OnCommand(object message)
        {
            switch (message)
            {
                case string word:
                    _asker = Sender;
                    Persist(word, Keep);
                    break;
                case SaveSnapshotSuccess saved:
                    DeleteMessages(saved.Metadata.SequenceNr);
                    break;
                default:
                    _asker.Tell(message is DeleteMessagesSuccess ? _all : $"{message}");
                    break;
            }
        }

        private void Keep(string word)
        {
            _all += word;
            if (word == Saved)
            {
                SaveSnapshot(_all);
            }
            else
            {
                _asker.Tell(_all);
            }
        }
    }
}
