using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Waits for the work that goes on after the last answer, such as a saga or a retry. A check that ran earlier could see half of it, or
/// miss what it does wrong. The lab cannot know which timers a program still has, so it waits until the journals are quiet.
/// </summary>
internal static class WorkInFlight
{
    /// <summary>Twice the interval at which Akka redelivers a message by default.</summary>
    private static readonly TimeSpan QuietFor = TimeSpan.FromSeconds(10);

    /// <summary>A program may write by itself for ever.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    public static async Task AwaitEnd(IRunNodes nodes, IWorkload workload, CancellationToken cancellationToken)
    {
        var probes = new RunClients(nodes.Ask, workload, seed: 0) { KeepsHistory = false };
        var writes = await CountWrites().ConfigureAwait(false);
        var changedAt = probes.Now;
        while (probes.Now - changedAt < QuietFor.TotalMicroseconds && probes.Now < Limit.TotalMicroseconds)
        {
            await Task.Delay(LookEvery, cancellationToken).ConfigureAwait(false);
            var latest = await CountWrites().ConfigureAwait(false);
            if (latest != writes)
            {
                writes = latest;
                changedAt = probes.Now;
            }
        }

        async Task<long> CountWrites()
        {
            var questions = nodes.Ids
                .Select(node => AppWorkload.Plain(new Address(node, "client"), OperationRunner.Membership, OperationRunner.Writes, null));
            var answers = await Task.WhenAll(questions.Select(call => probes.Send(call, cancellationToken))).ConfigureAwait(false);
            return answers.Sum(answer => (long?)(answer.Reply as System.Text.Json.Nodes.JsonNode) ?? 0);
        }
    }
}
