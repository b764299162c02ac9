using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Algorithms.Web;

/// <summary>A request that waits for a server.</summary>
public sealed record Forwarded(WebMessage.Request Request, NodeId Server, int Retries);

/// <param name="Last">The server whose turn it was last.</param>
/// <param name="Silent">Servers that get health checks instead of requests.</param>
/// <param name="Open">By operation.</param>
public sealed record BalancerState(NodeId Last, Set<NodeId> Silent, Map<long, Forwarded> Open) : IInMemory;

/// <summary>
/// Spreads requests over the servers in turn. Every node has a balancer, so that any node may die. A retry goes to the balancer's own
/// node, the only one that it knows to be up and reachable: that is why one retry is enough, however many others fail.
/// </summary>
/// <param name="nodes">Each has a server.</param>
/// <param name="timeout">How long another node may take.</param>
public class Balancer(Set<NodeId> nodes, TimeSpan timeout) : IRole<BalancerState, WebMessage>, IServes<BalancerState, Factor, WebMessage>
{
    public const string RoleName = "balancer";

    private const string Deadline = "deadline-";

    private readonly Timer _health = Timer.Fixed("health", timeout);

    public static Address At(NodeId node) => new(node, RoleName);

    public BalancerState Boot(Turn<WebMessage> turn) => new(turn.Self.Node, [], default);

    public BalancerState Serve(BalancerState state, Invoke invoke, Factor command, Turn<WebMessage> turn)
    {
        var request = new WebMessage.Request(invoke.Operation, command.Id ?? $"{turn.Self.Node}-{invoke.Operation}", command.Number);
        if (command.IsRetry)
        {
            turn.NoteRequest(request.Id, "takes over from a balancer that did not answer");
            return Forward(state, new Forwarded(request, turn.Self.Node, 1), turn);
        }

        var server = NextOf(state);
        return Forward(state with { Last = server }, new Forwarded(request, server, 0), turn);
    }

    public BalancerState Receive(BalancerState state, Address sender, WebMessage message, Turn<WebMessage> turn)
    {
        if (state.Silent.Contains(sender.Node))
        {
            turn.Note($"{sender.Node} answers again");
            state = state with { Silent = state.Silent.Remove(sender.Node) };
        }

        if (message is not WebMessage.Response response || Match(state, response) is not ({ } request, _, var retries))
        {
            return state; // a health check, or the slower answer to a request that was retried
        }

        turn.NoteRequest(request.Id, $"answers with the response of {sender.Node}");
        turn.Cancel(DeadlineOf(request));
        turn.Answer(request.Operation, new WebReply(request.Id, request.Number, response.Factors, sender.Node, retries));
        return state with { Open = state.Open.Remove(request.Operation) };
    }

    public virtual BalancerState Expire(BalancerState state, Timer timer, Turn<WebMessage> turn)
    {
        if (timer.Name != _health.Name && state.Open.Find(long.Parse(timer.Name[Deadline.Length..], CultureInfo.InvariantCulture)) is { } late)
        {
            turn.NoteRequest(late.Request.Id, $"{late.Server} did not answer in time");
            state = state with { Silent = state.Silent.Add(late.Server) };
            state = Forward(state, new Forwarded(late.Request, RetryAt(state, turn.Self.Node), late.Retries + 1), turn);
        }
        else
        {
            turn.Tell(state.Silent.Select(WebServer.At), new WebMessage.HealthCheck());
        }

        if (!state.Silent.IsEmpty)
        {
            turn.Start(_health);
        }

        return state;
    }

    /// <summary>There always is one, because the balancer's own node is never silent.</summary>
    protected NodeId NextOf(BalancerState state) => nodes.Skip(nodes.CountBefore(state.Last) + 1).Concat(nodes).First(node => !state.Silent.Contains(node));

    protected virtual NodeId RetryAt(BalancerState state, NodeId self) => self;

    protected virtual Forwarded? Match(BalancerState state, WebMessage.Response response) =>
        state.Open.Find(response.Operation) is { } open && (open.Request.Id, open.Request.Number) == (response.Id, response.Number) ? open : null;

    private Timer DeadlineOf(WebMessage.Request request) => Timer.Fixed($"{Deadline}{request.Operation}", timeout);

    private BalancerState Forward(BalancerState state, Forwarded open, Turn<WebMessage> turn)
    {
        turn.NoteRequest(open.Request.Id, $"{(open.Retries == 0 ? "forwards to" : "retries on")} {open.Server}");
        turn.Tell(WebServer.At(open.Server), open.Request);
        if (open.Server != turn.Self.Node)
        {
            turn.Start(DeadlineOf(open.Request));
        }

        return state with { Open = state.Open.Set(open.Request.Operation, open) };
    }
}
