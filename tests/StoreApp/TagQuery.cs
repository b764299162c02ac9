using Akka.Actor;
using Akka.Persistence;

namespace StoreApp;

public sealed record ReplayTaggedMessages(long FromOffset, long ToOffset, long Max, string Tag, IActorRef ReplyTo) : IJournalRequest;

public sealed record ReplayedTaggedMessage(IPersistentRepresentation Persistent, string Tag, long Offset);

/// <summary>Reads a tag page by page from the journal's actor, as the query plug-ins of MongoDB and SQL Server do.</summary>
public sealed class TagQuery : ReceiveActor
{
    private const int Page = 5;

    private readonly List<long> _numbers = [];
    private long _offset;

    public TagQuery(string tag, TaskCompletionSource<List<long>> done)
    {
        Receive<ReplayedTaggedMessage>(one =>
        {
            _numbers.Add(((Entry)one.Persistent.Payload).Number);
            _offset = one.Offset;
        });
        Receive<RecoverySuccess>(end => end.HighestSequenceNr > _offset, _ => Next());
        Receive<RecoverySuccess>(_ =>
        {
            done.SetResult(_numbers);
            Context.Stop(Self);
        });
        Next();

        void Next() => Persistence.Instance.Apply(Context.System).JournalFor("")
            .Tell(new ReplayTaggedMessages(_offset, long.MaxValue, Page, tag, Self));
    }

    public static Task<List<long>> Read(IActorRefFactory system, string tag)
    {
        var done = new TaskCompletionSource<List<long>>(TaskCreationOptions.RunContinuationsAsynchronously);
        system.ActorOf(Props.Create(() => new TagQuery(tag, done)));
        return done.Task;
    }
}
