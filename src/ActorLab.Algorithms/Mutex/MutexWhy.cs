using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>What a process did in a turn, read from its states.</summary>
internal static class MutexWhy
{
    public static string? Of(Happening turn)
    {
        if (turn is not { Before: MutexState { Disk: var before }, After: MutexState { Disk: var after } })
        {
            return null;
        }

        var awaited = string.Join(", ", after.Requests.WaitsFor());
        if (after.Phase == Phase.Inside && before.Phase != Phase.Inside)
        {
            return awaited == ""
                ? "it waits for nobody now, so it enters the critical section"
                : $"enters the critical section without waiting for {awaited}";
        }

        return turn.Input is not Input.Deliver({ Node: var sender }, var message) ? null : (message, after.Requests) switch
        {
            (MutexMessage.Request(var number), SharedDatabase) => Replying(new Stamp(number, sender), before, turn),
            (MutexMessage.Request(var time), LamportDatabase own) when own.Queue.Contains(new Stamp(time, sender)) =>
                $"queues the request stamped {time}; its clock is now {own.Clock} (rule 2)",
            (MutexMessage.Release, LamportDatabase own) => own.Queue.Any(request => request.Node == sender)
                ? $"keeps a request of {sender} in its queue"
                : $"has no request of {sender} in its queue now (rule 4)",
            (MutexMessage.Reply or MutexMessage.Ack or MutexMessage.Locked, _) when after.Phase == Phase.Waiting && awaited != "" =>
                $"still waits for {awaited}",
            _ => null,
        };
    }

    /// <summary>Ricart and Agrawala's rule, beside what the process did.</summary>
    private static string Replying(Stamp request, MutexDisk before, Happening turn)
    {
        var own = new Stamp(before.Requests.Number(), turn.Where.Node);
        var priority = before.Phase switch
        {
            Phase.Inside => "it is inside",
            Phase.Waiting when own.Time < request.Time => "its own request has a lower number",
            Phase.Waiting when own < request => "its own request has the same number and wins the tie",
            _ => null,
        };
        var replies = turn.Sent<MutexMessage.Reply>() is not null;
        var followsRule = replies == priority is null;
        return $"{(replies ? "replies at once" : "defers its reply")}{(followsRule ? ":" : ", although")} "
            + (priority ?? "it has no earlier request of its own");
    }
}
