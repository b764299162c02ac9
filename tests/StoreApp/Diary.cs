using Akka.Actor;
using Akka.Persistence;
using Akka.Persistence.Journal;

namespace StoreApp;

public sealed record Entry(string Tag, long Number);

/// <summary>Stores each entry. After the second it takes a snapshot, and deletes the events up to there.</summary>
public sealed class Diary : ReceivePersistentActor
{
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private long[] _numbers = [];
    private IActorRef _writer = ActorRefs.Nobody;

    public Diary(string id, string journal)
    {
        PersistenceId = id;
        JournalPluginId = journal;
        Recover<SnapshotOffer>(offer => _numbers = (long[])offer.Snapshot);
        Recover<Entry>(entry => _numbers = [.. _numbers, entry.Number]);
        Command<Entry>(entry => Persist(entry, Stored));
        Command<SaveSnapshotSuccess>(saved => DeleteMessages(saved.Metadata.SequenceNr));
        Command<DeleteMessagesSuccess>(_ => Finish());
    }

    public override string PersistenceId { get; }

    /// <returns>All numbers so far, from an actor that has just recovered them.</returns>
    public static Task<long[]> Write(IActorRefFactory system, string id, Entry entry, string journal = "") =>
        system.ActorOf(Props.Create(() => new Diary(id, journal))).Ask<long[]>(entry, Limit);

    private void Stored(Entry entry)
    {
        _writer = Sender;
        _numbers = [.. _numbers, entry.Number];
        if (LastSequenceNr == 2)
        {
            SaveSnapshot(_numbers);
        }
        else
        {
            Finish();
        }
    }

    private void Finish()
    {
        _writer.Tell(_numbers);
        Context.Stop(Self);
    }
}

public sealed class Tagger : IWriteEventAdapter
{
    public string Manifest(object evt) => "";

    public object ToJournal(object evt) => new Tagged(evt, [((Entry)evt).Tag]);
}

/// <summary>A journal of the user's own, which opens its store as soon as it is created.</summary>
public sealed class FileJournal : MemoryJournal
{
    public FileJournal() => File.WriteAllText($"{Ways.Real}/opened", "");
}
