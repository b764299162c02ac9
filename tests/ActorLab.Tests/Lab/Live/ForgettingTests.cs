using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Live;

/// <summary>The live judges forget enough to follow a run of any length, and no verdict changes by it.</summary>
public sealed class ForgettingTests(ITestOutputHelper output)
{
    private static readonly Address Client = Address.Parse("n1/client");

    [Theory]
    [InlineData("pbft", "traitors=0", 16)]
    [InlineData("raft", "compact=20", 8)]
    [InlineData("commit", "transfers=1000 funds=1000000", 30)]
    [InlineData("tx", "nodes=3", 150)]
    [Trait("Tier", "Weekly")]
    public void Observers_shrink_and_raise_no_alarm(string family, string values, int seconds)
    {
        var (scenario, options) = MutantMatrix.RunsOf(AlgorithmIndex.Family(family), new(values, time: seconds, quiet: 0));
        var (forgets, keeps) = (new RecordedWorld(scenario), new RecordedWorld(scenario));
        var invariants = scenario.Properties.OfType<Property.Always>().ToList();
        Simulator.Run(scenario, options with { Properties = [], Watch = Follow });

        forgets.Forget();
        output.WriteLine($"{forgets.MeasureBytes()} bytes instead of {keeps.MeasureBytes()}");
        Assert.All(invariants, invariant => Assert.True(invariant.Holds(forgets), invariant.Name));
        Assert.InRange(forgets.MeasureBytes(), 1, keeps.MeasureBytes() * 3 / 4);

        void Follow(TurnSeen turn)
        {
            keeps.Happens(turn.AsHappening());
            forgets.Happens(turn.AsHappening());
            if (forgets.IsWhole && turn.Index % 97 == 0)
            {
                forgets.Forget();
            }
        }
    }

    [Fact]
    public void A_long_history_stays_short_and_a_read_of_a_forgotten_value_is_caught()
    {
        var (watch, number) = (LinearizabilityJudge.OfStore.Follow(TimeSpan.FromMinutes(1)), 0);
        watch.Add(1, Address.Parse("n2/client"), new HistoryEvent.Invoked(1, new KvCommand.Put("k0", "its node died")));
        Operate(new KvCommand.Scan("", 9), new KvReply.Page([], null));
        for (var i = 0; i < 5 * HistoryWatch.ShortenedFrom; i++)
        {
            Operate(new KvCommand.Put($"k{i % 3}", $"{i}"), new KvReply.Done());
        }

        Operate(new KvCommand.Get("k0", MaybeStale: true), new KvReply.Found("0"));
        Operate(new KvCommand.Get("k0"), new KvReply.Found("its node died"));
        watch.Judge(isUrgent: true);
        Assert.Equal((null, null, number - 1, 1), (watch.Breach, watch.Doubt, watch.Judged, watch.LeftOut));
        Assert.InRange(watch.Kept, 3, HistoryWatch.ShortenedFrom + 200);

        Operate(new KvCommand.Get("k1"), new KvReply.Found("1"));
        watch.Judge(isUrgent: true);
        Assert.Contains("get k1: 1", watch.Breach?.Sentence, StringComparison.Ordinal);

        void Operate(KvCommand command, KvReply reply)
        {
            watch.Add(++number * 1_000_000L, Client, new HistoryEvent.Invoked(number, command));
            watch.Add((number * 1_000_000L) + 5, Client, new HistoryEvent.Completed(number, ActorLab.Core.Outcome.Ok, reply, ""));
            if (number % 100 == 0)
            {
                watch.Judge(isUrgent: true);
            }
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_shortened_past_allows_the_same_continuations(bool withUnknowns)
    {
        var (shortened, broken) = (0, 0);
        foreach (var seed in Seeds.Of(600))
        {
            var random = new Random((int)seed);
            var all = RandomHistory(random, withUnknowns);
            var now = random.Next(100, 250);
            var past = all.FindAll(one => one.CompletedAt < now);
            var rest = all.Except(past).Select(one => one.Reply is KvReply.Found && random.Next(12) == 0 ? one with { Reply = OlderThan(one) } : one).ToList();
            var kept = KvPast.Shorten(past, rest.Min(one => one.InvokedAt)).ToList();
            var (byAll, byKept) = (IsBroken([.. past, .. rest]), IsBroken([.. kept, .. rest]));

            // A write of unknown outcome may explain an answer a second time, but forgetting never raises an alarm.
            Assert.True(byAll == byKept || (withUnknowns && byAll), $"seed {seed}");
            (shortened, broken) = (shortened + (kept.Count < past.Count / 2 ? 1 : 0), broken + (byKept ? 1 : 0));

            object OlderThan(HistoryOperation read) =>
                all.LastOrDefault(one => one.InvokedAt < read.InvokedAt - random.Next(40) && one.Reply is KvReply.Found)?.Reply ?? new KvReply.Missing();
        }

        Assert.True(!Seeds.All || (shortened > 100 && broken > 100), $"{shortened} shortened, {broken} broken");

        static bool IsBroken(List<HistoryOperation> operations) =>
            LinearizabilityJudge.OfStore.Judge(new History([.. operations.OrderBy(one => one.InvokedAt)])).Fault is not null;
    }

    /// <summary>Overlapping operations on one key, each answered as of a moment within it.</summary>
    private static List<HistoryOperation> RandomHistory(Random random, bool withUnknowns)
    {
        var (state, operations) = (KvStore.Instance.Initial, new List<HistoryOperation>());
        for (var number = 1; number <= 40; number++)
        {
            KvCommand command = random.Next(7) switch
            {
                0 or 1 => new KvCommand.Put("k", $"{number}"),
                2 => new KvCommand.Append("k", $"+{number}"),
                3 => new KvCommand.Delete("k"),
                _ => new KvCommand.Get("k"),
            };
            (state, var reply) = KvStore.Instance.Apply(state, command);
            var (from, to) = ((number * 10) - random.Next(1, 10), (number * 10) + random.Next(1, random.Next(4) == 0 ? 30 : 5));
            operations.Add(withUnknowns && random.Next(10) == 0
                ? new HistoryOperation(Client, number, command, from, to, ActorLab.Core.Outcome.Unknown, null)
                : new HistoryOperation(Client, number, command, from, to, ActorLab.Core.Outcome.Ok, reply));
        }

        return operations;
    }
}
