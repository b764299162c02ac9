using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Machines;

/// <summary>Files, settings and clocks on their way between machines.</summary>
public sealed class MirrorTests : IDisposable
{
    private const string Recording = "n2/raft.recording.jsonl";
    private static readonly ScenarioPlan Plan = new("check:x", new Dictionary<string, int>());

    private readonly string _here = Directory.CreateTempSubdirectory("lab-mirror-").FullName;
    private readonly string _there = Directory.CreateTempSubdirectory("lab-mirror-").FullName;
    private readonly FileMirror _mirror;

    public MirrorTests() => _mirror = new FileMirror(_here, node => node == "n2");

    private string FeedsThere => Path.Combine(_there, "feeds");

    public void Dispose()
    {
        Directory.Delete(_here, recursive: true);
        Directory.Delete(_there, recursive: true);
    }

    [Fact]
    public void Only_whole_lines_are_copied_and_a_file_that_starts_over_is_copied_again()
    {
        Directory.CreateDirectory(Path.Combine(_there, "n2"));
        Assert.Equal("one\n", CopyOf("one\ntorn"));
        Assert.Equal("one\ntwo\n", CopyOf("one\ntwo\n"));
        Assert.Equal("another file\n", CopyOf("another file\n"));

        string CopyOf(string text)
        {
            File.WriteAllText(Path.Combine(_there, Recording), text);
            Pulse();
            return File.ReadAllText(Path.Combine(_here, Recording));
        }
    }

    [Theory]
    [InlineData("n1/raft.recording.jsonl")]
    [InlineData("n2/../raft.recording.jsonl")]
    [InlineData("n2/journal.db")]
    [InlineData("machines.json")]
    public void A_machine_writes_only_the_shared_files_of_its_own_nodes(string name)
    {
        _mirror.Add([new FileChunk(name, "", [1], HasMore: false)], at => at);
        Assert.Empty(Directory.GetFileSystemEntries(_here));
    }

    [Fact]
    public void A_feed_file_is_deleted_on_its_machine_only_after_the_judge_has_read_it()
    {
        using var writer = new FeedWriter(FeedsThere, Plan, new NodeId("n2"));
        using var reader = new FeedReader(Path.Combine(_here, LabFiles.Feeds), Plan);
        writer.Append(new FeedEntry.Down(1, new string('x', FeedFiles.FileBytes)));
        writer.Append(new FeedEntry.Down(2, ""));
        Pulse();
        Pulse();
        Assert.Equal(2, Directory.GetFiles(FeedsThere).Length);

        Assert.Equal([1, 2], reader.Read(long.MaxValue).Select(read => ((FeedEntry.Down)read.Entry).Role));
        Pulse();
        Assert.Single(Directory.GetFiles(FeedsThere));
    }

    [Fact]
    public void An_effect_with_an_earlier_timestamp_waits_for_its_cause()
    {
        var (cause, effect) = (new FeedEntry.Down(0, "cause"), new FeedEntry.Down(0, "effect"));
        foreach (var (entry, timestamp) in new[] { (effect, 100_000L), (cause, 200_000L) })
        {
            using var writer = new FeedWriter(FeedsThere, Plan, new NodeId("n2"));
            writer.Append(entry);
            Pulse(timestamp);
        }

        using var reader = new FeedReader(Path.Combine(_here, LabFiles.Feeds), Plan);
        var seen = new List<FeedEntry>();
        Assert.Empty(reader.Read(TraceRing.TimeOf(150_000), IsEarly));
        foreach (var (_, entry) in reader.Read(long.MaxValue, IsEarly))
        {
            seen.Add(entry);
        }

        Assert.Equal([cause, effect], seen);

        bool IsEarly(FeedEntry entry) => entry == effect && !seen.Contains(cause);
    }

    [Fact]
    public void The_quickest_round_trip_gives_the_offset_until_the_clock_is_set()
    {
        var clock = new MachineClock();
        clock.Add(Reading(sent: 0, there: 90, back: 10, ahead: 5_000));
        clock.Add(Reading(sent: 200, there: 1, back: 1, ahead: 5_000));
        var best = clock.Add(Reading(sent: 400, there: 5, back: 45, ahead: 5_000));
        Assert.Equal((5_000, 1), (best.Offset.TotalMilliseconds, best.Error.TotalMilliseconds));
        Assert.InRange(best.ToOurs(10 * (70_000 + 900)), 899, 900);
        Assert.Equal(-60_000, clock.Add(Reading(sent: 600, there: 20, back: 20, ahead: -60_000)).Offset.TotalMilliseconds);

        static ClockComparison Reading(int sent, int there, int back, int ahead) => new(
            new ClockSample(DateTimeOffset.FromUnixTimeMilliseconds(sent), sent, 1_000),
            new ClockSample(DateTimeOffset.FromUnixTimeMilliseconds(sent + there + ahead), 10 * (70_000 + sent + there), 10_000),
            TimeSpan.FromMilliseconds(there + back));
    }

    [Fact]
    public void A_HOCON_file_travels_with_what_it_includes()
    {
        File.WriteAllText(Path.Combine(_here, "main.conf"), "include \"more.conf\"\n# include \"absent.conf\"\na = \"x#y\"\n");
        File.WriteAllText(Path.Combine(_here, "more.conf"), "b = 2\n");
        var config = LabHocon.ReadFile(NodeSettings.Unpack(NodeSettings.Pack(Path.Combine(_here, "main.conf")), _there)!);
        Assert.Equal(("x#y", 2), (config.GetString("a"), config.GetInt("b")));
    }

    private void Pulse(long? timestamp = null) => _mirror.Add(SharedFiles.Read(_there, FeedsThere, _mirror.Copied()), at => timestamp ?? at);
}
