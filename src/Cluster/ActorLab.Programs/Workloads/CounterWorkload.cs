using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary><c>pn-counter</c> adds -5 to 4 as often as it reads. <c>g-counter</c> leaves out the negative adds.</summary>
public sealed class CounterWorkload(WorkloadOptions options, bool mayShrink) : ProgramWorkload(options)
{
    private static readonly AnswerField Value = new("value", "7");

    private static readonly Claim Monotonic =
        new(MonotonicReads.Name, (history, _) => MonotonicReads.Examine(history)) { AssumesNoRestart = true };

    public override string Promise => "Once the nodes have settled, each returns the sum of the acknowledged adds.";

    public override Claim Claim =>
        Claim.Plain("Final Sum", "counter", new() { Only = [], KeepsCases = true }, "Each final read counts every acknowledged add.");

    public override Seq<Claim> Stricter =>
    [
        Claim.Plain("Possible Reads", "counter", new(), "No read is beyond what the adds before it can sum to."),
        .. mayShrink || Options.StopsNodes ? [] : Seq.Of(Monotonic),
    ];

    public override QuietEnd End => FinalReads(client => Read(client, isFinal: true));

    protected override bool TrustsErrors => false;

    protected override Call Draw(Address client, Random dice)
    {
        if (dice.Next(mayShrink ? 2 : 3) > 0)
        {
            return Read(client, isFinal: false);
        }

        var delta = dice.Next(mayShrink ? -5 : 0, 5);
        return Ask(client, new PlainCall("add", Value: delta), new() { ["type"] = "add", ["delta"] = delta }, () => new(Outcome.Ok, delta));
    }

    private Call Read(Address client, bool isFinal) =>
        Ask(client, new PlainCall("read") { IsFinal = isFinal }, new() { ["type"] = "read" }, Value, sum => new(Outcome.Ok, sum.Whole()));
}
