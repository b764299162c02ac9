using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Tests.Core;

/// <summary>What one thread reads while another makes the first record of its kind is read all the same.</summary>
public sealed class PackedTypesTests
{
    private static readonly Type[] Parts =
    [
        typeof(byte), typeof(sbyte), typeof(short), typeof(ushort), typeof(int), typeof(uint), typeof(long), typeof(ulong), typeof(float), typeof(double),
        typeof(char), typeof(bool), typeof(Guid), typeof(TimeSpan),
    ];

    /// <summary>Each pair of parts makes a record that nobody has seen. Without the preparation about three in a hundred reads fail.</summary>
    [Fact]
    public void A_record_is_known_before_it_is_read()
    {
        var read = typeof(PackedTypesTests).GetMethod(nameof(Read), System.Reflection.BindingFlags.NonPublic | System.Reflection.BindingFlags.Static)!;
        foreach (var type in Parts.SelectMany(one => Parts.Select(other => (One: one, Other: other))))
        {
            var (make, check) = ((Action, Action))read.MakeGenericMethod(type.One, type.Other).Invoke(null, null)!;
            using var start = new Barrier(2);
            var maker = new Thread(() =>
            {
                start.SignalAndWait();
                make();
            });
            maker.Start();
            start.SignalAndWait();
            check();
            maker.Join();
        }
    }

    [Fact]
    public void All_that_a_record_may_hold_is_known()
    {
        PackedTypes.Prepare(typeof(Shelf));
        Assert.True(MemoryPackFormatterProvider.IsRegistered<Shelf>());
        Assert.True(MemoryPackFormatterProvider.IsRegistered<Good>());
        Assert.True(MemoryPackFormatterProvider.IsRegistered<Good.Book>());
        Assert.True(MemoryPackFormatterProvider.IsRegistered<Page>());
    }

    private static (Action Make, Action Check) Read<TOne, TOther>()
    {
        PackedTypes.Prepare(typeof(FreshRecord<TOne, TOther>));
        return (() => _ = new FreshRecord<TOne, TOther>(null), () => Assert.Null(MemoryPackSerializer.Deserialize<FreshRecord<TOne, TOther>>([1, 255, 255, 255, 255])!.Text));
    }
}

[MemoryPackable]
internal sealed partial record FreshRecord<TOne, TOther>(string? Text);

[MemoryPackable]
internal sealed partial record Shelf(Map<string, Good> Goods);

[MemoryPackable]
[MemoryPackUnion(0, typeof(Book))]
internal abstract partial record Good
{
    [MemoryPackable]
    internal sealed partial record Book(Seq<Page> Pages) : Good;
}

[MemoryPackable]
internal sealed partial record Page(int Number);
