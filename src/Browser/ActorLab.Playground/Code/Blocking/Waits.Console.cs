using System.Runtime.CompilerServices;

namespace ActorLab.Playground;

// The reader types whole lines. What Read and ReadKey leave of a line is kept for the next read of that process.
public static partial class Waits
{
    private static readonly ConditionalWeakTable<object, Queue<char>> Unread = [];

    /// <summary>Gives the next line that the reader types for the running process; null at the end of the input.</summary>
    public static Func<Task<string?>> NextLine { get; set; } = () => Task.FromResult<string?>(null);

    /// <summary>Identifies the running process. By default, each value of <see cref="NextLine"/> counts as one process.</summary>
    public static Func<object> RunningProcess { get; set; } = () => NextLine;

    public static async Task<string?> ReadLineYielding()
    {
        if (await TypedCharacters().ConfigureAwait(false) is not { } typed)
        {
            return null;
        }

        var line = new string([.. typed.TakeWhile(character => character != '\n')]);
        for (var count = 0; count <= line.Length; count++)
        {
            typed.Dequeue();
        }

        return line;
    }

    /// <summary>Like the console's own reader, it cannot be cancelled once it has begun.</summary>
    public static ValueTask<string?> ReadLineYielding(CancellationToken cancellationToken) =>
        cancellationToken.IsCancellationRequested ? ValueTask.FromCanceled<string?>(cancellationToken) : new(ReadLineYielding());

    public static async Task<int> ReadYielding() => await TypedCharacters().ConfigureAwait(false) is { } typed ? typed.Dequeue() : -1;

    /// <summary>Gives the next typed character. Only an empty line is Enter, because every line ends with that key.</summary>
    public static async Task<ConsoleKeyInfo> ReadKeyYielding(bool intercept = false)
    {
        _ = intercept; // The page has already shown the line.
        var typed = await TypedCharacters().ConfigureAwait(false)
            ?? throw new InvalidOperationException("Cannot read a key, because the input has ended.");
        var character = typed.Dequeue();
        if (character == '\n')
        {
            return new ConsoleKeyInfo('\r', ConsoleKey.Enter, shift: false, alt: false, control: false);
        }

        if (typed.Peek() == '\n')
        {
            typed.Dequeue();
        }

        var hasKey = char.IsAsciiLetterOrDigit(character) || character is ' ' or '\t' or '\e';
        var key = hasKey ? (ConsoleKey)char.ToUpperInvariant(character) : ConsoleKey.None;
        return new ConsoleKeyInfo(character, key, char.IsAsciiLetterUpper(character), alt: false, control: false);
    }

    /// <returns>At least one character, the last of them a line feed; null at the end of the input.</returns>
    private static async Task<Queue<char>?> TypedCharacters()
    {
        var typed = Unread.GetOrCreateValue(RunningProcess());
        if (typed.Count == 0 && await NextLine().ConfigureAwait(false) is { } line)
        {
            foreach (var character in $"{line}\n")
            {
                typed.Enqueue(character);
            }
        }

        return typed.Count == 0 ? null : typed;
    }
}
