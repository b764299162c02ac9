using Akka.Persistence;

namespace Bugs;

/// <summary>A persistent actor on each node, with asynchronous handlers. It answers a command with the number of its event.</summary>
public sealed class Ledger : ReceivePersistentActor
{
    public Ledger(string name)
    {
        PersistenceId = name;
        RecoverAny(_ => { });

        Command<Book>(book =>
        {
            var asker = Sender;
            Persist(new Added(book.Item), async _ =>
            {
                await CallService();
                asker.Tell(LastSequenceNr);
            });
        });
        CommandAsync<CheckAndBook>(async book =>
        {
            await CallService();
            Persist(new Added(book.Item), _ => Sender.Tell(LastSequenceNr));
        });
    }

    public override string PersistenceId { get; }

    public static void AddTo(AkkaConfigurationBuilder akka) => akka.WithDatabase().WithActors((system, registry) =>
        registry.Register<Ledger>(system.ActorOf(Props.Create<Ledger>($"ledger-{Guid.NewGuid()}").WithBackoff(), "ledger")));

    private static Task CallService() => Task.Delay(1);

    /// <summary>Awaits a service after the event is stored.</summary>
    public sealed record Book(long Item);

    /// <summary>Awaits a service before the event is stored.</summary>
    public sealed record CheckAndBook(long Item);
}
