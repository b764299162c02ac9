using System.Buffers.Binary;
using System.Diagnostics;

namespace ActorLab.Cluster;

/// <summary>
/// Where feeds are kept. Each start of a scenario in a process writes a stream of numbered files. An entry is its length, a
/// timestamp of the monotonic clock that all processes of a machine share, and a <see cref="FeedEntry"/>.
/// </summary>
public static class FeedFiles
{
    internal const int HeadBytes = sizeof(int) + sizeof(long);
    internal const int MaxPayload = 16 << 20;

    /// <summary>A file ends with the entry that brings it to this size.</summary>
    internal const int FileBytes = 4 << 20;

    public const string Extension = ".turns";
    private const string FirstFile = ".0" + Extension;

    /// <summary>Deletes the feeds of one run, or of all.</summary>
    public static void Delete(string folder, ScenarioPlan? plan = null)
    {
        try
        {
            foreach (var file in Directory.GetFiles(folder, $"{(plan is null ? "" : PrefixOf(plan))}*{Extension}"))
            {
                File.Delete(file);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // There is no folder yet, or it is not ours to change.
        }
    }

    /// <summary>How many of these bytes, from the first on, are whole entries.</summary>
    public static int WholeLength(ReadOnlySpan<byte> bytes)
    {
        var whole = 0;
        while (FirstLength(bytes[whole..]) is { } length)
        {
            whole += length;
        }

        return whole;
    }

    /// <summary>Replaces the timestamps of entries that another machine wrote.</summary>
    public static void Retime(Span<byte> entries, Func<long, long> translate)
    {
        for (; FirstLength(entries) is { } length; entries = entries[length..])
        {
            var timestamp = entries[sizeof(int)..];
            BinaryPrimitives.WriteInt64LittleEndian(timestamp, translate(BinaryPrimitives.ReadInt64LittleEndian(timestamp)));
        }
    }

    internal static string NewStream(string folder, ScenarioPlan plan, NodeId node) =>
        Path.Combine(folder, $"{PrefixOf(plan)}{node}.{Stopwatch.GetTimestamp()}");

    /// <summary>The streams whose first file is still there.</summary>
    internal static IEnumerable<string> Streams(string folder, ScenarioPlan plan) =>
        !Directory.Exists(folder) ? [] : Directory.GetFiles(folder, $"{PrefixOf(plan)}*{FirstFile}").Select(file => file[..^FirstFile.Length]);

    internal static string PathOf(string stream, int file) => $"{stream}.{file}{Extension}";

    private static int? FirstLength(ReadOnlySpan<byte> bytes) =>
        BinaryPrimitives.TryReadInt32LittleEndian(bytes, out var length) && length > 0 && length <= bytes.Length - HeadBytes ? HeadBytes + length : null;

    private static string PrefixOf(ScenarioPlan plan) => $"{Uri.EscapeDataString(plan.Disks)}@";
}
