using System.Text;

namespace ActorLab.Cluster;

/// <summary>Reads what a child prints, in bounded memory however much that is.</summary>
public static class ChildOutput
{
    /// <summary>The rest of a longer line is left out.</summary>
    public const int MaxLineBytes = 64 << 10;

    /// <summary>Gives each line that is not empty, on a thread of its own.</summary>
    public static Task Follow(StreamReader pipe, Action<string> line, int maxLineBytes = MaxLineBytes)
    {
        var reader = new LineReader(pipe.BaseStream, maxLineBytes);
        return Task.Factory.StartNew(
            () => reader.ReadAll(Give, Give), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        void Give(ReadOnlySpan<byte> bytes) => line(Encoding.UTF8.GetString(bytes));
    }

    /// <summary>The first and the last lines, with about so many letters at each end. No line is longer than that either.</summary>
    public static async Task<List<string>> Ends(StreamReader pipe, int letters)
    {
        var first = new List<string>();
        var last = new Queue<string>();
        var inFirst = 0;
        var inLast = 0;
        await Follow(pipe, Keep, letters).ConfigureAwait(false);
        return [.. first, .. last];

        void Keep(string line)
        {
            if (inFirst < letters)
            {
                first.Add(line);
                inFirst += line.Length;
                return;
            }

            last.Enqueue(line);
            inLast += line.Length;
            while (inLast > letters)
            {
                inLast -= last.Dequeue().Length;
            }
        }
    }
}
