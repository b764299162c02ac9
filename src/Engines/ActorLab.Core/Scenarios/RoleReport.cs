using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>What the lab knows about one node, for an algorithm's <c>status</c> command.</summary>
/// <param name="Node">The node's name.</param>
/// <param name="Life">The status of its process, for display.</param>
/// <param name="IsRunning">Whether its process is running.</param>
/// <param name="Facts">The inspector's facts about the role, or about the first of several; null if the node did not answer.</param>
/// <param name="Halt">Why a role has halted although its process is running; null if none has. The lab prints it below the status.</param>
public sealed record RoleReport(string Node, Cell Life, bool IsRunning, JsonObject? Facts, string? Halt)
{
    /// <summary>
    /// The facts of all the requested roles, by role name. Roles that did not answer or are not on this node are missing.
    /// </summary>
    public Map<string, JsonObject> Roles { get; init; }
}
