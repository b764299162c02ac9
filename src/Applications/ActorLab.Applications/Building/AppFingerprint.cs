using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Equal for two builds of the same code with the same switches, in whichever folder and on whichever machine.</summary>
internal static class AppFingerprint
{
    private static readonly string[] Patterns = ["*.dll", "appsettings*.json"];

    public static string Of(Application application)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var nodes = application.Nodes.Select(node => node with { Path = Path.GetFileName(node.Path) });
        hash.AppendData(
            Encoding.UTF8.GetBytes(AgentJson.Write(new { application.Name, Request = application.Request.WithPaths(_ => ""), nodes })));
        var files = application.Nodes.Concat(application.Older?.Nodes ?? []).Select(node => Path.GetDirectoryName(node.Path)!).Distinct()
            .SelectMany(folder => Patterns.SelectMany(pattern => Directory.GetFiles(folder, pattern).Order(StringComparer.Ordinal)))
            .Concat(application.Description is { } description ? [description[..description.LastIndexOf('#')]] : [])
            .Concat(application.Request.SqlFile is { } sql ? [sql] : []);
        foreach (var file in files)
        {
            Append(hash, file);
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset())[..16];
    }

    /// <summary>Equal for two builds that differ only in the user's own assemblies, and in files that are read at each start.</summary>
    public static string OfPackages(Application application) => string.Join(
        '\n',
        from program in application.Nodes.Select(node => node.Path).Distinct()
        let assemblies = new ProgramAssemblies(program, extraFolder: null)
        from file in new DirectoryInfo(Path.GetDirectoryName(program)!).GetFiles().OrderBy(one => one.Name, StringComparer.Ordinal)
        let isSettings = file.Name.EndsWith(".runtimeconfig.json", StringComparison.Ordinal)
        where isSettings || (file.Extension == ".dll" && !assemblies.IsUsers(file.FullName))
        let shared = string.Join(',', isSettings ? SharedPackages.For(assemblies) : [])
        select isSettings ? shared + File.ReadAllText(file.FullName) : $"{file.FullName} {file.Length} {file.LastWriteTimeUtc.Ticks}");

    /// <summary>Of an assembly, only the code and its strings: the rest has paths.</summary>
    private static void Append(IncrementalHash hash, string file)
    {
        using var image = new PEReader(File.OpenRead(file));
        if (!file.EndsWith(".dll", StringComparison.Ordinal) || !image.HasMetadata)
        {
            hash.AppendData(File.ReadAllBytes(file));
            return;
        }

        var metadata = image.GetMetadataReader();
        var start = metadata.GetHeapMetadataOffset(HeapIndex.UserString);
        var length = metadata.GetHeapSize(HeapIndex.UserString);
        hash.AppendData(image.GetMetadata().GetContent(start, length).AsSpan());
        var bodies = metadata.MethodDefinitions.Select(method => metadata.GetMethodDefinition(method).RelativeVirtualAddress);
        foreach (var address in bodies.Where(at => at != 0))
        {
            hash.AppendData(image.GetMethodBody(address).GetILContent().AsSpan());
        }
    }
}
