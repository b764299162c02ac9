namespace ActorLab.Seeded;

/// <summary>A path of which a host gets no copy of its own, with all that is below it.</summary>
/// <param name="Path">As a program knows it.</param>
/// <param name="Place">Where it is read and written.</param>
public sealed record SharedPath(string Path, string Place);

/// <summary>
/// The files of one host during one run. It starts with the real files, and whatever it changes is a copy in a folder of its own, under
/// the same path. All paths here are full ones, and all calls are real.
/// </summary>
/// <param name="folder">For the copies.</param>
/// <param name="shared">What is not copied.</param>
public sealed class VirtualDisk(string folder, IReadOnlyList<SharedPath> shared)
{
    public const long MaxCopiedBytes = 256 << 20;

    private static readonly string[] Devices = ["/dev", "/proc", "/sys"];

    private static readonly StringComparison Comparison =
        OperatingSystem.IsWindows() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;

    /// <summary>The paths at and below which only the copy counts. One that has no copy is deleted.</summary>
    private readonly HashSet<string> _changed = new(StringComparer.FromComparison(Comparison));
    private long _copiedBytes;

    /// <summary>Null unless the host may lose power in this run.</summary>
    public UnsyncedFiles? Unsynced { get; init; }

    /// <summary>Whether a path is this file or folder, or lies below it.</summary>
    public static bool IsWithin(string path, string root) =>
        path.StartsWith(root, Comparison) && (path.Length == root.Length || path[root.Length] == Path.DirectorySeparatorChar);

    /// <summary>Whether it cannot be copied. <c>/dev/shm</c> is an ordinary folder.</summary>
    public static bool IsDevice(string path) => OperatingSystem.IsWindows()
        ? WindowsPaths.IsStream(path)
        : Array.Exists(Devices, root => IsWithin(path, root)) && !IsWithin(path, "/dev/shm");

    public static void CopyContents(FileInfo file, string to)
    {
        // Reading a pipe or a socket would wait or fail.
        if (file.Length == 0)
        {
            File.WriteAllBytes(to, []);
        }
        else
        {
            file.CopyTo(to);
        }
    }

    /// <returns>Where the file or folder really is.</returns>
    public string ForReading(string path) => SharedPlace(path) ?? (IsChanged(Plain(path)) ? CopyOf(path) : path);

    /// <returns>Where it really is from now on. What is there has been copied.</returns>
    /// <exception cref="IOException">There is too much to copy.</exception>
    public string ForWriting(string path)
    {
        if (SharedPlace(path) is { } place)
        {
            return place;
        }

        var plain = Plain(path);
        if (!Path.IsPathRooted(plain) || IsDevice(plain))
        {
            return path;
        }

        if (!IsChanged(plain))
        {
            if (Path.GetDirectoryName(plain) is { } parent && Directory.Exists(parent))
            {
                Directory.CreateDirectory(CopyOf(parent));
            }

            Copy(plain, isDeep: true);
        }

        return CopyOf(path);
    }

    /// <returns>A real folder with the same entries.</returns>
    /// <inheritdoc cref="ForWriting" path="/exception"/>
    public string ForListing(string path)
    {
        var plain = Plain(path);
        if (SharedPlace(path) is null && !IsChanged(plain) && Directory.Exists(CopyOf(plain)))
        {
            foreach (var entry in Directory.GetFileSystemEntries(plain))
            {
                Copy(entry, isDeep: false);
            }

            return CopyOf(path);
        }

        return ForReading(path);
    }

    public bool IsCopy(string realPath) => realPath.StartsWith($"{folder}{Path.DirectorySeparatorChar}", Comparison);

    private static string Plain(string path) => Path.TrimEndingDirectorySeparator(path);

    private string CopyOf(string path) => OperatingSystem.IsWindows() ? WindowsPaths.Below(folder, path) : folder + path;

    private string? SharedPlace(string path) =>
        shared.FirstOrDefault(one => IsWithin(path, one.Path)) is { } found ? found.Place + path[found.Path.Length..] : null;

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
            Directory.CreateDirectory(CopyOf(path));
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

        CopyContents(file, CopyOf(file.FullName));
    }
}
