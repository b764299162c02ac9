using System.Text.Json.Nodes;

namespace ActorLab.Core;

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
