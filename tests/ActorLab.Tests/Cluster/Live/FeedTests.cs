using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Tests.Live;

/// <summary>The files between the nodes and the live judge.</summary>
public sealed class FeedTests : IDisposable
{
    private static readonly ScenarioPlan Plan = new("check:x", new Dictionary<string, int>());

    private readonly string _folder = Directory.CreateTempSubdirectory("lab-feed-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Entries_of_two_nodes_come_in_order_across_files_and_read_files_are_deleted()
    {
        using var reader = new FeedReader(_folder, Plan);
        using FeedWriter one = Writer("n1"), other = Writer("n2");
        for (var number = 0; number < 6; number++)
        {
            (number % 2 == 0 ? one : other).Append(Turn(number, FeedFiles.FileBytes / 2));
        }

        Assert.Empty(reader.Read(0));
        Assert.Equal([0L, 1, 2, 3, 4, 5], reader.Read(long.MaxValue).Select(read => ((FeedEntry.Turn)read.Entry).Number));
        Assert.Equal(2, Directory.GetFiles(_folder).Length);
    }

    [Fact]
    public void Half_an_entry_waits_for_its_rest()
    {
        using (var writer = Writer("n1"))
        {
            writer.Append(Turn(1, 100));
        }

        var file = Assert.Single(Directory.GetFiles(_folder));
        var bytes = File.ReadAllBytes(file);
        File.WriteAllBytes(file, bytes[..50]);
        using var reader = new FeedReader(_folder, Plan);
        Assert.Empty(reader.Read(long.MaxValue));
        File.AppendAllBytes(file, bytes[50..]);
        Assert.Single(reader.Read(long.MaxValue));
    }

    [Theory]
    [InlineData(0)] // too many turns
    [InlineData(FeedFiles.FileBytes)] // too many unread files
    public void A_flood_ends_the_feed_with_a_gap(int bytes)
    {
        using var writer = Writer("n1");
        for (var number = 0; writer.Gap is null && number < (bytes == 0 ? 1_000_000 : 20); number++)
        {
            writer.Append(Turn(number, bytes));
        }

        writer.Append(Turn(0, 0));
        using var reader = new FeedReader(_folder, Plan);
        Assert.Equal(new FeedEntry.Gap(writer.Gap!), reader.Read(long.MaxValue).Last().Entry);
    }

    [Fact]
    public void A_folder_that_cannot_be_written_is_a_gap_and_no_failure()
    {
        File.WriteAllText(Path.Combine(_folder, "file"), "");
        using var writer = new FeedWriter(Path.Combine(_folder, "file"), Plan, new NodeId("n1"));
        writer.Append(Turn(1, 0));
        Assert.Contains("n1 cannot record", writer.Gap, StringComparison.Ordinal);
    }

    private FeedWriter Writer(string node) => new(_folder, Plan, new NodeId(node));

    private static FeedEntry.Turn Turn(int number, int bytes) => new(0, number, Address.Outside, 0, null, new byte[bytes], [], [], 0, 0, false);
}
