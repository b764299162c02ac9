namespace ActorLab.Seeded;

/// <summary>Finds the files of the calling simulated process on its <see cref="VirtualDisk"/>, and dates them by its clock.</summary>
public static class ProcessFiles
{
    /// <summary>How far the system's clock for files may lag behind the real one.</summary>
    private static readonly TimeSpan ClockSlack = TimeSpan.FromMilliseconds(100);

    private static SimulatedProcess Own => World.Current.Process;

    /// <inheritdoc cref="VirtualDisk.ForReading"/>
    public static string ForReading(string path) => Map(path, (disk, full) => disk.ForReading(full));

    /// <returns>The real path of a file that the calling process is about to change.</returns>
    /// <exception cref="Escaped">One of its watchers should report the change.</exception>
    public static string ForWriting(string path)
    {
        if (path.Length > 0 && Own.Watchers.Exists(watcher => Covers(watcher, FullPath(path))))
        {
            throw World.Current.Escape($"changes {path}, which a file watcher would report", "switch the watcher off");
        }

        return Map(path, (disk, full) => disk.ForWriting(full));
    }

    /// <inheritdoc cref="VirtualDisk.ForListing"/>
    public static string ForListing(string path) => Map(path, (disk, full) => disk.ForListing(full));

    /// <summary>Gives a copy that has been written since the last look the time of its process's clock.</summary>
    /// <returns>Its real path.</returns>
    public static string Dated(string path)
    {
        var real = ForReading(path);
        var now = World.Epoch.AddTicks(Own.Clock(World.Current.Now.Ticks));
        using var outside = new HookSwitch.Off();
        if (Own.Disk?.IsCopy(real) == true && Path.Exists(real) && IsOfThisRun(File.GetLastWriteTimeUtc(real)))
        {
            Directory.SetLastWriteTimeUtc(real, now); // also for a file: on Windows, the method of File refuses a folder
        }

        return real;
    }

    public static bool IsOfThisRun(DateTime real) =>
        real >= World.Current.RealStart - ClockSlack && real <= HookSwitch.Outside(() => DateTime.UtcNow);

    private static bool Covers(FileSystemWatcher watcher, string file)
    {
        var folder = Path.TrimEndingDirectorySeparator(Path.GetFullPath(watcher.Path));
        var isInside = watcher.IncludeSubdirectories
            ? file.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            : Path.GetDirectoryName(file) == folder;
        return isInside && watcher.Filters.DefaultIfEmpty("*")
            .Any(filter => System.IO.Enumeration.FileSystemName.MatchesSimpleExpression(filter, Path.GetFileName(file)));
    }

    private static string Map(string path, Func<VirtualDisk, string, string> map)
    {
        if (Own.Disk is not { } disk)
        {
            return path;
        }

        var full = path.Length == 0 ? path : FullPath(path);
        using var outside = new HookSwitch.Off();
        return Own.IsDead ? throw new ProcessEnded() : map(disk, full);
    }

    private static string FullPath(string path)
    {
        if (OperatingSystem.IsWindows())
        {
            // Path.GetFullPath leaves the dots in an extended path, and gives a prefix with forward slashes its usual form.
            return Path.GetFullPath(WindowsPaths.WithoutPrefix(Path.GetFullPath(path)));
        }

        return Path.IsPathRooted(path) ? path : Path.GetFullPath(path);
    }
}
