using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

public sealed class EchoWorkload(WorkloadOptions options) : ProgramWorkload(options)
{
    private static readonly AnswerField Echo = new("echo", "\"the same as in the request\"");

    public override string Promise => "Every request is answered with its own payload.";

    public override Claim Claim => new("Echo", (history, _) =>
    {
        var examined = Examined.By(PlainJudges.Named("echo"), history, new() { Strict = Options.StopsNodes ? false : null });
        return examined.Verdict.Proof is [.., var last] && history.Operations[last] is { Outcome: not Outcome.Ok, Reason: [_, ..] why }
            ? examined with { Verdict = examined.Verdict with { Sentence = why } }
            : examined;
    });

    protected override Call Draw(Address client, Random dice)
    {
        var text = $"Please echo {dice.Next(128)}";
        return Ask(client, new PlainCall("echo", Value: text), new() { ["type"] = "echo", ["echo"] = text }, Echo, echo =>
            new(Outcome.Ok, echo.Value() is var heard and not Edn.Map ? heard : new Edn.Map([("echo", echo.Value())])));
    }
}
