using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace ActorLab.Programs;

/// <summary>A program's standard input. One thread writes, and any may ask how far the program has read.</summary>
internal sealed class NodeInput(Stream pipe) : IDisposable
{
    private const int BatchBytes = 32 << 10;
    private const nuint BytesInPipe = 0x541B; // FIONREAD

    private readonly MemoryStream _batch = new();
    private long _written;
    private volatile bool _isWriting;
    private volatile bool _isBroken;

    /// <summary>
    /// How many bytes the program has read, and whether more are waiting. Elsewhere than on Linux, the pipe counts as read.
    /// </summary>
    public (long Read, bool IsBehind) Progress
    {
        get
        {
            var (written, unread) = (Interlocked.Read(ref _written), 0);
            if (OperatingSystem.IsLinux() && pipe is PipeStream { IsConnected: true } open)
            {
                _ = Control(open.SafePipeHandle, BytesInPipe, ref unread);
            }

            return (written - unread, unread > 0 || _isWriting || _isBroken);
        }
    }

    public void Add(Message message)
    {
        message.WriteTo(_batch);
        if (_batch.Length >= BatchBytes)
        {
            Flush();
        }
    }

    /// <summary>Blocks while the pipe is full.</summary>
    public void Flush()
    {
        try
        {
            _isWriting = _batch.Length > 0;
            pipe.Write(_batch.GetBuffer().AsSpan(0, (int)_batch.Length));
            pipe.Flush();
            Interlocked.Add(ref _written, _batch.Length);
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            _isBroken = true; // it has closed its input, or has ended
        }
        finally
        {
            _isWriting = false;
            _batch.SetLength(0);
            _batch.Capacity = Math.Min(_batch.Capacity, 4 * BatchBytes);
        }
    }

    public void Dispose() => pipe.Dispose();

    [DllImport("libc", EntryPoint = "ioctl")]
    private static extern int Control(SafeHandle pipe, nuint request, ref int answer);
}
