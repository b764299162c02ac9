using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Runs the code of a description that is not drawn: its set-up, and the steps of its scenario.</summary>
public sealed class ScenarioPlayer(IRunNodes nodes, AppDemands demands)
{
    public const string Name = "Scenario";

    private static readonly TimeSpan StepLimit = TimeSpan.FromSeconds(4), SetUpLimit = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(2), Between = TimeSpan.FromMilliseconds(250);

    public RunFinding Finding { get; private set; } =
        new(Name, Basis.Clients, VerdictKind.Undecided, "The run ended before its last step.");

    /// <summary>The longest that a scenario can take.</summary>
    public static TimeSpan TimeOf(AppDemands demands) => demands.Scenario.Aggregate(
        Slack, (sum, step) => sum + step.Time + (step.Kind is StepVerb.Ask or StepVerb.Expect ? StepLimit : Between));

    /// <exception cref="CommandFailed">It throws, or takes too long.</exception>
    public async Task SetUp(NodeId node, CancellationToken stopped)
    {
        foreach (var code in demands.SetUps)
        {
            if (await Try(node, code, SetUpLimit, stopped).ConfigureAwait(false) is { } why)
            {
                throw new CommandFailed($"The description's SetUp failed on {node}. {why}");
            }
        }
    }

    public async Task Play(IFaultTarget target, CancellationToken stopped)
    {
        foreach (var (place, step) in demands.Scenario.Index())
        {
            if (await Take(step, target, stopped).ConfigureAwait(false) is { } why)
            {
                var what = step.Kind == StepVerb.Ask ? $"asks {step.Nodes[0]}" : $"expects \"{step.Claim}\" on {step.Nodes[0]}";
                Finding = Finding with { Verdict = VerdictKind.Violated, Sentence = $"Step {place + 1} {what}. {why}", At = TraceRing.Now };
                return;
            }
        }

        Finding = Finding with { Verdict = VerdictKind.Holds, Sentence = $"{Counted.Of(demands.Scenario.Length, "step")} passed." };
    }

    /// <returns>What went wrong; null for nothing.</returns>
    private async Task<string?> Take(ScenarioStep step, IFaultTarget target, CancellationToken stopped)
    {
        var named = step.Nodes.Select(name => new NodeId(name)).ToSet();
        if (step.Kind is StepVerb.Ask or StepVerb.Expect)
        {
            var watch = Stopwatch.StartNew();
            var why = await Try(named[0], step.Code, StepLimit, stopped).ConfigureAwait(false);
            while (why is not null && watch.Elapsed < step.Time)
            {
                await Task.Delay(Between, stopped).ConfigureAwait(false);
                why = await Try(named[0], step.Code, StepLimit, stopped).ConfigureAwait(false);
            }

            return why;
        }

        await (step.Kind switch
        {
            StepVerb.Cut => target.Strike(new FaultAction.Cut(Partition.Split(nodes.Ids, [named, nodes.Ids.Except(named)])), stopped),
            StepVerb.Heal => target.Strike(new FaultAction.Heal(), stopped),
            StepVerb.Kill => target.Strike(new FaultAction.Crash(named[0]), stopped),
            StepVerb.Start => target.Strike(new FaultAction.Restart(named[0]), stopped),
            _ => Task.Delay(step.Time, stopped),
        }).ConfigureAwait(false);
        return null;
    }

    private async Task<string?> Try(NodeId node, int code, TimeSpan limit, CancellationToken stopped)
    {
        var request = new NodeRequest("operations", new OperationOrder(AppDemands.Step, "", "", code, limit), limit);
        var answer = await nodes.TryAsk(node, request, stopped).ConfigureAwait(false);
        return answer.Status != NodeAnswer.Done ? answer.Sentence : (bool?)answer.Body?["reply"] == false ? "It was false." : null;
    }
}
