using ActorLab.Core;

namespace ActorLab.Algorithms.Web;

/// <summary>A user asks for the prime factors of a number.</summary>
/// <param name="Number">From 2 to <see cref="WebServer.MaxNumber"/>.</param>
/// <param name="Id">Names the request in the logs; null to let the balancer choose.</param>
/// <param name="IsRetry">Another balancer was asked first, and did not answer.</param>
public sealed record Factor(int Number, string? Id = null, bool IsRetry = false);

public sealed record WebReply(string Id, int Number, Seq<int> Factors, NodeId Server, int Retries)
{
    public override string ToString() =>
        $"{Number} = {string.Join(" × ", Factors)} (request {Id}, served by {Server}{(Retries == 0 ? "" : $" after {Counted.Of(Retries, "retry", "retries")}")})";
}

public abstract record WebMessage
{
    public sealed record Request(long Operation, string Id, int Number) : WebMessage;

    /// <summary>Repeats the request: a balancer that has restarted may use the operation's number for another one.</summary>
    public sealed record Response(long Operation, string Id, int Number, Seq<int> Factors) : WebMessage;

    public sealed record HealthCheck : WebMessage;

    public sealed record Healthy : WebMessage;
}

/// <summary>Empty, which is the point: any server can take any request, any number of times.</summary>
public sealed record ServerState : IInMemory;

/// <summary>A stateless service.</summary>
public sealed class WebServer : IRole<ServerState, WebMessage>
{
    public const int MaxNumber = 1_000_000_000;

    public const string RoleName = "server";

    public static Address At(NodeId node) => new(node, RoleName);

    public ServerState Boot(Turn<WebMessage> turn) => new();

    public ServerState Receive(ServerState state, Address sender, WebMessage message, Turn<WebMessage> turn)
    {
        if (message is WebMessage.Request(var operation, var id, var number))
        {
            turn.NoteRequest(id, $"factors {number}");
            turn.Tell(sender, new WebMessage.Response(operation, id, number, [.. FactorsOf(number)]));
        }
        else if (message is WebMessage.HealthCheck)
        {
            turn.Tell(sender, new WebMessage.Healthy());
        }

        return state;
    }

    private static IEnumerable<int> FactorsOf(int number)
    {
        for (var factor = 2; factor <= number / factor; factor++)
        {
            for (; number % factor == 0; number /= factor)
            {
                yield return factor;
            }
        }

        if (number > 1)
        {
            yield return number;
        }
    }
}
