using System.Collections.Concurrent;

namespace ActorLab.Seeded;

/// <summary>The folder with the private copies of .NET. What is in it gets executed, so it is its owner's alone.</summary>
public static class RuntimeCache
{
    public const string Prefix = "runtime-";

    /// <summary>Lists a copy's files, because a tool that cleans caches may take some of them. A lab keeps its copy's list open.</summary>
    public const string Contents = "contents.txt";

    private const string Draft = ".part";
    private const UnixFileMode OfOwner = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private static readonly TimeSpan DraftLimit = TimeSpan.FromHours(1);
    private static readonly TimeSpan KeptUnused = TimeSpan.FromDays(30);
    private static readonly ConcurrentBag<FileStream> InUse = [];

    public static string Usual => Path.Combine(
        Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { Length: > 0 } cache ? cache
        : OperatingSystem.IsWindows() ? Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData)
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".cache"),
        "actorlab");

    public static string DraftOf(string folder) => $"{folder}.{Guid.NewGuid():N}{Draft}";

    /// <summary>Takes away the rights of all but the owner. On Windows, the user's profile is private already.</summary>
    /// <exception cref="UnauthorizedAccessException">It belongs to somebody else.</exception>
    public static void MakePrivate(FileSystemInfo entry)
    {
        if (!OperatingSystem.IsWindows() && !IsPrivate(entry))
        {
            entry.UnixFileMode &= OfOwner;
        }
    }

    public static bool IsPrivate(FileSystemInfo entry) => OperatingSystem.IsWindows() || (entry.UnixFileMode & ~OfOwner) == 0;

    /// <summary>Keeps this copy until the process ends, and removes all others that no lab is using.</summary>
    public static void UseOnly(string folder)
    {
        InUse.Add(File.OpenRead(Path.Combine(folder, Contents)));
        foreach (var other in Directory.GetParent(folder)!.GetDirectories($"{Prefix}*"))
        {
            var isBeingMade = other.Extension == Draft && DateTime.UtcNow - other.LastWriteTimeUtc < DraftLimit;
            if (other.FullName != folder && !isBeingMade && other.LinkTarget is null)
            {
                RemoveIfUnused(other.FullName);
            }
        }
    }

    /// <summary>Removes the folders in this one that no lab has used for a month.</summary>
    public static void RemoveOld(string parent)
    {
        var folders = Directory.Exists(parent) ? new DirectoryInfo(parent).GetDirectories() : [];
        foreach (var old in folders.Where(one => DateTime.UtcNow - one.LastWriteTimeUtc > KeptUnused))
        {
            Discard(old.FullName);
        }
    }

    public static void Discard(string folder)
    {
        try
        {
            var aside = DraftOf(folder);
            Directory.Move(folder, aside);
            Directory.Delete(aside, recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // Another process was faster.
        }
    }

    private static void RemoveIfUnused(string folder)
    {
        try
        {
            File.Open(Path.Combine(folder, Contents), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None).Dispose();
            Discard(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A lab of another version is using it.
        }
    }
}
