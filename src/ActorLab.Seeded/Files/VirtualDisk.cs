namespace ActorLab.Seeded;

/// <summary>
/// The files of one host during one run. It starts with the real files, and whatever it changes is a copy in a folder of its own, under
/// the same path. All paths here are full ones, and all calls are real.
/// </summary>
/// <param name="folder">For the copies.</param>
/// <param name="realPaths">What is written in place, with all that is below it.</param>
internal sealed class VirtualDisk(string folder, IReadOnlyList<string> realPaths)
{
    private const long MaxCopiedBytes = 256 << 20;

    private static readonly string[] Devices = ["/dev", "/proc", "/sys"];

    /// <summary>The paths at and below which only the copy counts. One that has no copy is deleted.</summary>
    private readonly HashSet<string> _changed = [];
    private long _copiedBytes;

    /// <returns>Where the file or folder really is.</returns>
    public string ForReading(string path) => IsChanged(Plain(path)) ? folder + path : path;

    /// <returns>Where it really is from now on. What is there has been copied.</returns>
    /// <exception cref="IOException">There is too much to copy.</exception>
    public string ForWriting(string path)
    {
        var plain = Plain(path);
        if (!plain.StartsWith('/')
            || Devices.Concat(realPaths).Any(real => plain == real || plain.StartsWith($"{real}/", StringComparison.Ordinal)))
        {
            return path;
        }

        if (!IsChanged(plain))
        {
            if (Path.GetDirectoryName(plain) is { } parent && Directory.Exists(parent))
            {
                Directory.CreateDirectory(folder + parent);
            }

            Copy(plain, isDeep: true);
        }

        return folder + path;
    }

    /// <returns>A real folder with the same entries.</returns>
    /// <inheritdoc cref="ForWriting" path="/exception"/>
    public string ForListing(string path)
    {
        var plain = Plain(path);
        if (!IsChanged(plain) && Directory.Exists(folder + plain))
        {
            foreach (var entry in Directory.GetFileSystemEntries(plain))
            {
                Copy(entry, isDeep: false);
            }

            return folder + path;
        }

        return ForReading(path);
    }

    public bool IsCopy(string realPath) => realPath.StartsWith($"{folder}/", StringComparison.Ordinal);

    private static string Plain(string path) => Path.TrimEndingDirectorySeparator(path);

    private bool IsChanged(string path)
    {
        for (var part = path; part is not null && _changed.Count > 0; part = Path.GetDirectoryName(part))
        {
            if (_changed.Contains(part))
            {
                return true;
            }
        }

        return false;
    }

    /// <param name="path">Need not exist.</param>
    /// <param name="isDeep">If not, a folder gets only an empty entry, and its real contents still count.</param>
    private void Copy(string path, bool isDeep)
    {
        if (_changed.Contains(path))
        {
            return;
        }

        if (Directory.Exists(path))
        {
            Directory.CreateDirectory(folder + path);
            if (!isDeep)
            {
                return;
            }

            foreach (var entry in Directory.GetFileSystemEntries(path))
            {
                Copy(entry, isDeep);
            }
        }
        else if (new FileInfo(path) is { Exists: true } file)
        {
            CopyFile(file);
        }

        _changed.Add(path);
    }

    private void CopyFile(FileInfo file)
    {
        _copiedBytes += file.Length;
        if (_copiedBytes > MaxCopiedBytes)
        {
            throw new IOException(
                $"A simulated node may change at most {MaxCopiedBytes >> 20} MB of real files, and {file} is beyond that.");
        }

        // Reading a pipe or a socket would wait or fail.
        if (file.Length == 0)
        {
            File.WriteAllBytes(folder + file.FullName, []);
        }
        else
        {
            file.CopyTo(folder + file.FullName);
        }
    }
}
