using System.Xml.Linq;

namespace ActorLab.Tests.Architecture;

/// <summary>A project in a folder of <c>src</c>.</summary>
internal sealed record SourceProject(string Folder, string Assembly)
{
    public static IReadOnlyList<SourceProject> All { get; } =
    [
        .. from folder in Repository.Projects.Values
           from file in Directory.GetFiles(folder, "*.csproj")
           let assembly = XDocument.Load(file).Descendants("AssemblyName").FirstOrDefault()?.Value
           select new SourceProject(Path.GetFileName(folder), assembly ?? Path.GetFileNameWithoutExtension(file)),
    ];

    /// <summary>Its C# files, with paths such as <c>project/folder/name.cs</c>.</summary>
    public IEnumerable<(string Path, string Text)> Files() =>
        from file in Directory.EnumerateFiles(Repository.Projects[Folder], "*.cs", SearchOption.AllDirectories)
        let name = Path.GetRelativePath(Path.GetDirectoryName(Repository.Projects[Folder])!, file).Replace('\\', '/')
        where name.Split('/')[1] is not ("bin" or "obj")
        select (name, File.ReadAllText(file));
}
