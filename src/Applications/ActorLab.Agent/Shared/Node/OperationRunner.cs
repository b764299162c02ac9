using System.Runtime.CompilerServices;
using System.Text.Json;
using Akka.Cluster;
using static ActorLab.Agent.AgentRoutes;

namespace ActorLab.Agent;

/// <summary>Runs a description's operations inside the application. Status 503 says that one surely had no effect.</summary>
public sealed class OperationRunner(NodeAgent node)
{
    /// <summary>The workload that needs no description: <c>member</c> succeeds on a member, <c>whole</c> if it sees all nodes up.</summary>
    public const string Membership = "";

    /// <summary>The operation of <see cref="Membership"/> whose reply is a <see cref="NodeActivity"/>.</summary>
    public const string Activity = "activity";

    private static readonly TimeSpan ClaimLimit = TimeSpan.FromSeconds(4);

    private readonly Lazy<ClusterApp> _app = new(node.LoadDescription);
    private readonly Lazy<HttpClient> _http = new(node.NewHttpClient);
    private readonly ProgramTimers _timers = new(node);
    private bool _triesClaims;

    public ClusterApp Description => _app.Value;

    public async Task<(int, object?)> Run(OperationOrder order)
    {
        if (WhyNotNow() is { } why)
        {
            return Refusal(503, why);
        }

        // No other operation comes before the set-up is done.
        if (node.Config.HasClaims && order.Workload != AppDemands.Step && !Interlocked.Exchange(ref _triesClaims, true))
        {
            _ = KeepTryingClaims();
        }

        if (order is { Workload: Membership, F: Activity })
        {
            return (200, new { reply = new NodeActivity(node.Journal.Writes, _timers.Summarize(TimeSpan.FromMilliseconds(order.Value))) });
        }

        if (order.Workload == Membership)
        {
            return order.F == "whole" && node.HasCluster
                && Missing(order.Members ?? node.Config.FirstNodes()) is { Length: > 0 } missing
                ? Refusal(503, $"{node.Config.Node} sees {string.Join(", ", missing)}.")
                : (200, new { });
        }

        try
        {
            var reply = await Task.Run(() => Begin(order)).WaitAsync(order.Limit).ConfigureAwait(false);
            return (200, new { reply = JsonSerializer.SerializeToElement(reply, AgentJson.Options) });
        }
        catch (OperationRefusedException e)
        {
            return Refusal(503, e.Message);
        }
        catch (Exception e)
        {
            return (504, new { error = $"{e.GetType().Name}: {e.Message}", isTimeout = IsTimeout(e) });
        }

        // HttpClient and database drivers wrap their timeouts.
        static bool IsTimeout(Exception? e) =>
            e is not null && (e is TimeoutException or Akka.Actor.AskTimeoutException || IsTimeout(e.InnerException));
    }

    public AppNode Here(TimeSpan limit) =>
        new(Twins.PlaceOf(node.Config.Node), node.System ?? node.LocalSystem, node.Services, _http, limit) { ReceivedBy = node.ReceivedBy };

    private Task<object?> Begin(OperationOrder order)
    {
        return order.Request is { } request ? ByHand(request) : _app.Value.Run(Here(order.Limit), order);

        async Task<object?> ByHand(HandRequest written) =>
            await HandRequests.Send(Here(order.Limit), order.F, written).ConfigureAwait(false);
    }

    private async Task KeepTryingClaims()
    {
        while (true)
        {
            await Task.Delay(AgentEvent.TickEvery).ConfigureAwait(false);
            foreach (var (judge, condition) in node.IsReady && WhyNotNow() is null ? Description.Conditions : [])
            {
                var trial = Task.Run(() => condition(Here(ClaimLimit))).WaitAsync(ClaimLimit);
                await ((Task)trial).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (trial.IsCompletedSuccessfully)
                {
                    node.Watch.Claim(judge, trial.Result);
                }
            }
        }
    }

    /// <returns>Null if the node takes operations.</returns>
    private string? WhyNotNow() => node.HasCluster ? WhyNotAsMember() : node.IsReady ? null : $"{node.Config.Node} is starting.";

    /// <summary>It cannot be compiled in a program that has Akka without Akka.Cluster.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private string? WhyNotAsMember() => node switch
    {
        { Cluster.IsTerminated: true } => $"The actor system of {node.Config.Node} has ended, but its process has not.",
        { IsReady: false } or { Cluster.SelfMember.Status: MemberStatus.Removed or MemberStatus.Joining } =>
            $"{node.Config.Node} is not a member of a cluster yet.",
        _ => null,
    };

    private string[] Missing(string[] members)
    {
        var state = node.Cluster.State;
        return
        [
            .. from name in members
               let member = state.Members.FirstOrDefault(one => node.NameOf(one.Address) == name)
               where member?.Status != MemberStatus.Up || state.Unreachable.Contains(member)
               select member is null ? $"no {name}" : $"{name} as {(member.Status == MemberStatus.Up ? "unreachable" : member.Status)}",
            .. from member in state.Members
               let name = node.NameOf(member.Address)
               where node.Config.Ports.ContainsKey(name) && !members.Contains(name)
               select $"{name} as {member.Status}, although that has ended",
        ];
    }
}
