using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>The page's nodes as the lab's <see cref="Runner"/> knows nodes.</summary>
/// <param name="cluster">Applies the faults.</param>
/// <param name="processOf">Gives the newest process of a node; null for a further actor system of another node.</param>
internal sealed class TabNodes(LiveCluster cluster, Func<string, ProgramProcess?> processOf) : IRunNodes
{
    /// <summary>What a node gets beyond an operation's limit, so that its own answer comes first.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(500);

    /// <summary>Takes each operation that is sent, and returns what is told of its answer. Null while nobody watches.</summary>
    public Func<string, OperationOrder, Action<NodeAnswer>?>? Watch { get; set; }

    public Func<Seq<RunFinding>> Findings { get; set; } = () => [];

    public Set<NodeId> Ids => [.. cluster.Nodes.Where(node => node.Host is null).Select(node => new NodeId(node.Name))];

    /// <summary>Whether a load balancer would send requests to a node.</summary>
    public bool Serves(NodeId node) => cluster[node.Name].IsUp && processOf(node.Name)!.Agent.IsReady;

    public Task Begin(CancellationToken stopped) => Task.CompletedTask;

    public async Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        var order = (OperationOrder)request.Body!;
        var process = processOf(node.Name)!;
        var told = Watch?.Invoke(node.Name, order);
        if (process.HasEnded)
        {
            told?.Invoke(Refusal(node, NodeAnswer.SurelyNotDone, $"{node} is not running."));
            throw new NodeSilent($"{node} is not running.") { NeverAsked = true };
        }

        // The answer goes on in the lab's own process, which no fault pauses or kills.
        var loop = cluster.Loop;
        var answer = new TaskCompletionSource<NodeAnswer>();
        var whole = order with { Members = [.. Ids.Select(id => id.Name)] };
        loop.After(order.Limit + Slack, loop.Driver, () => End(Refusal(node, 504, $"{node} did not answer.")));
        loop.Post(cluster[node.Name].Process, new Action(() => process.Agent.Operations.Run(whole).ContinueWith(
            ended => loop.Post(loop.Driver, new Action(() => End(AnswerOf(node, ended.Result)))), TaskScheduler.Default)));
        return await answer.Task.WaitAsync(stopped).ConfigureAwait(false);

        void End(NodeAnswer result)
        {
            if (!answer.Task.IsCompleted)
            {
                told?.Invoke(result);
                answer.SetResult(result);
            }
        }
    }

    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) =>
        Task.FromResult(cluster[node.Name].Life == NodeState.Running ? processOf(node.Name)!.Agent.IsReady : (bool?)null);

    public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped) =>
        Task.FromResult(new NodeFacts(Ids.Where(node => cluster[node.Name].Life == NodeState.Running).ToSet(), Leader: null, Hits: []));

    public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Findings());

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        FaultAction[] actions = action is FaultAction.RestartAll
            ? [.. Ids.Where(node => cluster[node.Name].Process.IsDead).Select(node => new FaultAction.Restart(node))]
            : [action];
        return cluster.Inject(new FaultRequest(actions), stopped);
    }

    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        cluster.EndAllFaults();
        return Task.FromResult<IReadOnlyList<string>>([]);
    }

    private static NodeAnswer Refusal(NodeId node, int status, string sentence) =>
        new(node.Name, status, new JsonObject { ["error"] = sentence });

    private static NodeAnswer AnswerOf(NodeId node, (int Status, object? Body) answer) =>
        new(node.Name, answer.Status, JsonNode.Parse(AgentJson.Write(answer.Body)));
}
