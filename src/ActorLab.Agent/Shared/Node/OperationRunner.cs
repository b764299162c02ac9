using System.Text.Json;
using Akka.Cluster;
using static ActorLab.Agent.AgentRoutes;

namespace ActorLab.Agent;

/// <summary>Runs a description's operations inside the application. Status 503 says that one surely had no effect.</summary>
internal sealed class OperationRunner(NodeAgent node)
{
    /// <summary>The workload that needs no description: <c>member</c> succeeds on a member, <c>whole</c> if it sees all nodes up.</summary>
    public const string Membership = "";

    private readonly Lazy<ClusterApp> _app = new(() => Descriptions.Load(node.Config.Description));
    private readonly Lazy<HttpClient> _http = new(node.NewHttpClient);

    public async Task<(int, object?)> Run(OperationOrder order)
    {
        if (WhyNotNow() is { } why)
        {
            return Refusal(503, why);
        }

        if (order.Workload == Membership)
        {
            return order.F == "whole" && node.Config.HasCluster && Missing() is { Length: > 0 } missing
                ? Refusal(503, $"{node.Config.Node} sees {string.Join(", ", missing)}.")
                : (200, new { });
        }

        try
        {
            var here = new AppNode(node.Config.Node, node.System, node.Services, _http, order.Limit) { ReceivedBy = node.ReceivedBy };
            var reply = await Task.Run(() => _app.Value.Run(here, order)).WaitAsync(order.Limit).ConfigureAwait(false);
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

    /// <returns>Null if the node takes operations.</returns>
    private string? WhyNotNow() => node switch
    {
        { Config.HasCluster: false } => node.IsReady ? null : $"{node.Config.Node} is starting.",
        { Cluster.IsTerminated: true } => $"The actor system of {node.Config.Node} has ended, but its process has not.",
        { IsReady: false } or { Cluster.SelfMember.Status: MemberStatus.Removed or MemberStatus.Joining } =>
            $"{node.Config.Node} is not a member of a cluster yet.",
        _ => null,
    };

    private string[] Missing()
    {
        var state = node.Cluster.State;
        return
        [
            .. from name in node.Config.Ports.Keys
               let member = state.Members.FirstOrDefault(one => node.NameOf(one.Address) == name)
               where member?.Status != MemberStatus.Up || state.Unreachable.Contains(member)
               select member is null ? $"no {name}" : $"{name} as {(member.Status == MemberStatus.Up ? "unreachable" : member.Status)}",
        ];
    }
}
