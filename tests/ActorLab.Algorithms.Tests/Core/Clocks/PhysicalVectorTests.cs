using System.Text.Json.Nodes;
using ActorLab.Algorithms.CommitWait;
using ActorLab.Algorithms.TrueTime;
using ActorLab.Core;

namespace ActorLab.Tests.Clocks;

/// <summary>Hybrid clocks, TrueTime and commit wait against tests/vectors/clocks.</summary>
public sealed class PhysicalVectorTests
{
    [PublishedFact]
    public void A_hybrid_clock_takes_the_same_steps_as_CockroachDB()
    {
        var clock = default(HybridClock);
        foreach (var step in CasesIn(Published.Read("clocks/hlc_cockroach.json"), "steps"))
        {
            clock = clock.Tick((long)step["phys"]!); // the vectors tick before a receive too
            clock = step["in"] is { } sent ? clock.Receive(Stamp(sent), (long)step["phys"]!) : clock;
            Assert.Equal(Stamp(step["expect"]!), clock);
        }

        static HybridClock Stamp(JsonNode pair) => new((long)pair[0]!, (long)pair[1]!);
    }

    [PublishedFact]
    public void A_timestamp_beyond_the_maximum_offset_is_refused() => Assert.All(CasesIn(Published.Read("clocks/hlc_limits.json"), "max_offset_check"), one =>
        Assert.NotEqual((bool)one["accepted"]!, new HybridClock((long)one["remote_ms"]!, 0).IsTooFarAhead((long)one["now_ms"]!, (long)one["max_offset_ms"]!)));

    [Fact]
    public void Uncertainty_grows_between_polls_and_decides_before_and_after() => Assert.All(Cases("uncertainty", "cases"), one =>
    {
        if (one["expect"] is { } expect)
        {
            var (now, time) = (Around((long)one["clock"]!, (long)one["eps"]!), (long)one["t"]!);
            Assert.Equal(((bool)expect["after"]!, (bool)expect["before"]!), (now.IsAfter(time), now.IsBefore(time)));
        }
        else
        {
            var elapsed = (long)one["seconds_since_sync"]! * 1_000_000;
            Assert.Equal(Around(elapsed, (long)one["eps_us"]!), new TimeFix(77, Around(0, 1_000)).IntervalAt(77 + elapsed));
        }
    });

    [Fact]
    public void A_commit_waits_for_twice_epsilon() => Assert.All(Cases("truetime", "checks"), one =>
        Assert.Equal((long)one["min_commit_wait_ms"]! + 1, Commit([0], 0, (long)one["eps_ms"]!, waits: true).Single().Visible));

    [Fact]
    public void Transactions_get_their_timestamps_and_become_visible_as_computed() => Assert.All(Cases("commit_wait", "cases"), one =>
    {
        foreach (var node in one["transactions"]!.AsArray().OfType<JsonNode>().OrderBy(tx => (long)tx["start"]!).GroupBy(tx => (string)tx["node"]!))
        {
            Assert.Equal(
                node.Select(tx => (string)tx["id"]!).Select(id => ((long)one["expect"]!["timestamp"]![id]!, (long)one["expect"]!["visible"]![id]!)),
                Commit([.. node.Select(tx => (long)tx["start"]!)], (long)one["offset_ms"]![node.Key]!, (long)one["eps_ms"]!, (bool)one["commit_wait"]!));
        }
    });

    [Fact]
    public void Whatever_one_master_of_three_says_the_agreed_interval_holds_true_time()
    {
        ClockInterval[] all = [.. from low in Enumerable.Range(-3, 7) from high in Enumerable.Range(low, 4 - low) select new ClockInterval(low, high)];
        foreach (var (honest, other, any) in from a in all.Where(HoldsZero) from b in all.Where(HoldsZero) from c in all select (a, b, c))
        {
            Assert.True(HoldsZero(Marzullo.Agree([honest, other, any], maxWrong: 1)!.Value));
            Assert.True(HoldsZero(Marzullo.Agree([honest, any], maxWrong: 1)!.Value));
        }

        Assert.Equal(Around(0, 1), Marzullo.Agree([Around(-1, 2), Around(1, 2), Around(300, 2)], maxWrong: 1));
        Assert.Null(Marzullo.Agree([Around(0, 1)], maxWrong: 1));
        Assert.Null(Marzullo.Agree([Around(0, 1), Around(10, 1), Around(20, 1)], maxWrong: 1));

        static bool HoldsZero(ClockInterval time) => !time.IsAfter(0) && !time.IsBefore(0);
    }

    /// <summary>Drives one committer through true time, one unit at a time.</summary>
    private static List<(long Timestamp, long Visible)> Commit(long[] starts, long offset, long epsilon, bool waits)
    {
        var (role, self, now, answers) = (RoleBinding.Of(new Committer()), Address.Parse("n1/committer"), 0L, new List<(long, long)>());
        var context = new TurnContext(self, null!, () => Around(now + offset, epsilon));
        var state = role.Take(null, new Input.Boot(NoDisk.Instance), context).State;
        for (; now <= starts[^1] + (3 * epsilon) + starts.Length + 1; now++)
        {
            var begun = starts.Where(start => start == now).Select(Input (_) => new Input.Deliver(self, new AssignTimestamp(1, waits)));
            foreach (var input in begun.Append(new Input.Expire(ActorLab.Core.Timer.Fixed("wait", TimeSpan.Zero))))
            {
                (state, _, var effects, _) = role.Take(state, input, context);
                answers.AddRange(effects.OfType<Effect.Report>().Select(report => ((HistoryEvent.Completed)report.Event).Reply)
                    .Cast<Algorithms.CommitWait.Committed>().Select(reply => (reply.Timestamp, now)));
            }
        }

        return answers;
    }

    private static ClockInterval Around(long time, long epsilon) => new(time - epsilon, time + epsilon);

    private static IEnumerable<JsonNode> Cases(string file, string list) => CasesIn(File.ReadAllText($"vectors/clocks/{file}.json"), list);

    private static IEnumerable<JsonNode> CasesIn(string json, string list) => JsonNode.Parse(json)![list]!.AsArray().OfType<JsonNode>();
}
