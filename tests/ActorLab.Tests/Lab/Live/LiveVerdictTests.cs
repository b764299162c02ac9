using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Live;

/// <summary>Growing histories, and verdicts that grow old.</summary>
public sealed class LiveVerdictTests
{
    private static readonly Address Client = Address.Parse("n1/client");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stale_read_is_found_although_the_writes_were_judged_earlier(bool isScan)
    {
        var watch = new HistoryWatch(LinearizabilityJudge.OfStore.Property, KvStoreModel.Instance.ObjectOf);
        Operate(watch, 1, new KvCommand.Put("k", "old"), new KvReply.Done());
        Operate(watch, 2, new KvCommand.Put("k", "new"), new KvReply.Done());
        Operate(watch, 3, new KvCommand.Get("k"), new KvReply.Found("new"));
        Assert.Null(watch.Breach ?? watch.Doubt);
        Operate(watch, 4, isScan ? new KvCommand.Scan("", 9) : new KvCommand.Get("k"), isScan ? new KvReply.Page([new("k", "old")], null) : new KvReply.Found("old"));
        Assert.Contains("old", watch.Breach?.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_search_that_gives_up_leaves_the_history_unjudged_since_the_first_new_answer()
    {
        var watch = new HistoryWatch(new("Hard", "", history => new(null, history.Operations.Count > 1 ? "Too long." : null)), _ => null);
        for (var number = 1; number <= 3; number++)
        {
            Operate(watch, number, "ask", "answer");
        }

        Assert.Equal((new Since(25, "Too long."), 1), (watch.Doubt, watch.Judged));
    }

    [Fact]
    public void Holds_expires_and_broken_does_not()
    {
        var holds = new RunFinding("P", Basis.Turns, VerdictKind.Holds, "") { At = 1_000_000 };
        Assert.Equal(VerdictKind.Holds, holds.AsOf(2_000_000, null).Verdict);
        Assert.Equal(VerdictKind.Undecided, holds.AsOf(9_000_000, null).Verdict);
        Assert.Equal(VerdictKind.Undecided, holds.AsOf(2_000_000, "A gap.").Verdict);
        Assert.Equal(VerdictKind.Violated, (holds with { Verdict = VerdictKind.Violated }).AsOf(9_000_000, "A gap.").Verdict);
    }

    private static void Operate(HistoryWatch watch, int number, object command, object reply)
    {
        watch.Add(number * 10, Client, new HistoryEvent.Invoked(number, command));
        watch.Add((number * 10) + 5, Client, new HistoryEvent.Completed(number, ActorLab.Core.Outcome.Ok, reply, ""));
        watch.Judge(isUrgent: true);
    }
}
