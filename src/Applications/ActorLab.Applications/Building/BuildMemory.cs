using System.Collections;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorLab.Agent;

namespace ActorLab.Applications;

/// <summary>
/// Remembers the last build of a project, so that it is not repeated while nothing has changed. MSBuild does not tell which files and
/// variables it has read. So all variables count, all files of the repository, and what was built. In doubt there is a build.
/// </summary>
/// <param name="source">The full path of a project or a single file.</param>
/// <param name="recipe">Whatever else decides its build.</param>
/// <param name="cache">The folder for what is remembered.</param>
internal sealed partial class BuildMemory(string source, string recipe, string cache)
{
    private const int MaxFiles = 50_000;

    /// <summary>Some file systems round the time of a change down, by up to this much.</summary>
    private static readonly TimeSpan Rounding = TimeSpan.FromSeconds(2);

    private static readonly string[] OutputFolders = ["bin", "obj", "node_modules", "lab-tests", "TestResults", ".git", ".vs", ".lab"];
    private static readonly string[] RootMarks = [".git", "Directory.Build.props", "Directory.Build.targets", "Directory.Packages.props"];
    private static readonly string[] ShellVariables = ["_", "OLDPWD", "PWD", "SHLVL"];

    /// <summary>A build looks for these in every folder above a project.</summary>
    private static readonly string[] Inherited =
        ["Directory.Build.*", "Directory.Packages.props", "global.json", "nuget.config", ".editorconfig", ".globalconfig"];

    private readonly string _path = Path.Combine(cache, $"{HashOf([source])}.json");
    private readonly DateTime _began = DateTime.UtcNow;

    /// <returns>The dll of the last build; null if there must be a new one.</returns>
    public string? Recall() =>
        AskLast(last => StampOf([.. Inputs(last.Root), .. Outputs(last.Library)]) == last.Stamp ? last.Library : null);

    /// <summary>The files on which the last build may have depended; none if there was no build.</summary>
    public List<FileInfo> LastInputs() => AskLast(last => Inputs(last.Root)) ?? [];

    /// <summary>Whether a source has changed, but is no newer than the last build, as a restored backup is. MSBuild misses that.</summary>
    public bool HasBackdatedSource() => AskLast(last => last.Sources.Any(
        source => new FileInfo(source.Key) is { Exists: true, LastWriteTimeUtc: var time } && time != source.Value && time <= last.Ended));

    /// <summary>Call it after a build that began after this object was made.</summary>
    /// <param name="library">What was built.</param>
    /// <param name="assets">The path of its <c>project.assets.json</c>, which lists the projects that it refers to.</param>
    public void Remember(string library, string assets)
    {
        try
        {
            var root = RootOf([source, .. ProjectsIn(assets)]);
            var inputs = Inputs(root);
            var outputs = Outputs(library).ToList();
            var wasEditedMeanwhile = inputs.Exists(file => file.LastWriteTimeUtc >= _began - Rounding);
            var isSure = !wasEditedMeanwhile && !inputs.Exists(file => ReachesOut(file, root)) && !outputs.Exists(ListsLooseLibrary);
            var sources = inputs.Where(file => file.Extension is ".cs" or ".fs" or ".vb").DistinctBy(file => file.FullName)
                .ToDictionary(file => file.FullName, file => file.LastWriteTimeUtc);
            var remembered = new Remembered(library, root, isSure ? StampOf([.. inputs, .. outputs]) : null, sources, DateTime.UtcNow);
            Directory.CreateDirectory(cache);
            File.WriteAllText(_path, AgentJson.Write(remembered));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or ArgumentException)
        {
            // The next call builds again.
        }
    }

    private static IEnumerable<string> ProjectsIn(string assets)
    {
        var root = JsonNode.Parse(File.ReadAllText(assets));
        var folder = Path.GetDirectoryName((string?)root?["project"]?["restore"]?["projectPath"]) ?? throw new JsonException();
        return root!["libraries"]?.AsObject().Select(one => (string?)one.Value?["msbuildProject"]).OfType<string>()
            .Select(path => Path.GetFullPath(path, folder)) ?? [];
    }

