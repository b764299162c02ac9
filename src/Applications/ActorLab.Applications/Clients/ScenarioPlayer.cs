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

    /// <summary>The nodes that a step has started, and that have not taken an operation since.</summary>
    private readonly HashSet<NodeId> _starting = [];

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
                var sentence = $"Step {place + 1} {what}. {why}";
                Finding = _starting.Contains(new NodeId(step.Nodes[0]))
                    ? Finding with { Sentence = $"{sentence} The step never ran, so give the node more time after its start." }
                    : Finding with { Verdict = VerdictKind.Violated, Sentence = sentence, At = TraceRing.Now };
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

        if (step.Kind == StepVerb.Start)
        {
            _starting.Add(named[0]);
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
        if (_starting.Contains(node))
        {
            var membership = await Ask(OperationRunner.Membership, "member").ConfigureAwait(false);
            if (membership.Status != NodeAnswer.Done)
            {
                return membership.Sentence;
            }

            _starting.Remove(node);
        }

        var answer = await Ask(AppDemands.Step, "").ConfigureAwait(false);
        return answer.Status != NodeAnswer.Done ? answer.Sentence : (bool?)answer.Body?["reply"] == false ? "It was false." : null;

        Task<NodeAnswer> Ask(string workload, string operation) =>
            nodes.TryAsk(node, new NodeRequest("operations", new OperationOrder(workload, operation, "", code, limit), limit), stopped);
    }
}
