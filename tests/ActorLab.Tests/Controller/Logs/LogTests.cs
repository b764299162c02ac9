using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Logs;

public sealed class LogTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-logs-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Causes_come_first_whatever_the_clocks_show() => Assert.All(Seeds.Of(50), seed =>
    {
        var dice = new Random((int)seed);
        var vectors = Enumerable.Range(0, 6).Select(_ => new long[6]).ToArray();
        var lines = new List<LogLine>();
        for (var i = 0; i < 60; i++)
        {
            var role = dice.Next(6);
            vectors[role] = [.. vectors[role].Zip(vectors[dice.Next(6)], Math.Max)];
            vectors[role][role]++;
            lines.Add(Line($"n{role / 2}", dice.Next(1_000), role, vectors[role]));
        }

        lines.RemoveAll(_ => dice.Next(3) == 0); // most turns write no line
        var merged = LogOrder.Of(lines.OrderBy(line => line.Node));
        Assert.Equal(lines.OrderBy(line => line.Node), merged.OrderBy(line => line.Node));
        Assert.All(merged, (line, i) => Assert.DoesNotContain(merged.Skip(i + 1), later => later.Clock!.Ticks.Zip(line.Clock!.Ticks).All(t => t.First <= t.Second)));
    });

    [Fact]
    public void Concurrent_lines_go_by_time_even_after_a_clock_was_set_back() => Assert.Equal(
        [1, 900, 2, 3], LogOrder.Of([Line("n1", 900, 0, 1, 0), Line("n1", 2, 0, 2, 0), Line("n2", 1, 1, 0, 1), Line("n2", 3, 1, 0, 2)]).Select(line => line.At));

    [Fact]
    public void A_cause_that_was_written_or_read_late_still_comes_first()
    {
        var (cause, effect, follower) = (Line("n1", 2, 0, 1, 0), Line("n1", 1, 1, 1, 1), new LogFollower());
        var (before, later) = (new LogLine(0, "n1", "node", "info", "started"), Line("n1", 3, 0, 2, 0));
        Assert.Empty(follower.Next([effect]));
        Assert.Equal([cause, effect, before], follower.Next([before, cause, later]));
        Assert.Equal([later], follower.Next([]));
    }

    [Fact]
    public void A_reader_keeps_its_place_across_new_files_restarts_and_torn_lines()
    {
        var position = 0L;
        for (var i = 0; i < 30; i++)
        {
            using (var files = new LogFiles(_folder, fileBytes: 300))
            {
                files.Append(Line("n1", i, 0, i));
            }

            File.AppendAllText(Directory.GetFiles(_folder).Max()!, i % 3 == 0 ? "{}\n{\"at\":" : "");
            (var lines, position) = LogFiles.Read(_folder, position);
            Assert.Equal(i, Assert.Single(lines).At);
        }

        Assert.Equal(4, Directory.GetFiles(_folder).Length);
        Assert.Equal((true, false), (LogFiles.Read(_folder, 0).HasGap, LogFiles.Read(_folder, position).HasGap));
        Assert.Equal(29, LogFiles.Read(_folder, long.MaxValue).Lines[^1].At);
    }

    [Fact]
    public void Too_many_notes_are_left_out_for_the_rest_of_the_second()
    {
        var (time, self) = (new SetTime(), Address.Parse("n1/role"));
        using var log = new EventLog(_folder, self.Node, () => 0, time);
        using var clock = new RoleClock(new ClockRoles("start", [$"{self}"]), self);
        for (var i = 0; i < 2 * EventLog.MaxNotesPerSecond; i++)
        {
            log.Note("role", "note", clock, clock.Tick());
        }

        time.Seconds++;
        log.Note("role", "request r-1: again", clock, clock.Tick());
        Assert.Equal([("warn", null), ("info", "r-1")], log.Read(0).Lines.Skip(EventLog.MaxNotesPerSecond).Select(line => (line.Level, line.Request)));
    }

    [Theory]
    [InlineData("collector")]
    [InlineData("/a/path")]
    [InlineData("ftp://127.0.0.1")]
    [InlineData("http://user:secret@127.0.0.1")]
    public void Only_a_plain_http_url_parses_as_an_endpoint(string text) => Assert.Throws<BadInput>(() => LogPalette.ParseEndpoint(text));

    private static LogLine Line(string node, long at, int role, params long[] ticks) => new(at, node, "role", "info", "text", Clock: new LogClock("start", role, ticks));

    private sealed class SetTime : TimeProvider
    {
        public long Seconds { get; set; }

        public override long GetTimestamp() => Seconds * TimestampFrequency;
    }
}
