using System.Net.Sockets;
using Xunit;

namespace Suite;

/// <summary>Each of these would end or spoil a process that ran all tests. They run in the order of their names.</summary>
[Trait("Kind", "Troubles")]
public sealed class Troubles
{
    private static int _runs;

    [Fact]
    public void Counts_its_runs() => Assert.Equal(1, ++_runs);

    [Fact]
    public void Exits() => Environment.Exit(7);

    [Fact]
    public void Fills_memory()
    {
        var blocks = new List<byte[]>();
        while (true)
        {
            blocks.Add(new byte[100 << 20]);
        }
    }

    [Fact]
    public Task Hangs() => new TaskCompletionSource().Task;

    [Fact]
    public void Needs_a_database() => new TcpClient("database.example", 5432).Dispose();

    [Fact]
    public void Needs_a_named_mutex() => new Mutex(false, "suite").Dispose();

    [Fact]
    public async Task Needs_a_watcher()
    {
        var created = new TaskCompletionSource();
        using var watcher = new FileSystemWatcher(Directory.CreateTempSubdirectory().FullName);
        watcher.Created += (_, _) => created.SetResult();
        watcher.EnableRaisingEvents = true;
        await File.WriteAllTextAsync(Path.Combine(watcher.Path, "new"), "");
        await created.Task.WaitAsync(TimeSpan.FromSeconds(10));
    }

    [Fact]
    public void Needs_the_date() => Assert.NotEqual(new DateTime(2030, 1, 1), DateTime.UtcNow.Date);

    [Fact]
    public void Opens_a_Unix_socket() => new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified).Dispose();

    [Fact]
    public void Overflows_its_stack() => Assert.True(Depth() > 0);

    [Fact]
    public void Packs_a_tar_file()
    {
        var folder = Directory.CreateTempSubdirectory().FullName;
        File.WriteAllText(Path.Combine(folder, "page"), "text");
        using var packed = new MemoryStream();
        System.Formats.Tar.TarFile.CreateFromDirectory(folder, packed, includeBaseDirectory: false);
        Assert.NotEqual(0, packed.Length);
    }

    [Fact]
    public void Spoils_the_next() => System.Diagnostics.Trace.AutoFlush = true;

    [Fact]
    public void Wants_nothing_spoiled() => Assert.False(System.Diagnostics.Trace.AutoFlush);

    private static int Depth() => Depth() + 1;
}

public sealed class DockerFactAttribute : FactAttribute
{
    public DockerFactAttribute() => System.Diagnostics.Process.Start("true").WaitForExit();
}

public sealed class TroublesOfListing
{
    [DockerFact]
    public void Asks_a_program_whether_to_skip()
    {
    }
}
