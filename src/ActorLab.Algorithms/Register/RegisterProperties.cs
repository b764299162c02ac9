using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Register;

/// <summary>What users expect of a register, however many copies it has.</summary>
internal static class RegisterProperties
{
    public const string OneCopy = "One Copy";

    private const string Key = "register";

    public static Observer<Answers> Observer { get; } = new("answers", new Answers(RegisterCopy.Empty.Contents, default, null), Observe);

    public static Property ActsAsOneCopy { get; } = new Property.Always(
        OneCopy, "An operation sees every write that was answered or read before it began.",
        world => world.Observed(Observer).Breach is null)
    {
        Covers = Coverage.Turns("answer that follows a write", FollowsAWrite),
        Assumes = Premise.CrashFaults,
        Explain = world => world.Observed(Observer).Breach,
    };

    /// <summary>This judge sees values, but no versions.</summary>
    public static HistoryGuarantee Linearizable { get; } = HistoryGuarantee.Linearizable.As(KvStore.Instance, operation => operation with
    {
        Command = operation.Command is RegisterCommand { Value: { } value } ? new KvCommand.Put(Key, value) : new KvCommand.Get(Key),
        Reply = (operation.Command, operation.Reply) switch
        {
            (_, null) => null,
            (RegisterCommand { Value: not null }, _) => new KvReply.Done(),
            (_, Contents { Value: { } found }) => new KvReply.Found(found),
            _ => new KvReply.Missing(),
        },
    });

    public static bool HasAnsweredAWrite(IWorld world) => world.Observed(Observer).Newest.Version > 0;

    /// <summary>Whether a client returns a written value, or has overwritten one.</summary>
    private static bool FollowsAWrite(Happening turn) =>
        turn is { Before: RegisterClientState { Queue: [var asked, ..] } client, Received: RegisterMessage.Reply reply }
        && reply.Number == client.Disk.Requests && reply.Contents.Version > (asked.Value is null ? 0 : 1);

    private static Answers Observe(Answers answers, Happening turn)
    {
        foreach (var happened in turn.Effects.OfType<Effect.Report>().Select(report => report.Event))
        {
            var id = (turn.Where.Node, happened.Operation);
            if (happened is HistoryEvent.Invoked { Command: RegisterCommand command })
            {
                answers = answers with { Open = answers.Open.Set(id, new Begun(command, answers.Newest)) };
            }
            else if (happened is HistoryEvent.Completed end && answers.Open.Find(id) is { } begun)
            {
                answers = answers with { Open = answers.Open.Remove(id) };
                if (end.Reply is Contents reply)
                {
                    answers = Judge(answers, id.Node, begun, reply);
                }
            }
        }

        return answers;
    }

    private static Answers Judge(Answers answers, NodeId client, Begun begun, Contents reply)
    {
        var isRead = begun.Command.Value is null;
        if (reply.Version > begun.Newest.Version || (isRead && reply == begun.Newest))
        {
            return reply.Version > answers.Newest.Version ? answers with { Newest = reply } : answers;
        }

        return answers with { Breach = $"{client} {(isRead ? "read" : "wrote")} {reply} after a user had been told of {begun.Newest}" };
    }

    /// <summary>An open operation, and the newest answer when it began.</summary>
    internal sealed record Begun(RegisterCommand Command, Contents Newest);

    /// <summary>What users have been told, and the latest answer that a single copy could not have given.</summary>
    internal sealed record Answers(Contents Newest, Map<(NodeId Node, long Operation), Begun> Open, string? Breach);
}
