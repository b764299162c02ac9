using System.Diagnostics;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Makes a program of what a user names, with the user's own <c>dotnet build</c>.</summary>
/// <param name="Library">The full path of the program's dll.</param>
/// <param name="IsDescription">Whether it has a <see cref="ClusterApp"/> or a test, and no Main of its own.</param>
public sealed partial record AppBuild(string Library, bool IsDescription)
{
    private const string Needs = "--app needs a project, its folder, a built dll or a .cs file.";

    private const int MaxSourceBytes = 1 << 20;
    private const int MaxOutputLetters = 1 << 20;

    private static readonly TimeSpan BuildLimit = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan SignOfLife = TimeSpan.FromSeconds(10);

    public static string AgentLibrary => typeof(ClusterApp).Assembly.Location;

    private static string Builds => Path.Combine(RuntimeCache.Usual, "builds");

    /// <exception cref="BadInput">It is not there, or does not build into a program.</exception>
    public static Task<AppBuild> Of(
        string path, Action<string> progress, CancellationToken stopped, bool isTest = false, string? compiler = null) =>
        Build(path, progress, isTest, compiler, RequireProgram, stopped);

    /// <summary>The files on which the build of this path depends. For a built program, those are the files beside it.</summary>
    public static List<FileInfo> InputsOf(string path)
    {
        var file = Directory.Exists(path) ? ProjectIn(path) : Path.GetFullPath(path);
        return new BuildMemory(file, recipe: "", Builds).LastInputs() is [_, ..] inputs
            ? inputs
            : [.. new DirectoryInfo(Path.GetDirectoryName(file)!).GetFiles()];
    }

    /// <exception cref="BadInput">It is not there, does not build, or is not a test project.</exception>
    public static Task<AppBuild> OfTests(string path, Action<string> progress, CancellationToken stopped)
    {
        var shown = SafeText.Shorten(path, 200);
        var isProject = Directory.Exists(path)
            || Path.GetExtension(path).ToLowerInvariant() is ".csproj" or ".fsproj" or ".vbproj" or ".dll";
        return !Path.Exists(path) || !isProject
            ? throw new BadInput($"There is no project {shown}: --tests needs one test project, its folder or its built dll.")
            : Build(path, progress, isTest: true, compiler: null, Require, stopped);

        string Require(string library) =>
            IsProgram(library) ? library : throw new BadInput($"{shown} has no tests that dotnet test could run: name a test project.");
    }

    /// <summary>Its last function returns the built dll, or refuses it.</summary>
    private static async Task<AppBuild> Build(
        string path, Action<string> progress, bool isTest, string? compiler, Func<string, string> require, CancellationToken stopped)
    {
        var file = Directory.Exists(path) ? ProjectIn(path) : File.Exists(path) ? Path.GetFullPath(path)
            : throw new BadInput(path.Length == 0 ? Needs : $"There is no {SafeText.Shorten(path, 200)}: {Needs}");
        var extension = Path.GetExtension(file).ToLowerInvariant();
        if (extension is not (".cs" or ".csproj" or ".fsproj" or ".vbproj"))
        {
            var dll = extension is ".dll" ? file : extension is ".exe" ? Path.ChangeExtension(file, ".dll") : $"{file}.dll";
            if (!File.Exists(dll) && extension is "" or ".exe" && new FileInfo(file).LinkTarget is null)
            {
                throw new BadInput($"{SafeText.Shorten(path, 200)} has no {Path.GetFileName(dll)} beside it, and a native or single-file "
                    + "program cannot get the lab's agent: name its project.");
            }

            if (!IsProgram(dll) && new FileInfo(file).LinkTarget is { } target)
            {
                throw new BadInput($"{SafeText.Shorten(path, 200)} is a link to {SafeText.Shorten(target, 200)}: {Needs}");
            }

            return isTest || File.Exists(dll)
                ? new(require(dll), !isTest && IsBuiltDescription(dll))
                : throw new BadInput($"{SafeText.Shorten(path, 200)} is not a .NET program: {Needs}");
        }

        var source = extension == ".cs" ? Read(file) : "";
        var isDescription = source.Contains(nameof(ClusterApp), StringComparison.Ordinal) || (isTest && extension == ".cs");
        var recipe = $"{isDescription} {AgentLibrary} {typeof(ClusterApp).Module.ModuleVersionId} {Environment.Version}";
        var library = new BuildMemory(file, recipe, Builds).Recall();
        using var turn = library is null ? await BuildTurn.Take(Builds, BuildLimit, progress, stopped).ConfigureAwait(false) : null;
        var memory = new BuildMemory(file, recipe, Builds);
        library ??= memory.Recall(); // another lab may have built it meanwhile
        if (library is not null)
        {
            progress($"{path} is unchanged since its last build");
        }
        else
        {
            var description = isDescription ? source : null;
            (library, var assets) = await Compile(file, path, description, memory.HasBackdatedSource(), compiler, progress, stopped)
                .ConfigureAwait(false);
            memory.Remember(library, assets);
        }

        return new(require(library), isDescription || (!isTest && IsBuiltDescription(library)));
    }

