using ActorLab.Controller;

namespace ActorLab.Tests.Lab;

/// <summary>What a node prints is kept, but not without end.</summary>
public sealed class RotatingFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-test-").FullName;

    private string Log => Path.Combine(_folder, "n1.log");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_last_lines_are_in_two_files_of_bounded_length()
    {
        using (var log = new StreamWriter(new RotatingFile(Log, limit: 1_000)) { AutoFlush = true })
        {
            for (var i = 0; i < 500; i++)
            {
                log.WriteLine($"line {i}");
            }
        }

        Assert.Equal(["n1.1.log", "n1.log"], Directory.GetFiles(_folder).Select(Path.GetFileName).Order(StringComparer.Ordinal));
        string[] lines = [.. File.ReadLines(RotatingFile.OlderOf(Log)), .. File.ReadLines(Log)];
        Assert.Equal(Enumerable.Range(500 - lines.Length, lines.Length).Select(i => $"line {i}"), lines);
        Assert.All(Directory.GetFiles(_folder), file => Assert.InRange(new FileInfo(file).Length, 1, 1_010));
    }

    [Fact]
    public void A_line_is_never_split_however_long_it_is()
    {
        using (var log = new StreamWriter(new RotatingFile(Log, limit: 10)) { AutoFlush = true })
        {
            log.WriteLine("short");
            log.WriteLine(new string('x', 5_000));
            log.WriteLine("last");
        }

        Assert.Equal(["short", new string('x', 5_000)], File.ReadLines(RotatingFile.OlderOf(Log)));
        Assert.Equal(["last"], File.ReadLines(Log));
    }

    [Fact]
    public void What_an_earlier_process_printed_stays()
    {
        File.WriteAllText(Log, "before\n");
        using (var log = new StreamWriter(new RotatingFile(Log, limit: 1_000)) { AutoFlush = true })
        {
            log.WriteLine("after");
        }

        Assert.Equal(["before", "after"], File.ReadLines(Log));
    }
}
