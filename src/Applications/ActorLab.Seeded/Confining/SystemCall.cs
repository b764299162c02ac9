using System.Runtime.InteropServices;
using System.Text;
using static ActorLab.Seeded.LibC;

namespace ActorLab.Seeded;

/// <summary>What becomes of a stopped call. These are the fields of <c>struct seccomp_notif_resp</c> after its id.</summary>
public readonly record struct CallAnswer(long Value, int Error, uint Flags)
{
    public static readonly CallAnswer GoOn = new(0, 0, 1);
    public static readonly CallAnswer Denied = new(0, -CallFilter.AccessDenied, 0);
    public static readonly CallAnswer ConnectionRefused = new(0, -111, 0);

    /// <summary>The call does nothing, and seems to have succeeded.</summary>
    public static CallAnswer Pretend(long result) => new(result, 0, 0);
}

/// <summary>A system call that Linux has stopped, because a <see cref="CallFilter"/> says that its listener decides.</summary>
/// <param name="Number">Which call it is.</param>
/// <param name="Thread">The caller.</param>
/// <param name="Arguments">All six. A pointer among them points into the caller's memory.</param>
public sealed unsafe record SystemCall(int Number, int Thread, long[] Arguments)
{
    public const int Control = 16, CurrentFolder = -100;

    /// <summary>Answers the calls that arrive at a listener until no thread has its filter any more, and then closes it.</summary>
    public static void Serve(int listener, Func<SystemCall, CallAnswer> decide)
    {
        const int poll = 7, readable = 1, hungUp = 0x10, stayOnCallersProcessor = 1;
        const int receive = unchecked((int)0xC050_2100), send = unchecked((int)0xC018_2101), setFlags = 0x4008_2104;
        _ = syscall(Control, listener, setFlags, stayOnCallersProcessor, 0);
        while (true)
        {
            var waiting = new Waiting(listener, readable, 0);
            _ = syscall(poll, (nint)(&waiting), 1, -1, 0);
            if ((waiting.Found & hungUp) != 0)
            {
                _ = close(listener);
                return;
            }

            // Receiving fails if a signal has interrupted the caller meanwhile. It then asks again.
            var call = default(Notification);
            if ((waiting.Found & readable) != 0 && syscall(Control, listener, receive, (nint)(&call), 0) == 0)
            {
                var reply = new Reply(call.Id, decide(new(call.Number, call.Thread, new Span<long>(call.Arguments, 6).ToArray())));
                _ = syscall(Control, listener, send, (nint)(&reply), 0);
            }
        }
    }

    /// <returns>Fewer bytes where the caller's memory ends, and null if it cannot be read.</returns>
    public byte[]? Read(long address, int length)
    {
        var memory = open($"/proc/{Thread}/mem", CloseOnExec);
        var buffer = stackalloc byte[length];
        var count = (int)pread(memory, buffer, length, address);
        _ = close(memory);
        return count < 0 ? null : new Span<byte>(buffer, count).ToArray();
    }

    /// <returns>Null if the caller's memory cannot be read.</returns>
    public string? ReadText(long address) => Read(address, 4_096) is { } bytes ? TextOf(bytes) : null;

    /// <summary>The text before the first zero.</summary>
    public static string TextOf(ReadOnlySpan<byte> bytes) =>
        Encoding.UTF8.GetString(bytes.IndexOf((byte)0) is >= 0 and var end ? bytes[..end] : bytes);

    /// <summary>The path by which this process reaches what the caller means.</summary>
    public string PathFor(int descriptor, string path)
    {
        var own = $"/proc/{Thread}";
        var start = descriptor == CurrentFolder ? $"{own}/cwd" : $"{own}/fd/{descriptor}";
        return path.Split('/', 4) switch
        {
            [""] => start,
            ["", "proc", "self" or "thread-self", var rest] => $"{own}/{rest}",
            ["", "dev", "fd", var rest] => $"{own}/fd/{rest}",
            ["", "dev", "stdout"] => $"{own}/fd/1",
            ["", "dev", "stderr"] => $"{own}/fd/2",
            _ => Path.Combine(start, path),
        };
    }

    /// <summary>The layout of <c>struct seccomp_notif</c>.</summary>
    [StructLayout(LayoutKind.Explicit)]
    private struct Notification
    {
        [FieldOffset(0)]
        public ulong Id;

        [FieldOffset(8)]
        public int Thread;

        [FieldOffset(16)]
        public int Number;

        [FieldOffset(32)]
        public fixed long Arguments[6];
    }

    /// <summary>The layout of <c>struct seccomp_notif_resp</c>.</summary>
    private readonly record struct Reply(ulong Id, CallAnswer Answer);

    /// <summary>The layout of <c>struct pollfd</c>.</summary>
    private record struct Waiting(int Descriptor, short Wanted, short Found);
}
