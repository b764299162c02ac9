using System.Buffers;
using ActorLab.Algorithms.PingPong;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Live;

/// <summary>Which turns of a feed count, and when a property is not checked.</summary>
public sealed class FollowedRunTests
{
    private static readonly Address Self = Address.Parse("n1/keeper");
    private static readonly RoleBinding Role = RoleBinding.Of(new Keeper());
    private static readonly Observer<int> Highest = new("highest", 0, (high, turn) => turn.Before is null ? high : Math.Max(high, ((Kept)turn.After).Disk.Value));
    private static readonly Property.Always Small = new("Small", "No number above 9 is ever taken.", world => world.Observed(Highest) <= 9);
    private static readonly Scenario Keeping = new() { Name = "keep", Placements = [new(Self, Role)], Observers = [Highest], Properties = [Small] };

    [Fact]
    public void A_turn_counts_once_it_is_durable_and_the_breach_has_the_values()
    {
        var run = Follow(Keeping, Boot(0), Keep(2, 10));
        Assert.Null(run.BreachOf(Small) ?? run.DoubtOf(Small));
        run.Take(3, new FeedEntry.Durable(0, 2));
        Assert.Equal(2, run.BreachOf(Small)!.At);
        Assert.StartsWith("After n1/keeper received Ping from outside, it was false with highest = 10", run.BreachOf(Small)!.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "10 was taken.")]
    [InlineData(true, "it was false with highest = 10")]
    public void A_breach_has_the_words_of_its_property_unless_they_throw(bool throws, string says)
    {
        var small = Small with { Explain = world => throws ? throw new FormatException() : $"{world.Observed(Highest)} was taken" };
        var run = Follow(Keeping with { Properties = [small] }, Boot(0), Keep(2, 10), new FeedEntry.Durable(0, 2));
        Assert.StartsWith($"After n1/keeper received Ping from outside, {says}", run.BreachOf(small)!.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(5, false)]
    [InlineData(10, true)]
    public void After_a_crash_the_next_disk_tells_which_turns_count(int disk, bool isBroken)
    {
        var run = Follow(Keeping, Boot(0), Keep(2, 5), Keep(3, 10), new FeedEntry.Down(0, "killed"), Boot(disk));
        Assert.Equal(isBroken, run.BreachOf(Small) is not null);
        Assert.Null(run.DoubtOf(Small));
    }

    [Fact]
    public void What_is_missing_or_does_not_fit_is_not_judged()
    {
        NotJudged("has not started", Keeping);
        NotJudged("earlier lab", Keeping, Boot(3));
        NotJudged("Turn 3 of n1/keeper does not replay: it follows turn 1", Keeping, Boot(0), Keep(3, 1));
        NotJudged("a message from a turn", Keeping, Boot(0), Keep(2, 1) with { Sender = Self, Envelope = 7 });
        NotJudged("not the disk after any turn", Keeping, Boot(0), Boot(4));
        NotJudged("it has 0 effects instead of 1", Keeping, Boot(0), Keep(2, 1) with { Effects = 1 });
        NotJudged("timer tick expires but is not armed", Keeping, Boot(0),
            Keep(2, 1) with { Sender = null, Timer = new("tick", TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(1)) });
        NotJudged("does not read its clock", Keeping, Boot(0), Keep(2, 1) with { Clock = [1, 2] });
        NotJudged("could not be replayed", Keeping, Boot(0), Keep(2, 1) with { Payload = [99] });
        NotJudged("Too fast", Keeping, Boot(0), new FeedEntry.Gap("Too fast."), Keep(2, 10), new FeedEntry.Durable(0, 2));
        NotJudged("synchronous", Keeping with { Timing = Timing.SynchronousRounds }, Boot(0));
        NotJudged("Nobody lies", Keeping with { Assumption = new("Nobody lies.", _ => false) }, Boot(0));

        static void NotJudged(string why, Scenario scenario, params FeedEntry[] feed)
        {
            var run = Follow(scenario, feed);
            Assert.Null(run.BreachOf(Small));
            Assert.Contains(why, run.DoubtOf(Small)?.Sentence, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void An_invariant_that_throws_is_broken_as_in_a_recording()
    {
        var throwing = new Property.Always("Throwing", "It throws.", _ => throw new InvalidOperationException("No."));
        var run = Follow(Keeping with { Properties = [throwing, Small] }, Boot(0));
        Assert.Equal("After n1/keeper booted, its check threw InvalidOperationException: No.", run.BreachOf(throwing)?.Sentence);
        Assert.Null(run.DoubtOf(Small));
    }

    private static FollowedRun Follow(Scenario scenario, params FeedEntry[] feed)
    {
        var run = new FollowedRun(scenario, new LiveForm());
        foreach (var (place, entry) in feed.Index())
        {
            run.Take(place + 1, entry);
        }

        return run;
    }

    private static FeedEntry.Turn Boot(int disk) => new(0, 1, null, 0, null, Role.WriteDisk(new PingPongMessage.Ping(disk)), [], [], 1, 0, Writes: false);

    private static FeedEntry.Turn Keep(int turn, int value)
    {
        var bytes = new ArrayBufferWriter<byte>();
        Role.WriteMessage(bytes, new PingPongMessage.Ping(value));
        return new(0, turn, Address.Outside, 0, null, bytes.WrittenSpan.ToArray(), [], [], 1, 0, Writes: true);
    }

    public sealed record Kept(PingPongMessage.Ping Disk) : IOnDisk<PingPongMessage.Ping>;

    private sealed class Keeper : IRole<Kept, PingPongMessage.Ping, PingPongMessage>
    {
        public PingPongMessage.Ping EmptyDisk { get; } = new(0);

        public Kept Boot(PingPongMessage.Ping disk, Turn<PingPongMessage> turn) => new(disk);

        public Kept Receive(Kept state, Address sender, PingPongMessage message, Turn<PingPongMessage> turn) => new((PingPongMessage.Ping)message);
    }
}
