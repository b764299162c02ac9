using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What the console says of a node's answer, whether the node is real or simulated.</summary>
public static class AnswerText
{
    public const string NoNodeDown = "no node is down";

    /// <summary>Prints the answer to an operation, or throws the sentence with which the node refused it.</summary>
    public static void Show(OutputWriter c, ClusterForm form, OperationKind kind, string node, int status, JsonNode? body, string? sentence)
    {
        switch (status)
        {
            case 200:
                var answer = body as JsonObject ?? [];
                if (form.Show is { } show)
                {
                    show(c, answer);
                }
                else
                {
                    c.Line((string?)answer["reply"] ?? "done");
                }

                break;
            case 400:
                throw new BadInput(sentence ?? "The node did not understand the operation.");
            case 413:
                throw new BadInput(sentence
                    ?? $"As JSON, the operation has more than the {LabSecurity.MaxBodyBytes} bytes that a node takes: "
                    + "write a shorter value.");
            case 409 when body is not null && body["actual"] is JsonValue actual:
                throw new CommandFailed($"{sentence} It is: {SafeText.Shorten(actual.GetValue<string>(), 1000)}");
            case 504 when kind.WhenLate?.Invoke(node) is { } advice:
                throw new CommandFailed($"{sentence} {advice}");
            default:
                throw new CommandFailed(sentence ?? $"{node} answered {status}.");
        }
    }

    /// <summary>Follows the node's name. A simulated node has no process.</summary>
    public static string Killed(string node, int? process) =>
        $" was killed{(process is null ? "" : $" (process {process})")}; node start {node} starts it again";

    public static string AlreadyLeads(string node, long term) => $"{node} already leads term {term}";

    /// <summary>What to say when it leads; null while no leader of a newer term is known.</summary>
    /// <param name="node">Who stood.</param>
    /// <param name="before">The newest term that any of them had before.</param>
    /// <param name="leader">Who leads now.</param>
    /// <exception cref="CommandFailed">Another one leads.</exception>
    public static string? Won(string node, long before, LeaderInTerm? leader) => leader is null || leader.Term <= before ? null
        : leader.Node == node ? $"{node} leads term {leader.Term}"
        : throw new CommandFailed($"{node} did not win: {leader.Node} leads term {leader.Term}.");
}
