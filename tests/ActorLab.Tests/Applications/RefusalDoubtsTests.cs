using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

/// <summary>The lab refuses a connection at 10. One operation lasts from 7 to 12.</summary>
public sealed class RefusalDoubtsTests
{
    [Theory]
    [InlineData("Set baskets", 20L, "localhost:1433", "Undecided")]
    [InlineData("Set baskets", 20L, "localhost:4317", "Violated")]
    [InlineData(Recovery.Name, 5L, "localhost:1433", "Undecided")]
    [InlineData(AppJudges.KeepRunning, 20L, "localhost:1433", "Undecided")]
    [InlineData(AppJudges.KeepRunning, 8L, "localhost:1433", "Undecided")]
    [InlineData(AppJudges.KeepRunning, 5L, "localhost:1433", "Violated")]
    [InlineData(SingleInstanceJudge.Name, 20L, "localhost:1433", "Violated")]
    public void Only_what_a_refusal_may_have_caused_is_undecided(string judge, long at, string address, string verdict)
    {
        var history = new History([new(Address.Parse("n1/client"), 1, new PlainCall("add", "key", 1L), 7, 12, Outcome.Ok, null)]);
        RunFinding failure = new(judge, Basis.Nodes, VerdictKind.Violated, "It failed.") { At = at };
        AgentEvent refusal = new(10, AgentEventKind.Denied, address, nameof(Reach.Connection));

        var result = RefusalDoubts.Apply(new RunResult(0, history, [], 30, null, [failure]), [refusal]);

        Assert.Equal(verdict, $"{result.Verdict}");
        Assert.Equal(verdict == "Undecided", result.Sentence.EndsWith($"--allow {address}", StringComparison.Ordinal));
        Assert.Contains("It failed.", result.Sentence, StringComparison.Ordinal);
    }
}
