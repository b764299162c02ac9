using System.IO.Enumeration;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>The files of a user's repository that say what runs. They are only read, and nothing in them is run.</summary>
public sealed partial class UsersRepository
{
    private const int MaxFileBytes = 1 << 20;
    private const int MaxFolders = 20_000;
    private const int MaxDepth = 10;

    private static readonly string[] Skipped = ["bin", "obj", "node_modules", "wwwroot"];

    private readonly List<string> _files;

    /// <param name="folder">Any folder in it.</param>
    public UsersRepository(string folder)
    {
        var above = Above(folder).ToList();
        var root = above.Find(one => Path.Exists(Path.Combine(one, ".git")))
            ?? above.Find(one => Directory.EnumerateFiles(one, "*.sln*", Options).Any())
            ?? (above.Contains(Environment.CurrentDirectory) ? Environment.CurrentDirectory : folder);

        // The named folder is listed by itself too, in case the limits hide it.
        _files = [.. FilesBelow(folder, SaysWhatRuns).Union(FilesBelow(root, SaysWhatRuns)).Order(StringComparer.Ordinal)];
    }

    public IEnumerable<string> Projects => _files.Where(IsProject);

    /// <summary>The projects that make a program, except tests and AppHosts.</summary>
    public IEnumerable<string> Programs => Projects.Where(project => TextOf(project) is var text && Runs().IsMatch(text)
        && !NoProgram().IsMatch(text));

    /// <summary>Those of one folder come in the order in which Compose prefers them.</summary>
    public IEnumerable<string> ComposeFiles => _files.Where(file => ComposeName().IsMatch(Path.GetFileName(file)))
        .OrderBy(file => Path.ChangeExtension(file, null), StringComparer.Ordinal)
        .ThenBy(file => Path.GetFileName(file) == "docker-compose.yaml");

    /// <summary>Projects, and single files.</summary>
    public IEnumerable<string> AppHosts => _files.Where(IsAppHost)
        .Where(file => IsProject(file) || !Projects.Any(project => Path.GetDirectoryName(project) == Path.GetDirectoryName(file)));

    private static EnumerationOptions Options =>
        new() { MaxRecursionDepth = MaxDepth, AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint };

    public static bool IsProject(string file) => Path.GetExtension(file) is ".csproj" or ".fsproj" or ".vbproj";

    public static bool IsAppHost(string file) =>
        (IsProject(file) || Path.GetFileName(file).Equals("apphost.cs", StringComparison.OrdinalIgnoreCase))
        && OfAspire().IsMatch(TextOf(file));

    public static bool IsWithin(string path, string folder) => Above(path).Contains(folder);

    /// <summary>The path itself, and each folder above it.</summary>
    public static IEnumerable<string> Above(string path)
    {
        for (var at = Path.TrimEndingDirectorySeparator(path); at is not null; at = Path.GetDirectoryName(at))
        {
            yield return at;
        }
    }

    /// <summary>The full path that a file means by a relative one, which may have been written on Windows.</summary>
    public static string Beside(string file, string path) => Within(Path.GetDirectoryName(file)!, path);

    /// <summary>Like <see cref="Beside"/>, for a path that is relative to a folder.</summary>
    public static string Within(string folder, string path) =>
        Path.TrimEndingDirectorySeparator(Path.GetFullPath(path.Replace('\\', '/').Replace('\0', ' '), folder));

    /// <summary>The C# files in a project's folder, and then those below it.</summary>
    public static IEnumerable<string> SourcesOf(string project) =>
        FilesBelow(Path.GetDirectoryName(project)!, name => Path.GetExtension(name) == ".cs")
            .OrderBy(file => Above(file).Count()).ThenBy(file => file, StringComparer.Ordinal);

    /// <summary>A path as the user would type it.</summary>
    public static string Shown(string path) => Path.GetRelativePath(Environment.CurrentDirectory, path);

    /// <exception cref="BadInput">It is not a small text.</exception>
    public static string Read(string file)
    {
        try
        {
            return TextFile.Read(file, MaxFileBytes);
        }
        catch (Exception e) when (e is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{SafeText.Shorten(Shown(file), 200)} cannot be read: {e.Message}");
        }
    }

    /// <summary>For a file that the user did not name.</summary>
    /// <returns>Empty if it cannot be read.</returns>
    public static string TextOf(string file)
    {
        try
        {
            return File.Exists(file) && new FileInfo(file).Length > 0 ? Read(file) : ""; // a pipe has no length, and may never end
        }
        catch (BadInput)
        {
            return "";
        }
    }

    private static bool SaysWhatRuns(string name) =>
        IsProject(name) || ComposeName().IsMatch(name) || name.Equals("apphost.cs", StringComparison.OrdinalIgnoreCase);

    private static FileSystemEnumerable<string> FilesBelow(string root, Func<string, bool> isWanted)
    {
        var folders = 0;
        var options = Options;
        options.RecurseSubdirectories = true;
        return new(root, (ref entry) => entry.ToFullPath(), options)
        {
            ShouldRecursePredicate = (ref entry) => !Skipped.Contains(entry.FileName.ToString()) && ++folders < MaxFolders,
            ShouldIncludePredicate = (ref entry) => !entry.IsDirectory && isWanted(entry.FileName.ToString()),
        };
    }

    [GeneratedRegex(@"^(docker-)?compose\.ya?ml$")]
    private static partial Regex ComposeName();

    [GeneratedRegex(@"Aspire\.AppHost\.Sdk|Aspire\.Hosting\.AppHost|<IsAspireHost>true")]
    private static partial Regex OfAspire();

    [GeneratedRegex(@"Microsoft\.NET\.Sdk\.(Web|Worker)|<OutputType>\s*Exe", RegexOptions.IgnoreCase)]
    private static partial Regex Runs();

    [GeneratedRegex(@"Test\.Sdk|""xunit|MSTest|BenchmarkDotNet|Nuke\.|Aspire\.(AppHost\.Sdk|Hosting\.AppHost)|<OutputType>\s*Library")]
    private static partial Regex NoProgram();
}
