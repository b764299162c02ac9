using System.Reflection.PortableExecutable;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Finds the files from which a built program can get a secret: the settings beside it, the code and the settings of its projects, its
/// user secrets, and the files that its arguments name.
/// </summary>
internal static partial class GivenFiles
{
    private const int MaxFiles = 5_000;
    private const int MaxBytes = 1 << 20;
    private const int MaxDepth = 6;

    /// <param name="assemblies">The programs and their description.</param>
    /// <param name="arguments">All that they get.</param>
    public static IEnumerable<(string Path, string Text)> Of(IEnumerable<string> assemblies, IEnumerable<string> arguments)
    {
        var built = assemblies.Where(File.Exists).Select(Path.GetFullPath).Distinct().ToList();
        var outputs = built.Select(path => Path.GetDirectoryName(path)!).Distinct().ToList();
        var withSymbols = outputs.SelectMany(folder => Directory.GetFiles(folder, "*.pdb"))
            .Select(path => Path.ChangeExtension(path, "dll"));
        var compiled = (from assembly in built.Union(withSymbols)
                        from path in SourcesOf(assembly)
                        where !IsGenerated(path) && File.Exists(path)
                        select (Assembly: assembly, Path: path, Folder: Path.GetDirectoryName(path)!)).ToList();
        var sources = compiled.Select(source => source.Path);
        var folders = compiled.Select(source => source.Folder).Distinct();

        // A description in a single file has no project. One that lies above it is somebody else's, and may span a whole disk.
        var inProjects = compiled.Where(source => !source.Assembly.EndsWith(".Description.dll", StringComparison.Ordinal));
        var projects = inProjects.Select(source => source.Folder).Distinct().Select(ProjectAbove).OfType<string>().Distinct();
        var settings = outputs.SelectMany(folder => SettingsBelow(folder, depth: 1))
            .Concat(folders.SelectMany(folder => SettingsBelow(folder, depth: 0)))
            .Concat(projects.SelectMany(folder => SettingsBelow(folder, MaxDepth)));
        var named = arguments.Select(word => word[(word.IndexOf('=') + 1)..]).Where(path => FileValues.CanRead(path) && File.Exists(path));
        var files = named.Concat(settings).Concat(sources).Distinct().Take(MaxFiles).Select(Read).ToList();
        var ids = files.SelectMany(file => UserSecretsId().Matches(file.Text)).Select(match => match.Groups["id"].Value).Distinct();
        return
        [
            .. files.Where(file => !file.Path.EndsWith(".cs", StringComparison.Ordinal) || MayHaveSecret().IsMatch(file.Text)),
            .. ids.SelectMany(UserSecretsOf).Where(File.Exists).Select(Read),
        ];
    }

    /// <summary>Where Microsoft.Extensions.Configuration.UserSecrets looks, on any system.</summary>
    private static IEnumerable<string> UserSecretsOf(string id) =>
    [
        Path.Combine(Environment.GetEnvironmentVariable("APPDATA") ?? "", "Microsoft", "UserSecrets", id, "secrets.json"),
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".microsoft", "usersecrets", id, "secrets.json"),
    ];

    private static bool IsGenerated(string path) => path.Split('/', '\\').Contains("obj");

    private static string? ProjectAbove(string? folder) => folder is null || !Directory.Exists(folder) ? null
        : Directory.EnumerateFiles(folder, "*.?sproj", new EnumerationOptions()).Any() ? folder
        : ProjectAbove(Path.GetDirectoryName(folder));

    /// <summary>The build's own lists are large, and full of hashes. The lab's results would feed their own texts back.</summary>
    private static IEnumerable<string> SettingsBelow(string folder, int depth)
    {
        var options = new EnumerationOptions { AttributesToSkip = FileAttributes.None };
        var files = Directory.EnumerateFiles(folder, "*", options).Where(path => FileValues.CanRead(path) && !NoSettings().IsMatch(path));
        var folders = Directory.EnumerateDirectories(folder, "*", options).Where(path => depth > 0 && !NoSettings().IsMatch(path));
        return files.Concat(folders.SelectMany(inner => SettingsBelow(inner, depth - 1)));
    }

    /// <summary>The paths that its symbols name.</summary>
    private static List<string> SourcesOf(string assembly)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(assembly));
            image.TryOpenAssociatedPortablePdb(assembly, path => File.Exists(path) ? File.OpenRead(path) : null, out var provider, out _);
            using var symbols = provider;
            return symbols?.GetMetadataReader() is { } reader
                ? [.. reader.Documents.Select(document => reader.GetString(reader.GetDocument(document).Name))]
                : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or BadImageFormatException)
        {
            return [];
        }
    }

    private static (string Path, string Text) Read(string path)
    {
        try
        {
            return (path, TextFile.Read(path, MaxBytes));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException or ArgumentException)
        {
            return (path, "");
        }
    }

    /// <summary>Most of a large program's code has nothing of the kind, and is not worth reading by its structure.</summary>
    [GeneratedRegex(
        """
        passw | secret | credential | :// | (log|sign)in | "[\w+/=.-]*\d[\w+/=.-]{16}
        | (key|(?<!cancellation)token|pass|pwd?|psw|\bpin|otp|salt|dsn|auth|hook)s? \W* [=:"] [^;]{0,200} " | pin\ =
        """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex MayHaveSecret();

    [GeneratedRegex("""UserSecrets(Id)?(>|\("|=)\s*(?<id>\w[\w.-]*)""")]
    private static partial Regex UserSecretsId();

    [GeneratedRegex(@"[/\\](bin|obj|node_modules|wwwroot|runtimes|lab-tests|\.\w+(?<!\.env))$"
        + @"|\.(deps|runtimeconfig|lock|endpoints|runtime)\.json$|-lock\.|\.(cs|xml)$")]
    private static partial Regex NoSettings();
}
