namespace ActorLab.Console;

/// <summary>What Finder and Explorer leave in a folder that somebody has looked at. It is nobody's data.</summary>
public static class Litter
{
    /// <summary>The paths of everything else in a folder.</summary>
    public static IEnumerable<string> Besides(string folder) => Directory.EnumerateFileSystemEntries(folder).Where(path => !Is(path));

    private static bool Is(string path) => Path.GetFileName(path) is ".DS_Store" or "Thumbs.db" or "desktop.ini" && File.Exists(path);
}
