namespace ActorLab.Agent;

/// <summary>A request that a person has written: one for a route, or a message for an actor.</summary>
/// <param name="Target">The path of a route with its query, an actor's key in Akka.Hosting's registry, or an actor's path.</param>
/// <param name="Kind">The HTTP method, or the name of one of the program's own public classes.</param>
/// <param name="Body">JSON; empty for none.</param>
public sealed record HandRequest(string Target, string Kind, string Body)
{
    /// <summary>The <see cref="OperationOrder.Workload"/> of such a request. Its <see cref="OperationOrder.F"/> is a verb below.</summary>
    public const string Workload = " hand";

    public const string Http = "http", Ask = "ask", Tell = "tell";

    /// <summary>In the target and the body, it stands for the number of the request.</summary>
    public const string Number = "{n}";

    /// <summary>The program's own projects. No other class can be named.</summary>
    public string[] Assemblies { get; init; } = [];
}

/// <summary>A route or a message that a node takes, with a sample that a person can edit.</summary>
public sealed record RequestForm(string Name, string Node, bool IsRoute, string Target, string Kind, string Body);
