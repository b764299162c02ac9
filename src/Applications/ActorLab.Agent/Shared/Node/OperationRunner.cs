using System.Text.Json;
using Akka.Cluster;
using static ActorLab.Agent.AgentRoutes;

namespace ActorLab.Agent;

/// <summary>Runs a description's operations inside the application. Status 503 says that one surely had no effect.</summary>
internal sealed class OperationRunner
{
    /// <summary>The workload that needs no description: <c>member</c> succeeds on a member, <c>whole</c> if it sees all nodes up.</summary>
    public const string Membership = "";

    private static readonly TimeSpan ClaimLimit = TimeSpan.FromSeconds(4);

    private readonly NodeAgent _node;
    private readonly Lazy<ClusterApp> _app;
    private readonly Lazy<HttpClient> _http;
    private bool _triesClaims;

    public OperationRunner(NodeAgent agent)
    {
        _node = agent;
        _app = new(() => Descriptions.Load(agent.Config.Description));
        _http = new(agent.NewHttpClient);
    }

    public ClusterApp Description => _app.Value;

    public async Task<(int, object?)> Run(OperationOrder order)
    {
        if (WhyNotNow() is { } why)
        {
            return Refusal(503, why);
        }

        // No other operation comes before the set-up is done.
        if (_node.Config.HasClaims && order.Workload != AppDemands.Step && !Interlocked.Exchange(ref _triesClaims, true))
        {
            _ = KeepTryingClaims();
        }

        if (order.Workload == Membership)
        {
            return order.F == "whole" && _node.Config.HasCluster
                && Missing(order.Members ?? _node.Config.FirstNodes()) is { Length: > 0 } missing
                ? Refusal(503, $"{_node.Config.Node} sees {string.Join(", ", missing)}.")
                : (200, new { });
        }

        try
        {
            var reply = await Task.Run(() => _app.Value.Run(Here(order.Limit), order)).WaitAsync(order.Limit).ConfigureAwait(false);
            return (200, new { reply = JsonSerializer.SerializeToElement(reply, AgentJson.Options) });
        }
        catch (OperationRefusedException e)
        {
            return Refusal(503, e.Message);
        }
        catch (Exception e)
        {
            return Refusal(504, $"{e.GetType().Name}: {e.Message}");
        }
    }

    public AppNode Here(TimeSpan limit) =>
        new(Twins.PlaceOf(_node.Config.Node), _node.System, _node.Services, _http, limit) { ReceivedBy = _node.ReceivedBy };

    private async Task KeepTryingClaims()
    {
        while (true)
        {
            await Task.Delay(AgentEvent.TickEvery).ConfigureAwait(false);
            foreach (var (judge, condition) in _node.IsReady && WhyNotNow() is null ? Description.Conditions : [])
            {
                var trial = Task.Run(() => condition(Here(ClaimLimit))).WaitAsync(ClaimLimit);
                await ((Task)trial).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (trial.IsCompletedSuccessfully)
                {
                    _node.Watch.Claim(judge, trial.Result);
                }
            }
        }
    }

    /// <returns>Null if the node takes operations.</returns>
    private string? WhyNotNow() => _node switch
    {
        { Config.HasCluster: false } => _node.IsReady ? null : $"{_node.Config.Node} is starting.",
        { Cluster.IsTerminated: true } => $"The actor system of {_node.Config.Node} has ended, but its process has not.",
        { IsReady: false } or { Cluster.SelfMember.Status: MemberStatus.Removed or MemberStatus.Joining } =>
            $"{_node.Config.Node} is not a member of a cluster yet.",
        _ => null,
    };

    private string[] Missing(string[] members)
    {
        var state = _node.Cluster.State;
        return
        [
            .. from name in members
               let member = state.Members.FirstOrDefault(one => _node.NameOf(one.Address) == name)
               where member?.Status != MemberStatus.Up || state.Unreachable.Contains(member)
               select member is null ? $"no {name}" : $"{name} as {(member.Status == MemberStatus.Up ? "unreachable" : member.Status)}",
            .. from member in state.Members
               let name = _node.NameOf(member.Address)
               where _node.Config.Ports.ContainsKey(name) && !members.Contains(name)
               select $"{name} as {member.Status}, although that has ended",
        ];
    }
}
