using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;

namespace ActorLab.Playground;

/// <summary>
/// Reads the little of a <c>.csproj</c> and the files that it imports that decides what is compiled. A tab has no MSBuild, so
/// conditions and targets are ignored.
/// </summary>
public sealed class ProjectFile
{
    private const int MaxImportDepth = 3;

    public static readonly string[] ImplicitUsings =
    [
        "System", "System.Collections.Generic", "System.IO", "System.Linq", "System.Net.Http", "System.Net.Http.Json", "System.Threading",
        "System.Threading.Tasks",
    ];

    private static readonly string[] UsingsOfHosts =
    [
        "Microsoft.Extensions.Configuration", "Microsoft.Extensions.DependencyInjection", "Microsoft.Extensions.Hosting",
        "Microsoft.Extensions.Logging",
    ];

    /// <summary>MSBuild imports the nearest of each into every project below it.</summary>
    private static readonly string[] SharedFiles = ["Directory.Build.props", "Directory.Packages.props"];

    private readonly string _path;
    private readonly string _folder;
    private readonly Dictionary<string, string> _files;

    /// <summary>Those of imported files first, so that the project's own win.</summary>
    private readonly List<(string File, XElement Element)> _elements;

    /// <exception cref="BadInput">It is not XML.</exception>
    public ProjectFile(string path, Dictionary<string, string> files)
    {
        _path = path;
        _folder = FolderOf(path);
        _files = files;
        var shared = SharedFiles.Select(name =>
            files.Keys.Where(file => file == FolderOf(file) + name && IsBelow(path, FolderOf(file))).MaxBy(file => file.Length));
        _elements = [.. shared.OfType<string>().Append(path).SelectMany(file => WithImports(file, depth: 0))];
    }

    public bool IsTest =>
        Items("PackageReference").Any(package => package.Name is "Microsoft.NET.Test.Sdk" or "xunit" or "xunit.v3" or "xunit.v3.mtp-off");

    /// <summary>Empty for a project in the form that .NET Framework had.</summary>
    private string Sdk => _elements.FindLast(item => item.Element.Parent is null).Element.Attribute("Sdk")?.Value ?? "";

    /// <summary>Only the web and worker SDKs import the namespaces of a host, and make a program by default.</summary>
    private bool HasHostSdk => Sdk is "Microsoft.NET.Sdk.Web" or "Microsoft.NET.Sdk.Worker";

    public static bool IsSource(string path) => path.EndsWith(".cs", StringComparison.OrdinalIgnoreCase);

    /// <summary>Keeps the letters that need no escaping in the name of an assembly.</summary>
    public static string ToName(string text) =>
        string.Concat(text.Select(letter => char.IsLetterOrDigit(letter) || letter is '.' or '-' ? letter : '_'));

