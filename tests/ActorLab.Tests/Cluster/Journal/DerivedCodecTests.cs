using System.Buffers;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using MemoryPack;

namespace ActorLab.Tests.Core;

/// <summary>Records without serializer attributes go over the wire and onto disks.</summary>
public sealed class DerivedCodecTests
{
    private static readonly Address Home = Address.Parse("n1/shop");

    private static readonly Note[] Samples =
    [
        new Note.Empty(),
        new Note.Empty { Round = 7 },
        new Order("tea", null, DayOfWeek.Friday, [new Item("é", 2), new Item("", -1)], Map.Of((Home, new Item("a", 1))), (new Item("b", 3), TimeSpan.MaxValue)),
        new Order(null, new Item("c", long.MinValue), default, [], default, default),
        new Bundle([new Note.Empty(), new Bundle([])]),
        new Reply(new Maybe<Item>.Some(new Item("d", 4)), [new NodeId("n2")]),
    ];

    [Fact]
    public void Messages_and_disks_are_read_as_they_were_written()
    {
        var role = RoleOf<Note>();
        Assert.All(Samples, note => Assert.Equal(note, role.ReadMessage(BytesOf(role, note))));
        var disk = new Ledger([.. Samples]);
        Assert.Equal(disk, role.ReadDisk(role.WriteDisk(disk)));
        Assert.Equal(disk, role.ApplyDelta(role.EmptyDisk, role.WriteDelta(role.EmptyDisk, disk)));
    }

    [Fact]
    public void Operations_shared_protocols_and_frames_of_reliable_links_are_told_apart()
    {
        var role = RoleOf<Note>();
        Assert.All<object>([new Invoke(3, new Item("a", 1)), new Rumour.Heard("b")], one => Assert.Equal(one, role.ReadMessage(BytesOf(role, one))));
        var (linked, frame) = (role.OverReliableLink(), Frame<Note>.Data(1, Samples[2]));
        Assert.Equal(frame, linked.ReadMessage(BytesOf(linked, frame)));
    }

    [Fact]
    public void The_stored_layout_stays() => Assert.Equal([64, 1, 9, 0, 0, 0], BytesOf(RoleOf<Maybe<int>>(), new Maybe<int>.Some(9)));

    [Fact]
    public void The_form_on_disk_names_cases_and_fields_but_nothing_computed() =>
        Assert.Equal("(64 Some {Value {Name String, Count Int64}} | 65 None {})", FormText.Of(typeof(Maybe<Item>)));

    [Fact]
    public void Rules_for_links_know_cases_that_are_not_nested() => Assert.Contains(
        nameof(Bundle), MessageNames.Of(new Scenario { Name = "shop", Placements = [new Placement(Home, RoleOf<Note>())] }).ToList());

    [Fact]
    public void Unknown_tags_extra_fields_and_cut_off_bytes_are_refused()
    {
        var role = RoleOf<Note>();
        var whole = BytesOf(role, Samples[2]);
        byte[][] bad = [[63, 0], [68, 0], [255], [whole[0], 59, .. whole[2..]], .. Enumerable.Range(0, whole.Length).Select(length => whole[..length])];
        Assert.All(bad, bytes => Assert.Throws<MemoryPackSerializationException>(() => role.ReadMessage(bytes)));
    }

    [Fact]
    public void Nesting_is_limited_alike_for_readers_and_writers()
    {
        var role = RoleOf<Chain>();
        var deepest = Enumerable.Range(1, DerivedCodec.MaxDepth - 1).Aggregate(new Chain(), (chain, _) => new Chain { Next = chain });
        Assert.Throws<MemoryPackSerializationException>(() => BytesOf(role, new Chain { Next = deepest }));
        Assert.Throws<MemoryPackSerializationException>(() => role.ReadMessage(Enumerable.Repeat((byte)1, 1_000_000).ToArray()));
        Assert.Equal(deepest, role.ReadMessage(BytesOf(role, deepest)));
    }

    [Theory]
    [InlineData(typeof(Maybe<object>), "Maybe(Some).Value is System.Object, which could hold any type")]
    [InlineData(typeof(Maybe<Seq<IComparable>>), "Maybe(Some).Value[] is System.IComparable, which could hold any type")]
    [InlineData(typeof(Maybe<Type>), "Maybe(Some).Value is System.Type")]
    [InlineData(typeof(Frame<Maybe<int[]>>), "use Seq")]
    [InlineData(typeof(Maybe<Action>), "a function")]
    [InlineData(typeof(Parent), "make it abstract")]
    [InlineData(typeof(Childless), "without cases")]
    public void What_has_no_codec_is_named(Type type, string words) => Assert.Contains(words, DerivedCodec.WhyNot(type), StringComparison.Ordinal);

    [Fact]
    public void It_is_neither_written_nor_read()
    {
        var role = RoleOf<Maybe<Type>>();
        Assert.Throws<NoCodecException>(() => BytesOf(role, new Maybe<Type>.None()));
        Assert.Throws<NoCodecException>(() => role.ReadMessage([65, 0]));
    }

    [Fact]
    public void Everything_that_ships_has_codecs() => Assert.All(
        AlgorithmIndex.Families, family => Assert.Null(family.With().WhyNotEncodable()));

    private static RoleBinding RoleOf<T>()
        where T : class => RoleBinding.Of(new Shop<T>());

    private static byte[] BytesOf(RoleBinding role, object message)
    {
        var bytes = new ArrayBufferWriter<byte>();
        role.WriteMessage(bytes, message);
        return bytes.WrittenSpan.ToArray();
    }

    private abstract record Note
    {
        public int Round { get; init; }

        public sealed record Empty : Note;
    }

    private sealed record Order(string? Text, Item? Gift, DayOfWeek Day, Seq<Item> Items, Map<Address, Item> ByShop, (Item, TimeSpan) Pair) : Note;

    private record Bundle(Seq<Note> Notes) : Note;

    private sealed record Reply(Maybe<Item> Found, Set<NodeId> Asked) : Note;

    private readonly record struct Item(string Name, long Count)
    {
        public bool IsSoldOut => Count == 0;
    }

    private abstract record Maybe<T>
    {
        public sealed record Some(T Value) : Maybe<T>;

        public sealed record None : Maybe<T>;
    }

    private abstract record Rumour : ISharedMessage
    {
        public sealed record Heard(string Text) : Rumour;
    }

    private sealed record Chain
    {
        public Chain? Next { get; init; }
    }

    private record Parent;

    private sealed record Child : Parent;

    private abstract record Childless;

    private sealed record Ledger(Seq<Note> Notes);

    private sealed record Stock(Ledger Disk) : IOnDisk<Ledger>;

    private sealed class Shop<T> : IRole<Stock, Ledger, T>, IServes<Stock, Item, T>, IHears<Stock, Rumour, T>
        where T : class
    {
        public Ledger EmptyDisk => new([]);

        public Stock Boot(Ledger disk, Turn<T> turn) => new(disk);

        public Stock Receive(Stock state, Address sender, T message, Turn<T> turn) => state;

        public Stock Serve(Stock state, Invoke invoke, Item command, Turn<T> turn) => state;

        public Stock Hear(Stock state, Address sender, Rumour message, Turn<T> turn) => state;
    }
}
