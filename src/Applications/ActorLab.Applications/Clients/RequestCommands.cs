using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The nodes to which a person sends requests: those of the simulated machine, or those of a tab.</summary>
public interface IRequestHost
{
    /// <summary>How many steady loads there are.</summary>
    int Loads { get; }

    /// <summary>The named node, or else the first that serves.</summary>
    /// <exception cref="CommandFailed">It is not running.</exception>
    string Asked(string? node);

    Task<NodeAnswer> Send(string name, string verb, HandRequest request);

    /// <summary>Repeats a request on all nodes that run the same program as this one.</summary>
    void Repeat(string like, string verb, HandRequest request, int rate);

    void EndLoads();
}

/// <summary><c>request</c>: sends what a person has written to a route or an actor.</summary>
/// <param name="host">Brings the run to the moment at which a command is typed.</param>
public sealed class RequestCommands(Func<IRequestHost> host)
{
    public const string Name = "request";
    public const int MaxRate = 200;

    private const int MaxLoads = 10, MaxBodyBytes = 64 * 1024;

    /// <summary>The program's own time-outs should come first.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private static readonly Parameter Body = Parameter.Text("body", "JSON, in which {n} is the request's number", MaxBodyBytes)
        .Optional().OrEmpty();

    public Palette ToRoutes => new(Name, "Send a request of your own to a route.", [Http, Stop]);

    public Palette ToRoutesAndActors => new(Name, "Send a request of your own to a route or an actor.",
    [
        Http,
        Sending("request ask Orders GetOrder '{\"id\": 1}'", "Sends a message to an actor, and waits for its answer.", OfMessage()),
        Sending("request tell /user/greeter Greet", "Sends a message to an actor, and waits for nothing.", OfMessage()),
        Stop,
    ]);

    private Command Http => Sending(
        "request http GET /health", "Sends a request to a route of a node's web server.",
        Parameter.Choice("kind", "the method", "GET", "POST", "PUT", "PATCH", "DELETE"),
        Parameter.Text("target", "a path with its query"));

    private Command Stop => FaultSyntax.Of("request stop", "Ends the steady loads that --rate has begun.").Doing(c =>
    {
        var loads = host().Loads;
        host().EndLoads();
        c.Line($"{Counted.Of(loads, "load")} ended");
    });

    /// <summary>What one of these commands asks for.</summary>
    public static HandRequest RequestIn(CommandContext c) => new(c.Text("target"), c.Text("kind"), c.TextOrNull("body") ?? "");

    /// <summary>What a node is sent for a request with this number.</summary>
    public static OperationOrder OrderOf(string verb, HandRequest written, long number)
    {
        var request = written with
        {
            Target = written.Target.Replace(HandRequest.Number, $"{number}", StringComparison.Ordinal),
            Body = written.Body.Replace(HandRequest.Number, $"{number}", StringComparison.Ordinal),
        };
        return new OperationOrder(HandRequest.Workload, verb, request.Target, 0, Limit) { Request = request };
    }

    private static Parameter[] OfMessage() =>
    [
        Parameter.Text("target", "its key in Akka.Hosting's registry, or its path", 500),
        Parameter.Text("kind", "the name of one of the program's public classes", 300),
    ];

    private Command Sending(string example, string description, params Parameter[] own) => FaultSyntax.Of(
        example, description,
        [
            .. own, Body, Parameter.Node("node", "where to send it; the first node that serves if omitted").AsSwitch(),
            Parameter.Integer("rate", "repeat it so many times a second, on all nodes of that program").Between(1, MaxRate).AsSwitch(),
        ]) with
    { Handler = (c, _) => Send(c, verb: example.Split(' ')[1]) };

    private async Task Send(CommandContext c, string verb)
    {
        var nodes = host();
        var node = nodes.Asked(c.NodeOrNull("node"));
        if (c.IntegerOrNull("rate") is { } rate)
        {
            if (nodes.Loads == MaxLoads)
            {
                throw new CommandFailed($"A run has at most {MaxLoads} steady loads: request stop ends them.");
            }

            nodes.Repeat(node, verb, RequestIn(c), (int)rate);
            c.Line($"{Counted.Of(rate, "request")} a second; request stop ends that");
            return;
        }

        var answer = await nodes.Send(node, verb, RequestIn(c)).ConfigureAwait(false);
        if (answer.Outcome != Outcome.Ok)
        {
            throw new CommandFailed(answer.IsTimeout ? $"No answer came within {Durations.Format(Limit)}." : answer.Sentence);
        }

        c.Line(Cell.Strong(node), $" answers: {answer.Body?["reply"]}");
    }
}
