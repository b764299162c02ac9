using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Checks a description's <c>SurvivesCrashes</c>: it reads, crashes each node in turn, and reads again.</summary>
/// <param name="nodes">They are healed and quiet.</param>
/// <param name="workload">Of the run.</param>
/// <param name="clients">Of the run, whose history has been taken.</param>
/// <param name="limit">How long the cluster may take to be whole again, and an answer to come back.</param>
public sealed class CrashTrial(IRunNodes nodes, AppWorkload workload, RunClients clients, TimeSpan limit)
{
    private static readonly TimeSpan Poll = TimeSpan.FromSeconds(2);

    /// <summary>What is only replicated in memory needs some rounds of gossip before the next node may lose it.</summary>
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(6);

    private readonly LastingAnswer[] _checks = workload.Application.Demands.Lasting;

    public async Task<Seq<RunFinding>> Judge(CancellationToken cancellationToken)
    {
        if (_checks.Length == 0)
        {
            return [];
        }

        if (workload.WorkLeft.Unfinished is { } unfinished)
        {
            return Undecided(unfinished);
        }

        try
        {
            var before = await ReadEverywhere(cancellationToken).ConfigureAwait(false);
            await Task.Delay(Settling, cancellationToken).ConfigureAwait(false);
            before.AddRange(await ReadEverywhere(cancellationToken).ConfigureAwait(false));
            foreach (var node in nodes.Ids)
            {
                if (!await CrashAndAwait(node, cancellationToken).ConfigureAwait(false))
                {
                    return Undecided($"The cluster did not become whole after the crash of {node}.");
                }
            }

            var answers = before.Where(read => read.Sent.Outcome == Outcome.Ok).ToLookup(read => read.Code, read => AnswerOf(read.Sent));
            return [.. await Task.WhenAll(_checks.Select(check => Compare(check, answers, cancellationToken))).ConfigureAwait(false)];
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return Undecided("The run was interrupted.");
        }
    }

    private static JsonNode? AnswerOf(HistoryOperation read) => read.Reply as JsonNode;

    private static string KeyOf(LastingAnswer check, int code) => $"key {Array.IndexOf(check.Reads, code) + 1}";

    private static string Shown(JsonNode? answer, JsonNode? other) => answer is null
        ? "nothing"
        : Secrets.Hide(AnswerExcerpt.Of(answer, string.Join(' ', AnswerLeaves.Differences(answer, other)), other));

    private Seq<RunFinding> Undecided(string why) =>
        [.. _checks.Select(check => new RunFinding(check.Claim, Basis.Clients, VerdictKind.Undecided, why))];

    private Task<HistoryOperation> Read(Address client, LastingAnswer check, int code, CancellationToken cancellationToken)
    {
        var key = $"{KeyOf(check, code)} of {check.Claim}";
        var call = AppWorkload.Plain(client, AppDemands.Step, "read", key, code);
        return clients.Send(call with { Command = new PlainCall("read", key) }, cancellationToken);
    }

    private async Task<List<(int Code, HistoryOperation Sent)>> ReadEverywhere(CancellationToken cancellationToken)
    {
        var reads = new List<(int, HistoryOperation)>();
        foreach (var (client, check) in workload.Clients.SelectMany(_ => _checks, (client, check) => (client, check)))
        {
            foreach (var code in check.Reads)
            {
                reads.Add((code, await Read(client, check, code, cancellationToken).ConfigureAwait(false)));
            }
        }

        return reads;
    }

    /// <returns>Whether all nodes are up and see each other again.</returns>
    private async Task<bool> CrashAndAwait(NodeId node, CancellationToken cancellationToken)
    {
        await nodes.Strike(new FaultAction.Crash(node), cancellationToken).ConfigureAwait(false);
        await Task.Delay(Poll, cancellationToken).ConfigureAwait(false);
        await nodes.Strike(new FaultAction.Restart(node), cancellationToken).ConfigureAwait(false);
        for (var end = clients.Now + limit.TotalMicroseconds; clients.Now < end;)
        {
            await Task.Delay(Poll, cancellationToken).ConfigureAwait(false);
            var questions = nodes.Ids.Select(
                id => AppWorkload.Plain(new(id, "client"), OperationRunner.Membership, AppWorkload.Whole, null));
            var views = await Task.WhenAll(questions.Select(call => clients.Send(call, cancellationToken))).ConfigureAwait(false);
            if (views.All(view => view.Outcome == Outcome.Ok))
            {
                await Task.Delay(Settling, cancellationToken).ConfigureAwait(false);
                return true;
            }
        }

        return false;
    }

    /// <summary>A projection may take a while to catch up, so only a difference that lasts counts.</summary>
    private async Task<RunFinding> Compare(LastingAnswer check, ILookup<int, JsonNode?> before, CancellationToken cancellationToken)
    {
        var end = clients.Now + limit.TotalMicroseconds;
        var compared = 0;
        foreach (var code in check.Reads.Where(before.Contains))
        {
            var varying = AnswerLeaves.Differences(before[code]);
            var earlier = before[code].Last();
            while (true)
            {
                var read = await Read(workload.Clients[0], check, code, cancellationToken).ConfigureAwait(false);
                if (read.Outcome == Outcome.Ok && AnswerLeaves.Differences(earlier, AnswerOf(read)).IsSubsetOf(varying))
                {
                    break;
                }

                if (clients.Now > end)
                {
                    return Failure(check, code, earlier, read);
                }

                await Task.Delay(Poll, cancellationToken).ConfigureAwait(false);
            }

            compared += AnswerLeaves.Of(earlier).Keys.Except(varying).Count();
        }

        return compared == 0
            ? new(check.Claim, Basis.Clients, VerdictKind.Undecided, "Before the crashes, no answer had a value that stayed the same.")
            : new(check.Claim, Basis.Clients, VerdictKind.Holds, $"{Counted.Of(compared, "value")} outlived the crash of each node.");
    }

    private static RunFinding Failure(LastingAnswer check, int code, JsonNode? earlier, HistoryOperation read)
    {
        var key = check.Reads.Length == 1 ? "" : $" for {KeyOf(check, code)}";
        var answer = read.Outcome == Outcome.Ok ? AnswerOf(read) : null;
        var later = read.Outcome == Outcome.Ok ? $"stays {Shown(answer, earlier)}." : $"does not come: {read.Reason}";
        var sentence = $"The answer{key} was {Shown(earlier, answer)} when all was quiet. After each node has crashed once, it {later}";
        return new(check.Claim, Basis.Clients, VerdictKind.Violated, sentence) { At = read.CompletedAt, Example = read };
    }
}