    /// <exception cref="BadInput">It is a library, or not .NET's.</exception>
    public static string RequireProgram(string library) =>
        IsProgram(library)
            ? library
            : throw new BadInput($"{Path.GetFileName(library)} is not a .NET program with its runtimeconfig.json beside it: "
                + "name the project that has the Main method.");

    public static bool HasAssembly(string library, string assembly) =>
        File.Exists(Path.Combine(Path.GetDirectoryName(library)!, $"{assembly}.dll"));

    /// <summary>A program that a description names, in its own project's output if that is still there: see Programs.targets.</summary>
    /// <inheritdoc cref="RequireProgram" path="/exception"/>
    public static string OriginalOf(string copy, string description)
    {
        var list = Path.ChangeExtension(description, ".programs");
        var originals = (File.Exists(list) ? File.ReadLines(list) : []).Where(File.Exists);
        return RequireProgram(originals.FirstOrDefault(path => Path.GetFileName(path) == Path.GetFileName(copy)) ?? copy);
    }

    /// <summary>Runs a built program, and returns what it printed. If it is stopped, it is killed with all that it started.</summary>
    /// <remarks>Its temporary files go into the given folder, so that the caller can remove what a killed program leaves.</remarks>
    public static Task<(int Exit, string[] Lines)> RunToEnd(string library, string[] arguments, string temp, CancellationToken stopped)
    {
        var start = Dotnet([library, .. arguments]);
        start.Environment[OperatingSystem.IsWindows() ? "TMP" : "TMPDIR"] = temp;
        return Run(start, TimeSpan.MaxValue, _ => { }, stopped);
    }

    /// <summary>A start of a user's program with the agent in it. None of the user's variables can keep the agent out.</summary>
    /// <param name="library">The program.</param>
    /// <param name="folder">Gets its <see cref="RuntimeSettings"/>.</param>
    /// <param name="arguments">For the program.</param>
    /// <param name="variables">A later pair wins.</param>
    /// <inheritdoc cref="RuntimeSettings.Of" path="/exception"/>
    public static ProcessStartInfo WithAgent(
        string library, string folder, IEnumerable<string> arguments, IEnumerable<KeyValuePair<string, string>> variables)
    {
        var settings = Path.Combine(folder, "agent.runtimeconfig.json");
        File.WriteAllText(settings, RuntimeSettings.Of(library).Json);
        var start = Dotnet(["exec", "--runtimeconfig", settings, "--roll-forward", "Major", library, .. arguments]);
        start.WorkingDirectory = Path.GetDirectoryName(library);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        start.Environment.TryGetValue("DOTNET_STARTUP_HOOKS", out var others);
        start.Environment["DOTNET_STARTUP_HOOKS"] = $"{AgentLibrary}{Path.PathSeparator}{others}".TrimEnd(Path.PathSeparator);
        return start;
    }

