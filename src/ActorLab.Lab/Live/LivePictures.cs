using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Finds the turns of a running scenario that a diagram is asked for.</summary>
internal sealed class LivePictures(NodeSurvey survey, NodeClient client, FaultRecord record, LiveJudge judge)
{
    /// <param name="plan">What runs.</param>
    /// <param name="property">A broken property whose moment is wanted; null for the present.</param>
    /// <param name="stopped">Ends it.</param>
    /// <param name="answer">Shown in the place of that moment, if the turn that gave it is still known.</param>
    public async Task<Picture> Of(ScenarioPlan plan, string? property, CancellationToken stopped, ImpossibleAnswer? answer = null)
    {
        var watch = judge.Find(plan);
        var broken = watch?.Verdicts(0, null)
            .FirstOrDefault(verdict => verdict.Name == property && verdict.Verdict == VerdictKind.Violated);
        var turns = broken is not null ? watch!.SceneOf(broken.Name) : watch is { HasGap: false } ? watch.Recent.All() : null;
        if (broken is not null && answer?.TurnAmong(watch!.Recent.All()) is { } answering)
        {
            turns = watch.Recent.Around(answering.At);
            broken = broken with { At = answering.At, Sentence = answer.Sentence };
        }

        if (turns is not { Count: > 0 })
        {
            return await OfTraces(plan.Name, stopped).ConfigureAwait(false);
        }

        return LivePicture.Of(watch!, turns, broken, record.All);
    }

    /// <summary>The turns up to a time, in microseconds since the Unix epoch.</summary>
    /// <exception cref="CommandFailed">None is known.</exception>
    public Picture UpTo(ScenarioPlan plan, long at) =>
        judge.Find(plan) is { HasGap: false } watch && watch.Recent.All().Where(turn => turn.At <= at).ToList() is [_, ..] turns
            ? LivePicture.Of(watch, turns, null, [.. record.All.Where(fault => fault.At <= at)])
            : throw new CommandFailed("The lab has no turns from that time. Diagram shows those that it has.");

    /// <summary>Without a whole feed there are no states, but each node still has its own trace.</summary>
    private async Task<Picture> OfTraces(string scenario, CancellationToken stopped)
    {
        var traces = await survey.AskAll(Read, stopped).ConfigureAwait(false);
        var picture = ClusterPicture.Of(
            scenario, [.. traces.SelectMany((trace, ring) => (trace.Answer ?? []).Select(line => (ring, NodeTraces.EventOf(line))))]);
        return picture with { Remarks = picture.Remarks.Add("From the traces of the nodes that answer, which have no states.") };

        async Task<List<TraceLine>> Read(string node, CancellationToken token)
        {
            var lines = new List<TraceLine>();
            await foreach (var line in NodeTraces.All(client, node, scenario, token).ConfigureAwait(false))
            {
                lines.Add(line);
            }

            return lines[Math.Max(0, lines.Count - RecentTurns.MaxTurns)..];
        }
    }
}
