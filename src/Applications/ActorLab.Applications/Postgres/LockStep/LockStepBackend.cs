using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>A statement that a simulation cannot wait for or hold. The message says what it does, and what to do instead.</summary>
internal sealed class RunawayStatement(string clause) : Exception(clause);

/// <summary>What a backend has done in one turn.</summary>
internal sealed class BackendTurn
{
    public MemoryStream Output { get; } = new();

    /// <summary>The backends that it has signalled, which need a turn to notice.</summary>
    public List<int> Signalled { get; } = [];

    /// <summary>When it needs a turn even if nothing happens; null for never.</summary>
    public DateTime? WakesAt { get; set; }

    public bool WaitsForLock { get; set; }

    public bool HasExited { get; set; }
}

/// <summary>The lab's side of <c>lockstep.c</c>: a real backend that runs only when told. Use it with the hooks off.</summary>
internal sealed class LockStepBackend : IDisposable
{
    /// <summary>The range of the process ids that backends believe they have.</summary>
    public const int FirstPid = 5_000_000, MaxPids = 100_000;

    private const int MaxOutputMegabytes = 64;

    /// <summary>A backend that has written this much may be waiting only for room in its socket.</summary>
    private const int FullSocket = 8 << 10;

    private static readonly TimeSpan TurnLimit = TimeSpan.FromSeconds(20);

    private readonly Socket _turns;
    private readonly Socket _client;
    private readonly List<byte> _input = [];

    /// <exception cref="SocketException">The server has ended.</exception>
    public LockStepBackend(PostgresProcess server, int pid)
    {
        Pid = pid;
        _turns = server.Connect();
        _client = server.Connect();
        _client.Blocking = false;
    }

    private enum Report : long
    {
        Waits,
        WaitsForLock,
        Signalled,
        Exits,
    }

    public int Pid { get; }

    public bool IsInputOver { get; set; }

    /// <summary>It gets these bytes in its next turn.</summary>
    public void Add(ReadOnlySpan<byte> input) => _input.AddRange(input);

    /// <summary>Lets it run until it waits. The size of the real socket's buffers makes no difference to a turn.</summary>
    /// <param name="now">What its clock shows.</param>
    /// <param name="dice">Decides its random numbers.</param>
    /// <exception cref="SocketException">It has died.</exception>
    /// <exception cref="RunawayStatement">It takes too long, or says too much.</exception>
    public BackendTurn Run(DateTime now, ulong dice)
    {
        var turn = new BackendTurn();
        var watch = Stopwatch.StartNew();
        for (var hasMore = true; hasMore && !turn.HasExited; dice = 0)
        {
            hasMore = Write() > 0 && _input.Count > 0;
            _turns.Send(MemoryMarshal.AsBytes<long>([(now - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond, (long)dice, Pid]));
            AwaitRest(turn, watch);
            hasMore |= Read(turn.Output) >= FullSocket;
        }

        return turn;
    }

    /// <summary>A backend that awaits its turn ends at once, and the server takes that for a crash.</summary>
    public void Dispose()
    {
        _turns.Dispose();
        _client.Dispose();
    }

    private int Write()
    {
        var count = _input.Count == 0 ? 0 : _client.Send(CollectionsMarshal.AsSpan(_input), SocketFlags.None, out _);
        _input.RemoveRange(0, count);
        if (IsInputOver && _input.Count == 0)
        {
            _client.Shutdown(SocketShutdown.Send);
        }

        return count;
    }

    private int Read(MemoryStream output)
    {
        var bytes = new byte[_client.Available];
        output.Write(bytes, 0, bytes.Length == 0 ? 0 : _client.Receive(bytes));
        return output.Length <= MaxOutputMegabytes << 20 ? bytes.Length : throw new RunawayStatement(
            $"returns more than {MaxOutputMegabytes} MB, which is more than a simulation carries: give the test less data");
    }

    private void AwaitRest(BackendTurn turn, Stopwatch watch)
    {
        var (report, value) = NextReport(watch);
        for (; report == Report.Signalled; (report, value) = NextReport(watch))
        {
            turn.Signalled.Add((int)value);
        }

        turn.HasExited = report == Report.Exits;
        turn.WaitsForLock = report == Report.WaitsForLock;
        turn.WakesAt = turn.HasExited || value == long.MaxValue ? null : DateTime.UnixEpoch.AddTicks(value * TimeSpan.TicksPerMicrosecond);
    }

    private (Report, long) NextReport(Stopwatch watch)
    {
        var left = TurnLimit - watch.Elapsed;
        if (left <= TimeSpan.Zero || !_turns.Poll(left, SelectMode.SelectRead))
        {
            throw new RunawayStatement($"has computed for {TurnLimit.TotalSeconds} s of real time. "
                + "That takes no virtual time, so no timeout ends it: give it less to do");
        }

        Span<long> message = stackalloc long[2];
        return _turns.Receive(MemoryMarshal.AsBytes(message)) > 0
            ? ((Report)message[0], message[1])
            : throw new SocketException((int)SocketError.ConnectionReset);
    }
}
