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

    private sealed class Screen : TextWriter
    {
        private const int MaxLine = 4_000;

        private readonly StringBuilder _line = new();

        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value)
        {
            if (value == '\n' && HookSwitch.IsOn)
            {
                World.Current.Process.Print?.Invoke(_line.ToString());
                _line.Clear();
            }
            else if (value != '\r' && _line.Length < MaxLine && HookSwitch.IsOn)
            {
                _line.Append(value);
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
