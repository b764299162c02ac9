namespace ActorLab.Core;

/// <summary>A parameter of an operation that users can request.</summary>
/// <param name="Name">The name of the console option, in lower case.</param>
/// <param name="Summary">One phrase.</param>
/// <param name="MaxBytes">The maximum length of the value, in UTF-8 bytes.</param>
/// <param name="Optional">Whether it may be left out.</param>
/// <param name="Flag">Whether it is a flag: a console option that takes no value and is passed as <c>true</c>.</param>
/// <param name="Example">The value shown in examples of the command; null to show the name.</param>
public sealed record OperationParameter(
    string Name, string Summary, int MaxBytes, bool Optional = false, bool Flag = false, string? Example = null)
{
    /// <summary>The smallest and largest allowed values of an integer parameter; null for a text parameter.</summary>
    public (long Least, long Most)? Range { get; init; }

    /// <summary>Whether an optional parameter is given by its place, even if it is not the first.</summary>
    public bool IsPositional { get; init; }

    /// <summary>The only values that the console accepts; empty for any.</summary>
    public Seq<string> Choices { get; init; }

    public bool RefusesEmpty { get; init; }
}

/// <summary>An operation that users of a scenario can request. One declaration serves the console, HTTP and workloads.</summary>
/// <param name="Name">Lower case; the name of the command.</param>
/// <param name="Summary">One phrase.</param>
/// <param name="Parameters">Its parameters, in command-line order.</param>
/// <param name="Role">The name of the role that handles it, such as <c>client</c>.</param>
/// <param name="Build">
/// Builds the command from the arguments. For invalid ones, throw a <see cref="FormatException"/> with a message for the user.
/// </param>
public sealed record OperationKind(
    string Name,
    string Summary,
    Seq<OperationParameter> Parameters,
    string Role,
    Func<Map<string, string>, object> Build)
{
    /// <summary>How long to wait for an answer unless the user gives a timeout; null for the lab's default.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>
    /// Whether the operation is about the node that handles it. If so, the console takes that node as the first argument.
    /// </summary>
    public bool NamesNode { get; init; }

    /// <summary>Given a node's name, returns a sentence of advice for a user whose request to it timed out; null for no advice.</summary>
    public Func<string, string>? WhenLate { get; init; }

    /// <summary>
    /// For an operation that can wait for another user's. Given its arguments and the reports that <see cref="ClusterForm.Status"/> gets,
    /// returns a clause such as <c>b waits for a</c>, or null if it does not wait. The prompt then takes the next command meanwhile.
    /// </summary>
    public Func<Map<string, string>, Seq<RoleReport>, string?>? WaitsFor { get; init; }

    /// <summary>
    /// Set this to send the operation to all running nodes at once. Given the arguments, it returns the text to show when they have
    /// accepted it. Null for an operation that goes to one node.
    /// </summary>
    public Func<Map<string, string>, string>? AskedOfAll { get; init; }

    /// <summary>
    /// Whether any node may handle the operation, even twice. If so, the lab picks nodes round-robin, retries once on another node if one
    /// does not answer, and serves it over HTTP on the console's port. See <see cref="Balanced"/>.
    /// </summary>
    public bool IsBalanced { get; init; }

    /// <summary>
    /// Narrows <see cref="AskedOfAll"/> to the nodes that the arguments name. For invalid arguments, throw a <see cref="FormatException"/>
    /// with a message for the user.
    /// </summary>
    public Func<Map<string, string>, Set<NodeId>>? Targets { get; init; }

    /// <summary>Whether the console draws a diagram of everything that the nodes did for the operation.</summary>
    public bool IsDrawn { get; init; }

    /// <summary>Given the role's state, returns the text that a simulated console prints instead of the reply.</summary>
    public Func<object, string>? ValueIn { get; init; }

    /// <summary>Whether the arguments ask only for <see cref="ValueIn"/>, so that the role is sent nothing.</summary>
    public Func<Map<string, string>, bool>? OnlyReads { get; init; }
}
