using System.Text.RegularExpressions;

namespace ActorLab.Playground;

/// <summary>Finds a reader's files by the paths in a project file. A path that begins with a slash begins at the dropped folder.</summary>
internal sealed class ProjectPaths(Dictionary<string, string> files)
{
    public static string FolderOf(string path) => path[..(path.LastIndexOf('/') + 1)];

    public static bool IsBelow(string path, string folder) => path.StartsWith(folder, StringComparison.Ordinal);

    public static Func<string, bool> MatcherOf(string glob)
    {
        if (!glob.Contains('*') && !glob.Contains('?'))
        {
            return path => path.Equals(glob, StringComparison.OrdinalIgnoreCase);
        }

        var pattern = Regex.Escape(glob).Replace(@"\*\*/", "(.*/)?").Replace(@"\*\*", ".*").Replace(@"\*", "[^/]*").Replace(@"\?", "[^/]");
        return new Regex($"^{pattern}$", RegexOptions.IgnoreCase).IsMatch;
    }

    /// <summary>Turns a path that is relative to a folder into one of the reader's files, or into the path that it would have.</summary>
    public string Resolve(string relative, string folder)
    {
        var parts = new List<string>();
        var whole = relative.StartsWith('/') ? relative : folder + relative;
        foreach (var part in whole.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries).Where(part => part != "."))
        {
            if (part == ".." && parts is [.., not ".."])
            {
                parts.RemoveAt(parts.Count - 1);
            }
            else
            {
                parts.Add(part);
            }
        }

        var path = string.Join('/', parts);
        return files.Keys.FirstOrDefault(file => file.Equals(path, StringComparison.OrdinalIgnoreCase)) ?? path;
    }

    /// <summary>Whether it is a file or a folder.</summary>
    public bool Exists(string path) => files.Keys.Any(file => file == path || IsBelow(file, $"{path}/"));

    /// <returns>The file of that name in the folder, or else in the nearest folder above it; null if there is none.</returns>
    public string? Nearest(string name, string folder) => folder.StartsWith("..", StringComparison.Ordinal) ? null
        : files.Keys.Where(file => file == FolderOf(file) + name && IsBelow(folder, FolderOf(file))).MaxBy(file => file.Length);
}
