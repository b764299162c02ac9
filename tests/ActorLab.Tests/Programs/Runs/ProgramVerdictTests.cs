using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class ProgramVerdictTests
{
    private const string Silence = "n2 did not answer within 5s.";

    [Theory]
    [InlineData(true, false, "Undecided")]
    [InlineData(false, false, "Holds")]
    [InlineData(true, true, "Holds")]
    public void A_silent_node_is_not_green_unless_a_fault_may_be_to_blame(bool isStrict, bool hasFault, string verdict)
    {
        var workload = WorkloadOf("unique-ids", options => options with { IsStrict = isStrict });
        var result = Judged(workload, Operation("generate", "n1", 1, 1), Operation("generate", "n2", 2, 2), Operation("generate", "n2", 3));

        result = result with { Faults = hasFault ? [new Bite(0, 9, "partition", "", "", DidBite: true)] : [] };

        Assert.Equal(verdict, $"{ProgramVerdict.Of(result, workload).Verdict}");
    }

    [Theory]
    [InlineData(false, "Violated")]
    [InlineData(true, "Holds")]
    public void An_echo_may_be_missing_only_if_nodes_are_stopped(bool stopsNodes, string verdict) => Assert.Equal(verdict, $"{Judged(
        WorkloadOf("echo", options => options with { StopsNodes = stopsNodes }),
        Operation("echo", "n1", 1, "x"), Operation("echo", "n2", 2)).Verdict}");

    [Theory]
    [InlineData("x", "Undecided")]
    [InlineData("wrong", "Violated")]
    public void An_interruption_breaks_nothing_and_hides_nothing(string reply, string verdict)
    {
        var workload = WorkloadOf("echo", options => options with { Availability = 1 });
        var result = Judged(workload, Operation("echo", "n1", 1, reply), Operation("echo", "n2", 2) with { Reason = RunClients.Abandoned });

        Assert.Equal(verdict, $"{ProgramVerdict.Of(result with { CutShort = "Interrupted." }, workload).Verdict}");
    }

    [Fact]
    public void In_Maelstroms_name_silence_is_told_and_not_judged()
    {
        var workload = WorkloadOf("unique-ids", options => options with { IsMaelstrom = true });
        var result = Judged(
            workload, Operation("generate", "n1", 1, 1), Operation("generate", "n2", 2, 2), Operation("generate", "n2", 300_000));
        var noFault = ActorLab.Controller.Silence.NoFault;
        result = result with { Faults = [new Bite(0, 9, "pause", "", "", DidBite: false)], Findings = result.Findings.Add(noFault) };

        Assert.Equal(VerdictKind.Holds, ProgramVerdict.Of(result, workload).Verdict);
        Assert.Collection(
            ProgramVerdict.Remarks(result, workload),
            remark => Assert.StartsWith("n2 fell silent at 3.0 s.", remark),
            remark => Assert.Equal(noFault.Sentence, remark));
    }

    [Fact]
    public void A_failure_beyond_Maelstrom_names_the_switch_that_turns_it_off()
    {
        var read = new PlainCall("read");
        var played = new Played(TestNodes.Options("g-counter")).Add(0, 0, new PlainCall("add", Value: 1), 1).Add(0, 1, read, 7L)
            .Add(0, 2, read with { IsFinal = true }, 1L);

        Assert.Contains("--lenient", Assert.Single(ProgramVerdict.Remarks(played.Result, played.Workload)));
    }

    private static ProgramWorkload WorkloadOf(string name, Func<WorkloadOptions, WorkloadOptions> change) =>
        ProgramWorkloads.Of(change(new WorkloadOptions(name, [.. NodeId.Range(2)], 2)));

    private static HistoryOperation Operation(string function, string node, int number, object? reply = null) => new(
        Address.Parse($"{node}/c"), number, new PlainCall(function, Value: "x"), 10 * number, (10 * number) + 5,
        reply is null ? Outcome.Unknown : Outcome.Ok, reply, reply is null ? Silence : "");

    private static RunResult Judged(ProgramWorkload workload, params HistoryOperation[] operations)
    {
        var history = new History([.. operations]);
        return new RunResult(0, history, [], 100, null, [.. workload.Judges.Select(judge => judge(history, CancellationToken.None))]);
    }
}
