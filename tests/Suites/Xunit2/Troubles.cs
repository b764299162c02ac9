using System.Net.Sockets;
using Xunit;

namespace Suite;

/// <summary>Each of these would end or spoil a process that ran all tests. They run in the order of their names.</summary>
[Trait("Kind", "Troubles")]
public sealed class Troubles
{
    private static int _runs;
    private static bool _isSpoiled;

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
    public void Opens_a_UDP_socket() => new UdpClient().Dispose();

    [Fact]
    public void Overflows_its_stack() => Assert.True(Depth() > 0);

    [Fact]
    public void Spoils_the_next() => _isSpoiled = true;

    [Fact]
    public void Wants_nothing_spoiled() => Assert.False(_isSpoiled);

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
