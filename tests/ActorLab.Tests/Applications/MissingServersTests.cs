using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Tests.Applications;

/// <summary>A fault strikes at 10.</summary>
public sealed class MissingServersTests
{
    [Theory]
    [InlineData(Recovery.Name, null, false, "redis:6379", "Undecided")]
    [InlineData(Recovery.Name, null, true, "redis:6379", "Violated")]
    [InlineData(AppJudges.EnoughAnswers, 5L, true, "redis:6379", "Undecided")]
    [InlineData(AppJudges.KeepRunning, 20L, true, "redis:6379", "Undecided")]
    [InlineData(AppJudges.KeepRunning, 20L, true, "localhost:4317", "Violated")]
    [InlineData("Every order is mailed", 20L, true, "mail:25", "Undecided")]
    [InlineData("Set baskets", 5L, true, "redis:6379", "Violated")]
    [InlineData(SingleInstanceJudge.Name, 5L, false, "redis:6379", "Violated")]
    public void Only_what_the_lack_of_a_server_explains_is_undecided(string judge, long? at, bool hasWorked, string server, string verdict)
    {
        var client = Address.Parse("n1/client");
        var history = new History(
        [
            new(client, 1, new PlainCall(AppWorkload.Member), 1, 2, Outcome.Ok, null),
            new(client, 2, new PlainCall("add", "key", 1L), 3, 4, hasWorked ? Outcome.Ok : Outcome.Unknown, null),
        ]);
        RunFinding failure = new(judge, Basis.Nodes, VerdictKind.Violated, "It failed.") { At = at };
        var crash = new Bite(10, 15, "crash", "", "", DidBite: true);
        var result = MissingServers.Apply(new(0, history, [crash], 30, null, [failure]), [server], "Every order is mailed");

        Assert.Equal(verdict, $"{result.Verdict}");
        Assert.Equal(verdict == "Undecided", result.Sentence.Contains(server, StringComparison.Ordinal));
        Assert.Contains("It failed.", result.Sentence, StringComparison.Ordinal);
    }
}
