using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The answer is the value itself, or Maelstrom's message with the value under <c>echo</c>.</summary>
public sealed class EchoJudge() : PlainJudge("echo", "Every request is answered with its own value.", "echo")
{
    public override bool MayBeKeyed => false;

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("answered", "wrong", "unanswered");
        var answered = operations.Count(one => one.IsOk);
        foreach (var echo in operations)
        {
            var (sent, reply) = (echo.Value, echo.Reply);
            var heard = sent.Id() != reply.Id() && reply is Edn.Map message && message["echo"] is { } inner ? inner : reply;
            var isWrong = echo.IsOk ? sent.Id() != heard.Id() : answered > 0 && findings.Options.Strict != false;
            findings.Count(echo.IsOk ? "wrong" : "unanswered", !echo.IsOk || isWrong ? 1 : 0);
            if (isWrong && findings.IsFirst(echo))
            {
                findings.Fault(echo,
                    $"The echo of {sent.Brief()} by {echo.Who} {(echo.IsOk ? $"came back as {heard.Brief()}" : "was not answered")}.");
            }
        }

        findings.Count("answered", answered);
        findings.Judged(answered);
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) =>
        ($"{Counted.Of(findings["answered"], "echo", "echoes")} came back unchanged.", "No echo was answered");
}
