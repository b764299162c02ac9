using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Programs;

/// <summary>
/// Hands out ranges of keys that the nodes have not seen. A file beside their folders remembers the next one for as long as these hold
/// data. Safe for any thread.
/// </summary>
public sealed class FreshKeys
{
    /// <summary>A number from here on that is sent by hand is so far away that no range is skipped for it.</summary>
    private const long FarAway = 1_000_000_000;

    /// <summary>Ranges begin at multiples of this, so that a reader sees the workload's own number in a key.</summary>
    private const long Step = 100_000;

    private readonly Lock _lock = new();
    private readonly string _file;
    private long _next;

    /// <param name="folders">Has the nodes' folders.</param>
    /// <exception cref="BadInput">It cannot be read.</exception>
    public FreshKeys(string folders)
    {
        _file = Path.Combine(folders, "next-keys");
        try
        {
            if (Directory.CreateDirectory(folders).EnumerateDirectories().Any(node => node.EnumerateFileSystemInfos().Any()))
            {
                var text = File.Exists(_file) ? File.ReadAllText(_file) : "";
                _next = int.TryParse(text, CultureInfo.InvariantCulture, out var next) ? Math.Max(1, next) : 1;
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw DataFolder.Unreadable(folders, e);
        }
    }

    /// <returns>The first key of a range; 0 only for nodes that have no data at all.</returns>
    public long Take(long size)
    {
        lock (_lock)
        {
            var first = _next * Step;
            Save(_next + (size / Step) + 1);
            return first;
        }
    }

    /// <summary>Any number in a request that is sent by hand may be a key.</summary>
    public void Avoid(JsonObject request)
    {
        lock (_lock)
        {
            Save(Math.Max(_next, (NumbersIn(request).Where(number => number < FarAway).Append(0).Max() / Step) + 1));
        }
    }

    private static IEnumerable<long> NumbersIn(JsonNode? json) => json switch
    {
        JsonObject fields => fields.SelectMany(field => NumbersIn(field.Key).Concat(NumbersIn(field.Value))),
        JsonArray items => items.SelectMany(NumbersIn),
        _ => KeyRange.NumberOf(json) is { } number ? [number] : [],
    };

    private void Save(long next)
    {
        _next = next;
        try
        {
            File.WriteAllText(_file, next.ToString(CultureInfo.InvariantCulture));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The disk is full. This lab still knows the number.
        }
    }
}
