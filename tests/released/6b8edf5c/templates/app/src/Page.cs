using Akka.Actor;
using Akka.Persistence;

/// <summary>Counts the views of one page.</summary>
public sealed class Page : ReceivePersistentActor
{
    private long _views;

    public Page(string id)
    {
        PersistenceId = $"page-{id}";
        Recover<Added>(added => _views += added.Views);
        Command<Get>(_ => Sender.Tell(new Count(_views)));

        // Try it: reply before Persist, and see what the tests say.
        Command<Add>(add => Persist(new Added(add.Views), added => Sender.Tell(new Count(_views += added.Views))));
    }

    public interface ICommand
    {
        string Page { get; }
    }

    public override string PersistenceId { get; }

    public sealed record Add(string Page, long Views) : ICommand;

    public sealed record Get(string Page) : ICommand;

    public sealed record Added(long Views);

    public sealed record Count(long Views);
}
