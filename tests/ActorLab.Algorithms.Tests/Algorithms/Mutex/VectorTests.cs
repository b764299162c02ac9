using System.Text.Json;
using ActorLab.Algorithms.Mutex;
using ActorLab.Core;

namespace ActorLab.Tests.Mutex;

/// <summary>Answers that others worked out: see tests/vectors/mutex.</summary>
public sealed class VectorTests
{
    public static IEnumerable<object[]> Schedules() =>
        from one in Cases("schedules")
        from algorithm in Seq.Of("ricart_agrawala", "lamport")
        select new object[] { one.GetProperty("id").GetString()!, algorithm };

    [Theory]
    [MemberData(nameof(Schedules))]
    public void They_enter_in_the_order_of_their_requests(string id, string algorithm)
    {
        var schedule = Cases("schedules").Single(one => one.GetProperty("id").GetString() == id);
        var nodes = NodeId.Range(schedule.GetProperty("n").GetInt32());
        var (delays, stay) = (schedule.GetProperty("delay"), schedule.GetProperty("stay").GetInt64());
        var run = new TimedRun(nodes, (from, to, message) => message switch
        {
            _ when from.Role == to.Role => delays[nodes.CountBefore(from.Node)][nodes.CountBefore(to.Node)].GetInt64(),
            MutexMessage.Written => stay, // all of the time inside
            _ => 0,
        }, ProcessOf(algorithm));
        foreach (var (i, request) in schedule.GetProperty("requests").EnumerateArray().Index())
        {
            run.Ask(
                MutexProcess.At(nodes[request.GetProperty("process").GetInt32()]), i, new MutexCommand.Add(), request.GetProperty("at").GetInt64());
        }

        var expected = schedule.GetProperty("expect");
        Assert.Equal(expected.GetProperty("order").EnumerateArray().Select(one => nodes[one.GetInt32()]), run.Run().Entries);
        Assert.Equal(expected.GetProperty($"messages_{algorithm}").GetInt32(), run.Messages);
    }

    [Theory]
    [InlineData("ricart_agrawala")]
    [InlineData("lamport")]
    [InlineData("maekawa_least")]
    public void An_entry_without_contention_takes_the_papers_number_of_messages(string algorithm)
    {
        foreach (var one in Cases("messages_per_entry").Where(one => one.TryGetProperty(algorithm, out _)))
        {
            var nodes = NodeId.Range(one.GetProperty("n").GetInt32());
            var run = new TimedRun(nodes, (_, _, _) => 1, ProcessOf(algorithm)).Ask(MutexProcess.At(nodes[0]), 1, new MutexCommand.Add()).Run();
            Assert.Equal(one.GetProperty(algorithm).GetInt32(), run.Messages);
        }
    }

    [Fact]
    public void Under_contention_Maekawa_stays_within_its_bound_on_average()
    {
        foreach (var one in Cases("messages_per_entry").Where(one => one.TryGetProperty("maekawa_most", out _)))
        {
            var run = Contend(NodeId.Range(one.GetProperty("n").GetInt32()), MaekawaScenario.Variant.Process);
            var (least, most) = (one.GetProperty("maekawa_least").GetInt32(), one.GetProperty("maekawa_most").GetInt32());
            Assert.InRange(run.Messages, (least * run.Entries.Count) + 1, most * run.Entries.Count);
        }
    }

    [Fact]
    public void Maekawa_works_with_the_given_sets_and_its_own_are_as_small()
    {
        foreach (var one in Cases("maekawa_sets"))
        {
            var nodes = NodeId.Range(one.GetProperty("n").GetInt32());
            Contend(nodes, options => new WithSets(options, one.GetProperty("sets")));
            Assert.Equal(one.GetProperty("k").GetInt32(), new RequestSets(nodes.Count).Of(nodes[0], nodes).Count);
        }
    }

    [Fact]
    public void Any_two_request_sets_meet()
    {
        foreach (var nodes in Enumerable.Range(1, 13).Select(count => NodeId.Range(count)))
        {
            var sets = nodes.Select(node => new RequestSets(nodes.Count).Of(node, nodes)).ToList();
            Assert.All(sets, one => Assert.All(sets, other => Assert.False(one.Intersect(other).IsEmpty)));
        }
    }

    private static TimedRun Contend(Set<NodeId> nodes, Func<MutexOptions, MutexProcess> process)
    {
        var run = new TimedRun(nodes, (from, to, _) => 1 + (((3 * nodes.CountBefore(from.Node)) + nodes.CountBefore(to.Node)) % 5), process);
        run.Ask(run.CounterAt, 1, new MutexCommand.Increment(nodes.Count, 5, IsGuarded: true)).Run();
        Assert.Equal(new Tally(0, 5 * nodes.Count, 5 * nodes.Count), run.Answers[1].Reply);
        return run;
    }

    private static Func<MutexOptions, MutexProcess> ProcessOf(string algorithm) => algorithm switch
    {
        "lamport" => LamportScenario.Variant.Process,
        "ricart_agrawala" => MutexScenario.Variant.Process,
        _ => MaekawaScenario.Variant.Process,
    };

    private static IEnumerable<JsonElement> Cases(string file) =>
        JsonDocument.Parse(File.ReadAllText($"vectors/mutex/{file}.json")).RootElement.GetProperty("cases").EnumerateArray();

    private sealed class WithSets(MutexOptions options, JsonElement sets) : Maekawa(options)
    {
        protected override Set<NodeId> SetOf(NodeId node) => sets.GetProperty(node.Name[1..]).EnumerateArray().Select(one => new NodeId($"n{one}")).ToSet();
    }
}