    /// <summary>The outermost folder with a repository or shared settings, or else the innermost that has all these files.</summary>
    private static string RootOf(List<string> files)
    {
        var around = FoldersAbove(files[0]).Where(folder => files.TrueForAll(file => FoldersAbove(file).Contains(folder))).ToList();
        return around.FindLast(folder => RootMarks.Any(name => Path.Exists(Path.Combine(folder, name))))
            ?? around.FirstOrDefault() ?? throw new IOException("They are on several drives.");
    }

    /// <summary>Whether it is a file of MSBuild's with a relative path that leaves the root.</summary>
    private static bool ReachesOut(FileInfo file, string root) => file.Exists && MsBuildFile().IsMatch(file.Name)
        && Upwards().Matches(File.ReadAllText(file.FullName))
            .Any(path => path.Groups[1].Captures.Count > FoldersAbove(file.FullName).ToList().IndexOf(root));

    /// <summary>Whether it names a dll that comes from neither a package nor a project. Nothing tells where that lies.</summary>
    private static bool ListsLooseLibrary(FileInfo file) => file.Name.EndsWith(".deps.json", StringComparison.Ordinal)
        && (JsonNode.Parse(File.ReadAllText(file.FullName))?["libraries"]?.AsObject() ?? [])
            .Any(one => (string?)one.Value?["type"] == "reference" && !one.Key.StartsWith("ActorLab.", StringComparison.Ordinal));

    private static IEnumerable<string> FoldersAbove(string path)
    {
        for (var folder = Path.GetDirectoryName(path); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            yield return folder;
        }
    }

    private static List<FileInfo> Inputs(string root)
    {
        var anyCase = new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive, AttributesToSkip = 0 };
        var above =
            from folder in FoldersAbove(root)
            from pattern in Inherited
            from file in new DirectoryInfo(folder).GetFiles(pattern, anyCase)
            select file;
        return [.. FilesIn(root, OutputFolders).Where(file => file.Extension != ".log"), .. above];
    }

    /// <summary>Another build, with other properties, may have written over the programs that a description names.</summary>
    private static IEnumerable<FileInfo> Outputs(string library)
    {
        var list = Path.ChangeExtension(library, ".programs");
        var programs = File.Exists(list) ? File.ReadAllLines(list) : [];
        return programs.Append(library).SelectMany(program => FilesIn(Path.GetDirectoryName(program)!, ["lab-tests"]));
    }

    /// <exception cref="IOException">There are too many to look at each time.</exception>
    private static List<FileInfo> FilesIn(string root, string[] skipped)
    {
        var files = new List<FileInfo>();
        var folders = new Queue<DirectoryInfo>([new(root)]);
        for (var seen = 0; folders.TryDequeue(out var folder);)
        {
            foreach (var entry in folder.EnumerateFileSystemInfos())
            {
                if (++seen > MaxFiles)
                {
                    throw new IOException($"{root} has too many files.");
                }

                if (entry is FileInfo file)
                {
                    files.Add(file.LinkTarget is null ? file : (FileInfo)file.ResolveLinkTarget(returnFinalTarget: true)!);
                }
                else if (!skipped.Contains(entry.Name))
                {
                    folders.Enqueue((DirectoryInfo)entry);
                }
            }
        }

        return files;
    }

    private static string HashOf(IEnumerable<string> lines) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', lines.Order(StringComparer.Ordinal)))));

    [GeneratedRegex(@"\.(\w*proj|props|targets|projitems)$", RegexOptions.IgnoreCase)]
    private static partial Regex MsBuildFile();

    [GeneratedRegex(@"(\.\.[\\/])+")]
    private static partial Regex Upwards();

    /// <returns>The default if nothing can be read of a last build.</returns>
    private T? AskLast<T>(Func<Remembered, T> question)
    {
        try
        {
            return question(AgentJson.Read<Remembered>(File.ReadAllText(_path)));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException or ArgumentException)
        {
            return default;
        }
    }

    private string StampOf(List<FileInfo> files)
    {
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Where(one => !ShellVariables.Contains(one.Key));
        return HashOf(
        [
            recipe,
            .. variables.Select(one => $"{one.Key}={one.Value}"),
            .. files.Where(file => file.Exists).Select(file => $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}"),
        ]);
    }

    /// <summary>Its stamp is null if that build must be repeated in any case.</summary>
    private sealed record Remembered(string Library, string Root, string? Stamp, Dictionary<string, DateTime> Sources, DateTime Ended);
}
