using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Transactions;

/// <summary>The cluster's judge of isolation sees every transaction, whatever its keys and however it was sent.</summary>
public sealed class GraphTests
{
    private readonly ScriptedStore _store = new();

    [Theory]
    [InlineData("read alice", "write zoe 0", "read zoe", "write alice 0", "t read zoe before s wrote it; s read alice before t wrote it")]
    [InlineData("read alice", "delete zoe", "read zoe", "add alice -1", "t read zoe before s wrote it; s read alice before t wrote it")]
    [InlineData("scan k l", "write kim 1", "scan k l", "write kurt 1", "t read kim before s wrote it; s read kurt before t wrote it")]
    public void A_write_skew_between_sessions_is_named(string sReads, string sWrites, string tReads, string tWrites, string cycle)
    {
        Interleave(TxLevel.Serializable);
        Assert.Null(_store.Graph.Cycle);
        Interleave(TxLevel.SnapshotIsolation);
        Assert.Equal($"no serial order was left (write skew): {cycle}. That is beyond the bound: t ran at snapshot-isolation", _store.Graph.Cycle);

        void Interleave(TxLevel level)
        {
            _store.Run("write alice 1; write zoe 1; delete kim; delete kurt"); // the same values each time
            _store.Begin("s", level);
            _store.Begin("t", level);
            foreach (var (session, statement) in new[] { ("s", sReads), ("t", tReads), ("s", sWrites), ("t", tWrites), ("s", "commit"), ("t", "commit") })
            {
                _store.Do(session, statement);
            }
        }
    }

    [Fact]
    public void A_transaction_that_only_reads_can_close_a_cycle()
    {
        _store.Begin("s", TxLevel.ReadCommitted);
        _store.Do("s", "read alice");
        _store.Run("write alice 1");
        Assert.Equal("alice = 1", _store.Do("s", "read alice").Text);
        Assert.Null(_store.Graph.Cycle);
        _store.Do("s", "commit");
        Assert.Contains("s read alice before n1.1.2 wrote it; n1.1.2 wrote alice before s read it", _store.Graph.Cycle, StringComparison.Ordinal);
    }

    [Fact]
    public void A_value_that_a_session_or_a_sum_wrote_raises_no_alarm()
    {
        _store.Begin("s");
        _store.Do("s", "write a.judged 1");
        _store.Do("s", "commit");
        _store.Run("add a.judged 1");
        _store.Run("write a.judged 1; abort");
        Assert.Equal("a.judged = 2", _store.Run("read a.judged").Text);
        Assert.Equal((null, 3), (_store.Graph.Cycle, _store.Graph.CommitsFrom(TxLevel.ReadCommitted)));
    }

    [Fact]
    public void What_it_cannot_judge_is_counted_apart()
    {
        _store.Run("read alice; write zoe 1", TxLevel.ReadUncommitted);
        _store.Begin("old", TxLevel.SnapshotIsolation, node: 2);
        _store.Do("old", "read alice", node: 2);
        for (var i = 0; i <= TxGraph.MaxRecent; i++)
        {
            _store.Run($"write kim {i}");
        }

        _store.Do("old", "commit", node: 2);
        var graph = _store.Graph;
        Assert.Equal((1, 1), (graph.CommitsFrom(TxLevel.None) - graph.CommitsFrom(TxLevel.ReadCommitted), graph.TooOld));
        Assert.Equal(TxGraph.MaxRecent, graph.Recent.Count);
    }

    [Theory]
    [InlineData(TxLevel.SnapshotIsolation)]
    [InlineData(TxLevel.Serializable)]
    [Trait("Tier", "CI")]
    public void It_finds_every_cycle_that_the_judge_of_histories_finds_and_none_at_serializable(TxLevel level)
    {
        var (scenario, options) = MutantMatrix.RunsOf(TxScenario.Family, new($"level={(int)level} nodes=3", FaultOptions.All, time: 3, quiet: 1));
        var byHistory = new IsolationJudge((HistoryGuarantee.Isolated)TxProperties.GuaranteeOf(TxLevel.Serializable));
        var found = Seeds.Of(12).Select(seed =>
        {
            var result = Simulator.Run(TxProperties.JudgingAll(scenario), options with { Seed = seed, Properties = [] });
            var graph = result.World.Observed(TxProperties.Graph);
            return (Seed: seed, InGraph: graph.Cycle is not null, InHistory: byHistory.Judge(result.History).Fault is not null, Commits: graph.CommitsFrom(level));
        }).ToList();

        Assert.DoesNotContain(found, run => run.InHistory && !run.InGraph);
        Assert.Equal(level < TxLevel.Serializable, found.Exists(run => run.InHistory));
        Assert.Equal(level < TxLevel.Serializable, found.Exists(run => run.InGraph));
        Assert.True(found.Sum(run => run.Commits) > 100);
    }
}
