using System.Reflection;
using ActorLab.Playground;

namespace ActorLab.BrowserPrograms;

/// <summary>Each node's own folder in the file system that .NET keeps in the tab's memory. It outlasts the node's restarts.</summary>
internal static class NodeFolder
{
    private const string Root = "/nodes";

    public static string Of(string node) => $"{Root}/{node}";

    public static void EraseAll()
    {
        if (Directory.Exists(Root))
        {
            Directory.Delete(Root, recursive: true);
        }
    }

    /// <summary>Unless the node has run before, gives it the files of its project, and those of the libraries.</summary>
    public static void Fill(string node, Assembly program, IEnumerable<Assembly> all)
    {
        if (Directory.Exists(Of(node)))
        {
            return;
        }

        Directory.CreateDirectory($"{Of(node)}/tmp");
        foreach (var assembly in all.Where(other => other.EntryPoint is null).Append(program))
        {
            var files = assembly.GetManifestResourceNames()
                .Where(name => name.StartsWith(ProgramAssembly.FilePrefix, StringComparison.Ordinal));
            foreach (var name in files)
            {
                var path = Path.Combine(Of(node), name[ProgramAssembly.FilePrefix.Length..]);
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                using var content = assembly.GetManifestResourceStream(name)!;
                using var file = File.Create(path);
                content.CopyTo(file);
            }
        }
    }
}
