using System.Text.RegularExpressions;

namespace ActorLab.Playground;

/// <summary>Says how to run a program that the tab cannot run.</summary>
internal static class RunAdvice
{
    /// <summary>A program that refers to a cluster's packages may still run without a cluster.</summary>
    private static readonly string[] OfClusters = ["WithClustering", "ProviderSelection.Cluster", "ClusterActorRefProvider"];

    /// <returns>Null for files without a project, and for a project that only Visual Studio's MSBuild can build.</returns>
    public static string? DotNetCommandOf(ProgramProject program) => !program.HasSdk ? null
        : $"dotnet {(program.IsTest ? "test" : "run --project")} {Quoted(program.Path)}"
            + (program.ChosenFramework is { } name ? $" --framework {name}" : "");

    /// <param name="needed">A program, and then the projects that it needs.</param>
    /// <param name="files">All of the reader's.</param>
    /// <returns>The end of a sentence, without its full stop.</returns>
    public static string For(List<ProgramProject> needed, Dictionary<string, string> files)
    {
        var program = needed[0];
        if (DotNetCommandOf(program) is not { } command)
        {
            return ProjectFile.IsSource(program.Path)
                ? "“Download” says how to run the program on processes"
                : $"{program.Path} is a project of .NET Framework, which Visual Studio runs";
        }

        var texts = needed.SelectMany(project => project.Sources.Concat(project.Contents.Values).Concat(project.Resources.Values))
            .Where(files.ContainsKey).Select(path => files[path]);
        var hasCluster = texts.Any(text => Array.Exists(OfClusters, text.Contains)
            || Regex.IsMatch(text, """provider\s*[=:]\s*[\\"]*cluster""", RegexOptions.IgnoreCase));

        // The lab's agent needs a recent Akka.NET, and the lab builds one framework.
        var suitsLab = hasCluster && program is { ChosenFramework: null, IsTest: false }
            && !needed.Exists(project => project.Packages.Exists(OlderAkka.IsOlder));
        return $"{(suitsLab ? $"lab up --app {Quoted(program.Path)}" : command)} runs the program on processes";
    }

    private static string Quoted(string path) => Regex.IsMatch(path, @"^[\w./-]+$") ? path : $"\"{path}\"";
}
