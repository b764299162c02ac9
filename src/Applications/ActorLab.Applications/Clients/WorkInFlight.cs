using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// Waits for the work that goes on after the last answer, such as a saga or a retry. A check that ran earlier could see half of it, or
/// miss what it does wrong. A program is at work while it writes to a journal, or has a single timer set. A timer that recurs never
/// ends, so it gets to fire once after all other work.
/// </summary>
internal static class WorkInFlight
{
    /// <summary>Twice the interval at which Akka redelivers a message by default.</summary>
    private static readonly TimeSpan QuietFor = TimeSpan.FromSeconds(10);

    /// <summary>A program may work by itself for ever. The lab waits this long, or for the time to recover if that is longer.</summary>
    private static readonly TimeSpan MinLimit = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    /// <returns>A sentence on the work that the lab did not wait for; null if all has ended.</returns>
    public static async Task<string?> AwaitEnd(
        IRunNodes nodes, IWorkload workload, TimeSpan recoversWithin, CancellationToken cancellationToken)
    {
        var probes = new RunClients(nodes.Ask, workload, seed: 0) { KeepsHistory = false };
        var limit = recoversWithin > MinLimit ? recoversWithin : MinLimit;
        var idleAt = TimeSpan.Zero;
        long? writes = null;
        while (true)
        {
            var now = TimeSpan.FromMicroseconds(probes.Now);
            var activity = await Look(nodes, probes, limit - now, cancellationToken).ConfigureAwait(false);
            var near = activity.Timers.FindAll(timer => now + timer.DueIn <= limit);
            if (activity.Writes != writes || near.Exists(timer => !timer.Recurs))
            {
                writes = activity.Writes;
                idleAt = now + near.Select(timer => timer.DueIn + LookEvery).Append(QuietFor).Max();
            }

            if (now >= idleAt || now >= limit)
            {
                return Unfinished(activity, isBusy: now < idleAt, now);
            }

            await Task.Delay(LookEvery, cancellationToken).ConfigureAwait(false);
        }
    }

    private static string? Unfinished(NodeActivity activity, bool isBusy, TimeSpan waited)
    {
        var when = $"It was checked {waited.TotalSeconds:0} s after the last request";
        if (activity.Timers.Find(timer => !timer.Recurs) is { } pending)
        {
            return $"{when}, {pending.DueIn.TotalSeconds:N0} s before a timer of {pending.Owner}. A longer --recovery waits for that.";
        }

        return isBusy ? $"{when}, while the program was still at work." : null;
    }

    private static async Task<NodeActivity> Look(IRunNodes nodes, RunClients probes, TimeSpan within, CancellationToken cancellationToken)
    {
        var questions = nodes.Ids.Select(node => AppWorkload.Plain(
            new Address(node, "client"), OperationRunner.Membership, OperationRunner.Activity, null, (long)within.TotalMilliseconds));
        var answers = await Task.WhenAll(questions.Select(call => probes.Send(call, cancellationToken))).ConfigureAwait(false);
        var all = answers.Where(answer => answer.Outcome == Outcome.Ok)
            .Select(answer => AgentJson.Read<NodeActivity>($"{answer.Reply}")).ToList();
        return new NodeActivity(all.Sum(activity => activity.Writes), [.. all.SelectMany(activity => activity.Timers)]);
    }
}