    /// <summary>Whether a file lies in this project's folder, and in no folder of another project below that.</summary>
    public bool Contains(string file) => IsBelow(file, _folder) && !_files.Keys.Any(other =>
        other.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) && FolderOf(other).Length > _folder.Length
        && IsBelow(file, FolderOf(other)));

    public ProgramProject ToProject()
    {
        var name = ToName(Property("AssemblyName") ?? Path.GetFileNameWithoutExtension(_path));
        var own = _files.Keys.Where(Contains).ToList();
        var projects = Items("ProjectReference").ToLookup(project => _files.ContainsKey(Resolve(project.Name)));
        return new ProgramProject(name, _path)
        {
            IsExecutable = Property("OutputType") is { } type ? type.EndsWith("Exe", StringComparison.OrdinalIgnoreCase) : HasHostSdk,
            Sources = [.. own.Where(file => Sdk != "" && IsSource(file)).Except(Matching("Compile", "Remove")).Union(Matching("Compile"))],
            Contents = own.Where(file => !IsSource(file) && file != _path).ToDictionary(file => file[_folder.Length..]),
            Resources = ResourcesOf(Property("RootNamespace") ?? name),
            References = [.. projects[true].Select(project => Resolve(project.Name))],
            Packages =
            [
                .. Sdk is "" or "Microsoft.NET.Sdk" or "Microsoft.NET.Sdk.Worker" ? [] : new[] { new PackageUse(Sdk, _path, LineOfSdk()) },
                .. Items("FrameworkReference"), .. Items("PackageReference"),
                .. projects[false].Select(project => project with { Name = Path.GetFileNameWithoutExtension(Resolve(project.Name)) }),
            ],
            Usings = Usings(),
            Symbols = [.. (Property("DefineConstants") ?? "").Split(';', StringSplitOptions.TrimEntries).Where(IsSymbol)],
            HasNullable = Property("Nullable") == "enable",
        };
    }

    private static string FolderOf(string path) => path[..(path.LastIndexOf('/') + 1)];

    private static bool IsBelow(string path, string folder) => path.StartsWith(folder, StringComparison.Ordinal);

    private static bool IsSymbol(string text) => text != "" && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    private static int LineOf(IXmlLineInfo element) => element.LineNumber;

    private int LineOfSdk() => LineOf(_elements.FindLast(item => item.Element.Parent is null).Element);

    private IEnumerable<(string, XElement)> WithImports(string path, int depth)
    {
        var own = ElementsOf(path).ToList();
        var imported = own.Where(item => depth < MaxImportDepth && item.Element.Name.LocalName == "Import")
            .Select(item => $"{item.Element.Attribute("Project")?.Value}".Replace("$(MSBuildThisFileDirectory)", ""))
            .Select(imported => Resolve(imported, FolderOf(path)))
            .Where(_files.ContainsKey).Distinct().Take(MaxImportDepth);
        return [.. imported.SelectMany(file => WithImports(file, depth + 1)), .. own];
    }

    private IEnumerable<(string File, XElement Element)> ElementsOf(string path)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(_files[path].TrimStart('\ufeff')));
            return XDocument.Load(reader, LoadOptions.SetLineInfo).Descendants().Select(element => (path, element));
        }
        catch (XmlException error)
        {
            throw new BadInput($"{path} is not valid XML: {error.Message}");
        }
    }

    private IEnumerable<XElement> Named(string name) =>
        _elements.Select(item => item.Element).Where(element => element.Name.LocalName == name);

    /// <returns>Null if it is not set, or made of other properties.</returns>
    private string? Property(string name) => Named(name).LastOrDefault()?.Value.Replace($"$({name})", "").Trim() is [_, ..] value
        && !value.Contains('$') ? value : null;

    private IEnumerable<PackageUse> Items(string kind, string attribute = "Include") =>
        from item in _elements
        where item.Element.Name.LocalName == kind
        from name in item.Element.Attribute(attribute)?.Value.Split(';', StringSplitOptions.TrimEntries) ?? []
        select new PackageUse(name, item.File, LineOf(item.Element));

    /// <summary>Turns a path that is relative to the project, or to another folder, into one of the reader's files.</summary>
    private string Resolve(string relative, string? folder = null)
    {
        var parts = new List<string>();
        var whole = (folder ?? _folder) + relative;
        foreach (var part in whole.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries).Where(part => part != "."))
        {
            if (part == ".." && parts is [.., not ".."])
            {
                parts.RemoveAt(parts.Count - 1);
            }
            else
            {
                parts.Add(part);
            }
        }

        var path = string.Join('/', parts);
        return _files.Keys.FirstOrDefault(file => file.Equals(path, StringComparison.OrdinalIgnoreCase)) ?? path;
    }

    private IEnumerable<string> Matching(string kind, string attribute = "Include") =>
        Items(kind, attribute).SelectMany(item => Matching(Resolve(item.Name), _files.Keys));

    private static IEnumerable<string> Matching(string glob, IEnumerable<string> paths)
    {
        if (!glob.Contains('*'))
        {
            return paths.Where(path => path == glob);
        }

        var pattern = Regex.Escape(glob).Replace(@"\*\*/", "(.*/)?").Replace(@"\*\*", ".*").Replace(@"\*", "[^/]*");
        return paths.Where(path => Regex.IsMatch(path, $"^{pattern}$", RegexOptions.IgnoreCase));
    }

    private Dictionary<string, string> ResourcesOf(string rootNamespace)
    {
        var resources = new Dictionary<string, string>();
        foreach (var element in Named("EmbeddedResource"))
        {
            var logicalName = element.Attribute("LogicalName")?.Value
                ?? element.Elements().FirstOrDefault(child => child.Name.LocalName == "LogicalName")?.Value;
            foreach (var file in Matching(Resolve(element.Attribute("Include")?.Value ?? ""), _files.Keys))
            {
                var relative = IsBelow(file, _folder) ? file[_folder.Length..] : Path.GetFileName(file);
                resources[logicalName ?? $"{rootNamespace}.{relative.Replace('/', '.')}"] = file;
            }
        }

        return resources;
    }

    private List<string> Usings()
    {
        // A project without a framework has that, and most likely its usings too, in a file above the folder that was dropped.
        var lacksSharedFile = Sdk != "" && !Named("TargetFramework").Any() && !Named("TargetFrameworks").Any();
        List<string> usings = (Property("ImplicitUsings") ?? (lacksSharedFile ? "enable" : "")) is "enable" or "true"
            ? [.. ImplicitUsings, .. HasHostSdk ? UsingsOfHosts : []]
            : [];
        foreach (var element in Named("Using"))
        {
            usings.Remove(element.Attribute("Remove")?.Value ?? "");
            if (element.Attribute("Include")?.Value is { } name)
            {
                var isStatic = string.Equals(element.Attribute("Static")?.Value, "true", StringComparison.OrdinalIgnoreCase);
                usings.Add(element.Attribute("Alias")?.Value is { } alias ? $"{alias} = {name}" : isStatic ? $"static {name}" : name);
            }
        }

        return usings;
    }
}
