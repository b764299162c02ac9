using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Reads what is new in the files that the console keeps copies of: feeds, recordings and logs. All of them only grow.</summary>
internal static partial class SharedFiles
{
    /// <summary>Small enough to cross a slow wireless network well within the time limit of a pulse.</summary>
    private const int BytesPerPulse = 512 << 10;

    /// <summary>A single line or entry that is larger than a pulse's share travels alone, up to this size.</summary>
    private const int MaxEntryBytes = 32 << 20;
    private const int TagBytes = 4_096;

    /// <summary>The node that writes a shared file; null for any other path.</summary>
    public static string? NodeOf(string name) => Shared().Match(name) is { Success: true } match ? match.Groups["node"].Value : null;

    public static bool IsFeed(string name) => name.EndsWith(FeedFiles.Extension, StringComparison.Ordinal);

    /// <summary>Feeds come first, because the live verdict waits for them. Those that the judge has consumed are deleted.</summary>
    public static List<FileChunk> Read(string disks, string feeds, IReadOnlyDictionary<string, long> copied)
    {
        var chunks = new List<FileChunk>();
        var room = BytesPerPulse;
        foreach (var (name, path) in Below(feeds, $"{LabFiles.Feeds}/").Concat(Below(disks, "")))
        {
            try
            {
                if (IsFeed(name) && copied.GetValueOrDefault(FileChunk.KeyOf(name, "")) == FileChunk.Consumed)
                {
                    File.Delete(path);
                    continue;
                }

                chunks.Add(Next(name, path, copied, room));
                room -= chunks[^1].Bytes.Length;
            }
            catch (FileNotFoundException)
            {
                // A log was rolled away since it was listed.
            }
        }

        return chunks;
    }

    private static IEnumerable<(string Name, string Path)> Below(string folder, string prefix) =>
        from path in Directory.Exists(folder) ? Directory.GetFiles(folder, "*", SearchOption.AllDirectories) : []
        let name = prefix + Path.GetRelativePath(folder, path).Replace('\\', '/')
        where NodeOf(name) is not null
        select (name, path);

    private static FileChunk Next(string name, string path, IReadOnlyDictionary<string, long> copied, int room)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        var tag = IsFeed(name) ? "" : TagOf(file);
        var offset = copied.GetValueOrDefault(FileChunk.KeyOf(name, tag));
        var left = file.Length - offset;
        if (left <= 0 || room <= 0)
        {
            return new FileChunk(name, tag, [], HasMore: left > 0);
        }

        for (var size = BytesPerPulse; ; size *= 2)
        {
            var bytes = Slice(file, offset, (int)Math.Min(size, left));
            var whole = IsFeed(name) ? FeedFiles.WholeLength(bytes) : bytes.LastIndexOf((byte)'\n') + 1;
            if (whole > 0 || size >= Math.Min(left, MaxEntryBytes))
            {
                return new FileChunk(name, tag, bytes[..whole].ToArray(), HasMore: whole > 0 && size < left);
            }
        }
    }

    /// <summary>A hash of the first line, which holds the time at which the file was begun.</summary>
    private static string TagOf(FileStream file)
    {
        var head = Slice(file, 0, TagBytes);
        return Convert.ToHexString(SHA256.HashData(head.IndexOf((byte)'\n') is >= 0 and var end ? head[..end] : head), 0, 8);
    }

    private static Span<byte> Slice(FileStream file, long offset, int count)
    {
        var bytes = new byte[count];
        file.Position = offset;
        return bytes.AsSpan(0, file.ReadAtLeast(bytes, count, throwOnEndOfStream: false));
    }

    [GeneratedRegex("""
        ^( turns/[\w%.~-]{1,150}@(?<node>n[1-9])\.\d{1,20}\.\d{1,9}\.turns
         | (?<node>n[1-9])/[\w%.:~-]{1,150}\.recording(\.\d{1,9})?\.jsonl
         | (?<node>n[1-9])/logs/n[1-9](_\d{1,9})?\.clef
         | output/(?<node>n[1-9])(\.1)?\.log )\z
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Shared();
}
