using System.Collections.Immutable;
using System.Reflection;
using ActorLab.Cluster.Crdt;
using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;
using Akka.DistributedData.Internal;

namespace ActorLab.Cluster.Tests;

/// <summary>What replicators tell each other fits into a frame, and what would not is refused before any replica has it.</summary>
public sealed class DataRoomTests : IDisposable
{
    private const int Seed = 20_111;

    private static readonly UniqueAddress Node = new(new Akka.Actor.Address("akka.trttl.tcp", "actorlab", "127.0.0.1", 30_000), 1_234_567_890);

    private readonly ActorSystem _system = ActorSystem.Create("room", LabHocon.FromPairs(
        [new("akka.remote.dot-netty.tcp.port", "0"), new("akka.remote.dot-netty.tcp.hostname", "127.0.0.1")]).WithFallback(LabHocon.Defaults()));

    private readonly Random _dice = new(Seed);

    public void Dispose() => _system.Terminate().Wait(TimeSpan.FromSeconds(10));

    [Theory]
    [InlineData(8)]
    [InlineData(1_000)]
    public void Data_take_no_more_bytes_than_they_weigh(int length)
    {
        var (set, map, many) = (
            ORSet<string>.Empty, LWWDictionary<string, string>.Empty, ORMultiValueDictionary<string, string>.EmptyWithValueDeltas);
        for (var i = 0; i < 300; i++)
        {
            set = set.Add(Node, Text(length));
            map = map.SetItem(Node, Text(length), Text(length));
            many = many.AddItem(Node, Text(length), Text(length));
        }

        foreach (var data in new IReplicatedData[] { set, map, many, new LWWRegister<string>(Node, Text(length)), PNCounter.Empty.Increment(Node, 1) })
        {
            var (bytes, weight) = (_system.Serialization.FindSerializerFor(data).ToBinary(data).Length, DataWeight.Of(data));
            Assert.True(bytes <= weight, $"{data.GetType().Name}: {bytes} bytes, {weight} at most (seed {Seed})");
        }
    }

    [Fact]
    public void Gossip_takes_what_fits_and_the_next_one_has_others()
    {
        var left = Enumerable.Range(0, 9).ToImmutableDictionary(i => $"s{i}", _ => Envelope(SetOf(250)));
        var rounds = 0;
        for (; !left.IsEmpty; rounds++)
        {
            var part = ReplicatorSerializer.Part(left);
            Assert.NotEmpty(part);
            Assert.True(part.Values.Sum(one => DataWeight.Of(one.Data)) <= ReplicatorSerializer.MaxWeight);
            left = left.RemoveRange(part.Keys);
        }

        Assert.Equal(3, rounds); // four at a time
        var alone = ImmutableDictionary<string, DataEnvelope>.Empty.Add("large", Envelope(SetOf(2_000)));
        Assert.Same(alone, ReplicatorSerializer.Part(alone));
    }

    [Fact]
    public void The_message_of_a_replicator_is_the_part()
    {
        var all = Enumerable.Range(0, 9).ToImmutableDictionary(i => $"s{i}", _ => Envelope(SetOf(250)));
        var gossip = AkkaGossip.Create(all, sendBack: true, to: 7, from: 8);
        var serializer = Assert.IsType<ReplicatorSerializer>(_system.Serialization.FindSerializerFor(gossip));
        var back = serializer.FromBinary(serializer.ToBinary(gossip), serializer.Manifest(gossip));
        Assert.Equal(4, AkkaGossip.Data(back).Count);
        Assert.Equal((true, (long?)7, (long?)8), (AkkaGossip.SendBack(back), AkkaGossip.To(back), AkkaGossip.From(back)));
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void What_would_outgrow_a_message_is_refused_and_may_shrink()
    {
        var type = (SharedType<ORSet<string>>)SharedType.Find("set");
        var full = SetOf(3_846);
        Assert.Same(full, type.Fitting("crdt/1/set/cart", full, full));
        var refusal = Assert.Throws<DataFull>(() => type.Fitting("crdt/1/set/cart", full, full.Add(Node, Text(1_000))));
        Assert.StartsWith("The set cart is full: it holds 4 MB", refusal.Message, StringComparison.Ordinal);
        var (merged, less) = (SetOf(5_000), SetOf(4_900)); // of both sides of a cut
        Assert.Same(less, type.Fitting("crdt/1/set/cart", merged, less));
    }

    private ORSet<string> SetOf(int elements) =>
        Enumerable.Range(0, elements).Aggregate(ORSet<string>.Empty, (set, _) => set.Add(Node, Text(1_000))).ResetDelta();

    private string Text(int length) => string.Create(length, _dice, (text, dice) =>
    {
        foreach (ref var letter in text)
        {
            letter = (char)dice.Next(33, 127);
        }
    });

    private static DataEnvelope Envelope(IReplicatedData data) => (DataEnvelope)Activator.CreateInstance(
        typeof(DataEnvelope), BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance, null,
        [data, ImmutableDictionary<UniqueAddress, IPruningState>.Empty, VersionVector.Empty], null)!;
}
