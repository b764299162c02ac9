using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Keeps copies of one machine's <see cref="SharedFiles"/> in the lab's folder, where the files of local nodes are.</summary>
/// <param name="root">The lab's folder.</param>
/// <param name="hosts">Whether a node is on that machine. Files of other nodes are ignored.</param>
public sealed class FileMirror(string root, Func<string, bool> hosts)
{
    private const int MaxFiles = 10_000;
    private const long MaxBytes = 16L << 30;

    private readonly Dictionary<string, (string Tag, long Length)> _copies = new(StringComparer.Ordinal);

    /// <summary>The judge deletes the feed files that it has read. Passing that on keeps a node's limit on unread files in force.</summary>
    public Dictionary<string, long> Copied() => _copies.ToDictionary(
        copy => FileChunk.KeyOf(copy.Key, copy.Value.Tag),
        copy => SharedFiles.IsFeed(copy.Key) && !File.Exists(Path.Combine(root, copy.Key)) ? FileChunk.Consumed : copy.Value.Length);

    public bool Takes(FileChunk chunk) => chunk.Bytes.Length > 0 && SharedFiles.NodeOf(chunk.Name) is { } node && hosts(node);

    /// <param name="files">All that the machine has.</param>
    /// <param name="retime">Translates the timestamps in feeds.</param>
    /// <exception cref="IOException">A copy cannot be written. The next pulse asks for the same bytes again.</exception>
    public void Add(IReadOnlyList<FileChunk> files, Func<long, long> retime)
    {
        // Old logs and feeds go with their originals. A recording stays: this may be its last copy.
        foreach (var gone in _copies.Keys.Except(files.Select(file => file.Name)).Where(name => !name.EndsWith(".jsonl", StringComparison.Ordinal)).ToList())
        {
            File.Delete(Path.Combine(root, gone));
            _copies.Remove(gone);
        }

        foreach (var chunk in files.Where(Takes))
        {
            if (SharedFiles.IsFeed(chunk.Name))
            {
                FeedFiles.Retime(chunk.Bytes, retime);
            }

            Append(chunk);
        }
    }

    private void Append(FileChunk chunk)
    {
        if (_copies.Count >= MaxFiles || _copies.Values.Sum(one => one.Length) >= MaxBytes)
        {
            throw new IOException($"Its copies have reached the limit of {MaxFiles:N0} files or {MaxBytes >> 30} GiB.");
        }

        var offset = _copies.TryGetValue(chunk.Name, out var copy) && copy.Tag == chunk.Tag ? copy.Length : 0;
        var path = Path.Combine(root, chunk.Name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        file.SetLength(offset);
        file.Position = offset;
        file.Write(chunk.Bytes);
        _copies[chunk.Name] = (chunk.Tag, file.Position);
    }
}
