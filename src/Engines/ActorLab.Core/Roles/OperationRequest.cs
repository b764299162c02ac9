namespace ActorLab.Core;

/// <summary>A user's operation that is about to be delivered to a role.</summary>
/// <param name="Role">The name of the role that handles it.</param>
/// <param name="Number">The number under which the role reports its completion.</param>
/// <param name="Command">The command that <see cref="OperationKind.Build"/> returned.</param>
/// <param name="Limit">How long the caller will wait for an answer.</param>
public sealed record OperationRequest(string Role, long Number, object Command, TimeSpan Limit);
