namespace ActorLab.Core;

/// <summary>A value that an operation takes.</summary>
/// <param name="Name">Lower case; the name of the switch on the console.</param>
/// <param name="Summary">One phrase.</param>
/// <param name="MaxBytes">The limit of its UTF-8 form.</param>
/// <param name="Optional">Whether it may be left out.</param>
/// <param name="Flag">Whether its only value is <c>true</c>: on the console a switch without a value.</param>
/// <param name="Example">What examples of the command have in its place; null for the name.</param>
public sealed record OperationParameter(
    string Name, string Summary, int MaxBytes, bool Optional = false, bool Flag = false, string? Example = null)
{
    /// <summary>Of a whole number: the least and the most that it may be; null for a text.</summary>
    public (long Least, long Most)? Range { get; init; }
}

/// <summary>An operation that users of a scenario may ask for: declared once, for console, HTTP and workloads.</summary>
/// <param name="Name">Lower case; the name of the command.</param>
/// <param name="Summary">One phrase.</param>
/// <param name="Parameters">In the order of the command line.</param>
/// <param name="Role">The role that takes it, such as <c>client</c>.</param>
/// <param name="Build">The command for these arguments; throws <see cref="FormatException"/> with a sentence.</param>
public sealed record OperationKind(
    string Name,
    string Summary,
    Seq<OperationParameter> Parameters,
    string Role,
    Func<Map<string, string>, object> Build)
{
    /// <summary>How long to wait for an answer where the user does not say; null for the usual time.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>Whether it is about the node that takes it. The console then wants that node as the first argument.</summary>
    public bool NamesNode { get; init; }

    /// <summary>
    /// What a user may do who got no answer in time from a node: a sentence from the node's name; null where there is nothing to say.
    /// </summary>
    public Func<string, string>? WhenLate { get; init; }

    /// <summary>
    /// Of an operation that all running nodes are asked for at once: what is said when they took it, from its arguments. Null for one
    /// that one node is asked for.
    /// </summary>
    public Func<Map<string, string>, string>? AskedOfAll { get; init; }

    /// <summary>
    /// Whether any node may take it, even twice. The lab then asks the nodes in turn, retries once on another if one is silent, and
    /// serves it over HTTP on the console's port. See <see cref="Balanced"/>.
    /// </summary>
    public bool IsBalanced { get; init; }

    /// <summary>Narrows <see cref="AskedOfAll"/> to the nodes that its arguments name; throws <see cref="FormatException"/> with a sentence.</summary>
    public Func<Map<string, string>, Set<NodeId>>? Targets { get; init; }

    /// <summary>Whether the console draws the diagram of all that nodes did for it.</summary>
    public bool IsDrawn { get; init; }
}
