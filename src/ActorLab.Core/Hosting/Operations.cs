using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>A user's operation that is about to be delivered to a role.</summary>
/// <param name="Role">The name of the role that handles it.</param>
/// <param name="Number">The number under which the role reports its completion.</param>
/// <param name="Command">The command that <see cref="OperationKind.Build"/> returned.</param>
/// <param name="Limit">How long the caller will wait for an answer.</param>
public sealed record OperationRequest(string Role, long Number, object Command, TimeSpan Limit);

/// <summary>The answer to an operation.</summary>
/// <param name="Status">
/// An HTTP status code: 200 success, 400 bad input, 404 not found, 409 conflict, 413 too large, 503 definitely not done, 504 outcome
/// unknown.
/// </param>
/// <param name="Body">A JSON object. Unless the status is 200, its <c>error</c> field explains why.</param>
public sealed record OperationAnswer(int Status, JsonObject Body)
{
    public static OperationAnswer Ok(JsonObject body) => new(200, body);

    public static OperationAnswer Error(int status, string sentence) => new(status, new JsonObject { ["error"] = sentence });
}