    /// <summary>Whether it has a description, and is a test project or was built from a single file. Its Main does nothing then.</summary>
    /// <exception cref="BadInput">It has no Main at all.</exception>
    private static bool IsBuiltDescription(string library)
    {
        try
        {
            using var file = new PEReader(File.OpenRead(library));
            var metadata = file.GetMetadataReader();
            if (file.PEHeaders.CorHeader!.EntryPointTokenOrRelativeVirtualAddress == 0)
            {
                throw new BadInput($"{Path.GetFileName(library)} has no Main method: name the program, "
                    + "or put the description into a single .cs file or a test project.");
            }

            var isTestProject = metadata.TypeDefinitions.Select(type => metadata.GetString(metadata.GetTypeDefinition(type).Name))
                .Any(name => name is "AutoGeneratedProgram" or "XunitAutoGeneratedEntryPoint");
            return (isTestProject || library.EndsWith(".Description.dll", StringComparison.Ordinal))
                && metadata.TypeReferences.Any(type => metadata.GetString(metadata.GetTypeReference(type).Name) == nameof(ClusterApp));
        }
        catch (Exception e) when (e is BadImageFormatException or InvalidOperationException or IOException)
        {
            return false; // its start will say what is wrong
        }
    }

    private static ProcessStartInfo Dotnet(params IEnumerable<string> arguments) => new(OwnProgram.DotnetHost(), arguments)
    {
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
        StandardOutputEncoding = System.Text.Encoding.UTF8,
        StandardErrorEncoding = System.Text.Encoding.UTF8,
    };

    private static string Read(string file)
    {
        try
        {
            return TextFile.Read(file, MaxSourceBytes);
        }
        catch (Exception e) when (e is FormatException or IOException)
        {
            throw new BadInput($"{file} cannot be read: {e.Message}");
        }
    }

    private static string ProjectIn(string folder) => Directory.GetFiles(Path.GetFullPath(folder), "*.??proj") is [var only]
        ? only
        : throw new BadInput($"The folder {SafeText.Shorten(folder, 200)} does not have exactly one project: name the project's file.");

    private static string FirstError(string[] lines)
    {
        var line = lines.FirstOrDefault(line => line.Contains(": error ", StringComparison.Ordinal))
            ?? lines.Where(line => line.StartsWith("global.json file: ", StringComparison.Ordinal))
                .Select(line => $"the .NET SDK that {line["global.json file: ".Length..]} asks for is not installed").FirstOrDefault()
            ?? lines.FirstOrDefault() ?? "no output";
        var message = line.EndsWith("proj]", StringComparison.Ordinal) ? line[..line.LastIndexOf(" [")] : line;
        return SafeText.Shorten(message.TrimEnd('.'), 500);
    }

    private static async Task<(int Exit, string[] Lines)> Run(
        ProcessStartInfo start, TimeSpan limit, Action<string> alive, CancellationToken stopped, string name = "The build")
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var watch = Stopwatch.StartNew();
        var running = ChildProcesses.Run(start, abort.Token, closesInput: false, MaxOutputLetters);
        for (var took = ""; !running.IsCompleted; took = $" ({watch.Elapsed.TotalSeconds:0} s)")
        {
            if (watch.Elapsed >= limit)
            {
                await abort.CancelAsync().ConfigureAwait(false);
                await ((Task)running).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                throw new BadInput($"{name} took more than {Durations.Format(limit)}.");
            }

            alive(took);
            await Task.WhenAny(running, Task.Delay(SignOfLife, CancellationToken.None)).ConfigureAwait(false);
        }

        var result = await running.ConfigureAwait(false);
        return (result.ExitCode, [.. result.Errors, .. result.Output]);
    }

    private static bool IsProgram(string library) =>
        File.Exists(library) && File.Exists(Path.ChangeExtension(library, ".runtimeconfig.json"));
}
