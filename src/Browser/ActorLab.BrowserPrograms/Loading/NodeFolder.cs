using System.Reflection;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>Each node's own folder in the file system that .NET keeps in the tab's memory. It outlasts the node's restarts.</summary>
internal static class NodeFolder
{
    /// <summary>Outside a browser, where tests run the engine, the disk is a real one.</summary>
    private static readonly string Root = OperatingSystem.IsBrowser() ? "/nodes" : $"{Path.GetTempPath()}nodes-{Environment.ProcessId}";

    /// <summary>The folders that exist before any run.</summary>
    private static readonly string[] Parents = ["/", "/tmp", "/home", "/home/web_user"];

    private static HashSet<string>? _ofRuntime;

    public static string Of(string node) => $"{Root}/{node}";

    /// <summary>Where its assemblies would be. As under <c>dotnet run</c>, that is not its current folder.</summary>
    public static string OutputOf(string node) => $"{Of(node)}/{ProgramProject.OutputFolder}";

    /// <summary>Erases all that earlier runs have written, also outside their folders. Else a run would not repeat.</summary>
    public static void EraseAll()
    {
        var entries = Parents.Where(Directory.Exists).SelectMany(Directory.GetFileSystemEntries).ToList();
        _ofRuntime ??= [.. entries];
        foreach (var path in entries.Except(_ofRuntime).Where(_ => OperatingSystem.IsBrowser()))
        {
            if (Directory.Exists(path))
            {
                Directory.Delete(path, recursive: true);
            }
            else
            {
                File.Delete(path);
            }
        }
    }

    /// <summary>Unless the node has run before, gives it the files of its project, and those that a build copies to its output.</summary>
    public static void Fill(string node, Assembly program)
    {
        if (Directory.Exists(Of(node)))
        {
            return;
        }

        Directory.CreateDirectory($"{Of(node)}/tmp");
        Directory.CreateDirectory(OutputOf(node));
        var files = program.GetManifestResourceNames().Where(name => name.StartsWith(ProgramAssembly.FilePrefix, StringComparison.Ordinal));
        foreach (var name in files)
        {
            var path = Path.Combine(Of(node), name[ProgramAssembly.FilePrefix.Length..]);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            using var content = program.GetManifestResourceStream(name)!;
            using var file = File.Create(path);
            content.CopyTo(file);
        }
    }
}
