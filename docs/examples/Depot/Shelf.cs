using System.Text.Json;

namespace Depot;

/// <summary>Lists in the files of one node, with a line of JSON for each entry.</summary>
public sealed class Shelf(Mistake mistake)
{
    private readonly string _folder = Directory.CreateDirectory("shelf").Name;
    private readonly Lock _gate = new();

    public T[] Read<T>(string list)
    {
        var path = PathOf(list);
        return File.Exists(path) ? [.. File.ReadAllLines(path).Select(line => JsonSerializer.Deserialize<T>(line)!)] : [];
    }

    /// <summary>A rename replaces the old file in one step. But it can reach the disk before data that was not synced.</summary>
    public void Change<T>(string list, Func<T[], T[]> change)
    {
        lock (_gate)
        {
            var draft = $"{PathOf(list)}.new";
            using (var file = File.Create(draft))
            {
                var lines = change(Read<T>(list)).Select(entry => $"{JsonSerializer.Serialize(entry)}\n");
                file.Write(System.Text.Encoding.UTF8.GetBytes(string.Concat(lines)));
                file.Flush(flushToDisk: mistake != Mistake.RenameBeforeSync);
            }

            File.Move(draft, PathOf(list), overwrite: true);
        }
    }

    private string PathOf(string list) => Path.Combine(_folder, $"{Uri.EscapeDataString(list)}.jsonl");
}
