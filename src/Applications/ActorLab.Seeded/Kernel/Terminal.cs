using System.Text;

namespace ActorLab.Seeded;

/// <summary>The console of simulated processes: lines go to the process that writes them, and nobody ever types.</summary>
internal static class Terminal
{
    public static void Install()
    {
        var screen = new Screen();
        Console.SetOut(screen);
        Console.SetError(screen);
        Console.SetIn(new Keyboard());
    }

    /// <summary>Standard input as a stream. The real one carries the jobs of the worker.</summary>
    public sealed class SilentInput : MemoryStream
    {
        public override int Read(byte[] buffer, int offset, int count) => ReadByte();

        public override int ReadByte()
        {
            World.Current.Halt();
            return -1;
        }

        public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
            new TaskCompletionSource<int>().Task;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            new(new TaskCompletionSource<int>().Task);
    }

    private sealed class Screen : TextWriter
    {
        private const int MaxLine = 4_000;

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => Write(new ReadOnlySpan<char>(in value));

        public override void Write(string? value) => Write(value.AsSpan());

        public override void Write(char[] buffer, int index, int count) => Write(buffer.AsSpan(index, count));

        public override void Write(ReadOnlySpan<char> buffer)
        {
            if (!HookSwitch.IsOn)
            {
                return;
            }

            var process = World.Current.Process;
            var line = process.OpenLine;
            foreach (var range in buffer.Split('\n'))
            {
                var part = buffer[range].TrimEnd('\r');
                line.Append(part[..Math.Min(part.Length, MaxLine - line.Length)]);
                if (range.End.Value < buffer.Length)
                {
                    process.Print?.Invoke(line.ToString());
                    line.Clear();
                }
            }
        }
    }

    private sealed class Keyboard : TextReader
    {
        /// <summary>Waits forever. It releases the console's lock, so that other processes can wait here too.</summary>
        public override int Read()
        {
            Monitor.Wait(Console.In);
            return -1;
        }
    }
}
