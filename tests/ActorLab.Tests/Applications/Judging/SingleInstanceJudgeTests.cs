using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Inspection;

namespace ActorLab.Tests.Applications;

/// <summary>Times are seconds. A node's uid is its name.</summary>
public sealed class SingleInstanceJudgeTests
{
    private const string Entity = "entity baskets/7";

    private readonly SingleInstanceJudge _judge = new();

    [Fact]
    public void Nothing_started_is_no_evidence()
    {
        Runs("n1", 0, 5);
        Assert.Equal(VerdictKind.NotJudged, _judge.Judge().Verdict);
    }

    [Fact]
    public void Two_running_nodes_with_one_entity_are_broken_from_the_second_start()
    {
        Runs("n1", 0, 10, starts: 1);
        Runs("n2", 0, 10, starts: 6);
        Assert.Equal((VerdictKind.Violated, 6_000_000), (_judge.Judge().Verdict, _judge.Judge().At));
        Assert.Contains("baskets/7 was alive on n1 and n2 for at least 4.0 s", _judge.Judge().Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void A_hand_over_holds_also_if_the_old_node_is_heard_late()
    {
        Runs("n1", 0, 4, starts: 1);
        Runs("n2", 0, 60, starts: 6);
        Assert.Equal(VerdictKind.Holds, _judge.Judge().Verdict);
        Runs("n1", 4, 60, stops: 6);
        Assert.Equal(VerdictKind.Holds, _judge.Judge().Verdict);
    }

    [Fact]
    public void An_entity_dies_with_its_process()
    {
        Runs("n1", 0, 5, starts: 1);
        _judge.Ended("n1");
        Runs("n1", 6, 20);
        Runs("n2", 0, 20, starts: 8);
        Assert.Equal(VerdictKind.Holds, _judge.Judge().Verdict);
    }

    [Theory]
    [InlineData(10, false, "1 leftover of a node that was paused")]
    [InlineData(21, true, "for at least 3.0 s")]
    public void A_paused_node_is_excused_only_if_it_slept_through_its_downing(int downedAt, bool isBroken, string words)
    {
        Runs("n1", 0, 5, starts: 1);
        Runs("n2", 0, 30, starts: 22, downs: downedAt);
        Runs("n1", 20, 25);
        Assert.Equal(isBroken ? VerdictKind.Violated : VerdictKind.Holds, _judge.Judge().Verdict);
        Assert.Contains(words, _judge.Judge().Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void An_overlap_is_not_forgotten_with_its_entities()
    {
        for (var second = 0; second < 200; second++)
        {
            Runs("n1", second, second, starts: 1, stops: 5);
            Runs("n2", second, second, starts: 2, stops: 5);
        }

        Assert.Equal(VerdictKind.Violated, _judge.Judge().Verdict);
    }

    private void Runs(string node, int from, int to, int starts = -1, int stops = -1, int downs = -1)
    {
        for (var second = from; second <= to; second++)
        {
            _judge.Hear(node, new AgentEvent(second * 1_000_000L, AgentEventKind.Tick, node, ""));
            if (second == starts || second == stops || second == downs)
            {
                var kind = second == starts ? AgentEventKind.Started : second == stops ? AgentEventKind.Stopped : AgentEventKind.Member;
                _judge.Hear(node, new AgentEvent(second * 1_000_000L, kind, second == downs ? "n1" : Entity, "n1 Down"));
            }
        }
    }
}
