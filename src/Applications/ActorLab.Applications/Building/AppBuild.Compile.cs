using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <content>The call of <c>dotnet build</c> itself.</content>
public sealed partial record AppBuild
{
    /// <summary>Builds a project of the lab's own, and remembers nothing of it.</summary>
    /// <returns>The path of its dll.</returns>
    public static async Task<string> Once(string project, CancellationToken stopped)
    {
        var built = Compile(project, shown: null, description: null, compilesAll: false, compiler: null, _ => { }, stopped);
        return (await built.ConfigureAwait(false)).Library;
    }

    /// <summary>Builds a program just as the build of its description will, so that it is not compiled twice.</summary>
    /// <returns>The path of its dll.</returns>
    public static async Task<string> ForDescription(
        string project, string shown, string? compiler, Action<string> progress, CancellationToken stopped)
    {
        using var turn = await BuildTurn.Take(Builds, BuildLimit, progress, stopped).ConfigureAwait(false);
        var built = await Compile(project, shown, description: "", compilesAll: false, compiler, progress, stopped).ConfigureAwait(false);
        return RequireProgram(built.Library);
    }

    /// <param name="file">The full path of a project or a single file.</param>
    /// <param name="shown">How the user has named it; null for a project of the lab's own.</param>
    /// <param name="description">The text of a single file that is a description; otherwise null.</param>
    /// <param name="compilesAll">Whether projects that seem to be up to date are compiled too.</param>
    /// <param name="compiler">See <see cref="AppRequest.Compiler"/>.</param>
    /// <param name="progress">Told that it goes on.</param>
    /// <param name="stopped">Ends the build.</param>
    /// <returns>The paths of its dll and of its <c>project.assets.json</c>.</returns>
    private static async Task<(string Library, string Assets)> Compile(
        string file, string? shown, string? description, bool compilesAll, string? compiler, Action<string> progress,
        CancellationToken stopped)
    {
        // From its own folder, so that its global.json and Directory.Build.props are found even if the path has a symbolic link.
        var name = Path.Combine(".", Path.GetFileName(file));
        var build = Dotnet("build", name, "-t:Build", "-getProperty:TargetPath,ProjectAssetsFile");
        build.WorkingDirectory = Path.GetDirectoryName(file);
        CompilerServer.Tune(build);

        // As before a debugger starts, analyzers are left out unless warnings are errors. The user's next own build runs them.
        build.Environment.TryAdd("IsImplicitlyTriggeredBuild", "true");
        CompilerServer.AddSwitches(build, compiler);
        if (compilesAll)
        {
            build.Environment["NonExistentFile"] = "never/made"; // MSBuild counts it among the compiler's outputs
        }

        if (description is not null)
        {
            var hasAgent = description.Contains("#:package ActorLab", StringComparison.Ordinal);
            build.Environment["CustomAfterMicrosoftCommonProps"] = DescriptionProps.PathOf(hasAgent, Builds);
        }

        var (exit, lines) = await Run(build, BuildLimit, took => progress($"building {shown}{took}"), stopped).ConfigureAwait(false);
        var advice = shown is null ? "" : $" dotnet build {ShellWord.Of(shown)} shows all.";
        return exit != 0
            ? throw new BadInput($"{shown ?? "it"} does not build: {FirstError(lines)}.{advice}")
            : PropertyIn(lines, "TargetPath") is var library && library.EndsWith(".dll", StringComparison.Ordinal)
                ? (library, PropertyIn(lines, "ProjectAssetsFile"))
            : throw new BadInput($"{shown} has several target frameworks: build it, and name the dll of one.");
    }

    /// <summary>A build prints its properties as JSON, one on each line, among whatever else its targets print.</summary>
    private static string PropertyIn(string[] lines, string name)
    {
        var line = lines.Select(one => one.Trim()).LastOrDefault(one => one.StartsWith($"\"{name}\":", StringComparison.Ordinal));
        return line is null ? "" : $"{JsonNode.Parse($"{{{line.TrimEnd(',')}}}")![name]}";
    }
}
