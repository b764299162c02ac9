using System.Text.RegularExpressions;
using System.Xml;
using System.Xml.Linq;
using static ActorLab.Playground.ProjectPaths;

namespace ActorLab.Playground;

/// <summary>
/// Evaluates a project file as <c>dotnet build</c> does without switches: first all properties and imports in their order, and then the
/// items. A tab has no MSBuild, so this knows only the common forms. Any other form leaves a doubt on the property or the item that it
/// concerns, and the doubt becomes a warning if that property or item is read. Most are never read, such as those for packing.
/// </summary>
internal sealed partial class ProjectEvaluation
{
    private const int MaxValueLength = 100_000;

    private readonly Dictionary<string, (string Value, List<Mistake> Doubts)> _properties = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _imported = [];
    private readonly Dictionary<string, string> _files;
    private readonly ProjectPaths _paths;
    private readonly string _folder;
    private readonly string? _framework;

    /// <param name="path">Of the project file.</param>
    /// <param name="files">All of the program.</param>
    /// <param name="framework">One of its <c>TargetFrameworks</c>, if it has several.</param>
    /// <exception cref="BadInput">A file is not XML.</exception>
    public ProjectEvaluation(string path, Dictionary<string, string> files, string? framework = null)
    {
        _files = files;
        _paths = new(files);
        _folder = FolderOf(path);
        _framework = framework;
        var root = Load(path);
        Sdk = new PackageUse(root.Attribute("Sdk")?.Value ?? "", path, LineOf(root));
        Set("MSBuildProjectName", Path.GetFileNameWithoutExtension(path));
        Set("MSBuildProjectDirectory", $"/{_folder.TrimEnd('/')}");
        Set("OS", "Unix");
        Set("TargetFramework", framework ?? "");
        ImportNearest("Directory.Build.props");
        ImportNearest("Directory.Packages.props");
        SetDefaults();
        _itemsBeforeDefaults = _items.Count;
        Import(path);
        Set("ProjectDir", $"/{_folder}");
        Set("TargetFrameworkIdentifier", TargetFrameworks.IdentifierOf(Peek("TargetFramework")));
        ImportNearest("Directory.Build.targets");
    }

    /// <summary>Its name is empty for a project in the form that .NET Framework had.</summary>
    public PackageUse Sdk { get; }

    /// <summary>What could not be evaluated, of all that has been read so far.</summary>
    public List<Mistake> Warnings { get; } = [];

    /// <summary>Only the web and worker SDKs import the namespaces of a host, copy its settings, and make a program by default.</summary>
    public bool HasHostSdk => Sdk.Name is "Microsoft.NET.Sdk.Web" or "Microsoft.NET.Sdk.Worker";

    /// <summary>The value of a property; empty if it is not set.</summary>
    public string this[string name] => ValueOf(name, Warnings);

    public bool IsTrue(string property) => this[property].Equals("true", StringComparison.OrdinalIgnoreCase);

    private static int LineOf(IXmlLineInfo element) => element.LineNumber;

    private static Mistake Doubt(string file, XElement element, string what) =>
        Mistake.At(file, LineOf(element), $"The tab has no MSBuild, so it ignores {what}.") with { IsWarning = true };

    private static string Quoted(string text) => $"“{SafeText.Shorten(text.Trim(), 120)}”";

    /// <summary>What the SDK sets between <c>Directory.Build.props</c> and the project.</summary>
    private void SetDefaults()
    {
        if (Sdk.Name == "")
        {
            return;
        }

        var name = Peek("MSBuildProjectName");
        (string Name, string Value)[] defaults =
            [("Configuration", "Debug"), ("Platform", "AnyCPU"), ("AssemblyName", name), ("RootNamespace", name.Replace(' ', '_'))];
        foreach (var (property, value) in defaults.Append(("OutputType", HasHostSdk ? "Exe" : "Library")))
        {
            Set(property, Peek(property) == "" ? value : Peek(property));
        }

        Set("DefineConstants", $"{Peek("DefineConstants")};TRACE");
    }

    private string Peek(string name) => ValueOf(name, []);

    private string ValueOf(string name, List<Mistake> doubts)
    {
        var (value, own) = _properties.GetValueOrDefault(name, ("", []));
        doubts.AddRange(own.Except(doubts).ToList());
        return value;
    }

    private void Set(string name, string value) => _properties[name] = (value, _properties.GetValueOrDefault(name).Doubts ?? []);

    private XElement Load(string path)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(_files[path].TrimStart('\ufeff')));
            return XDocument.Load(reader, LoadOptions.SetLineInfo).Root!;
        }
        catch (XmlException error)
        {
            throw new BadInput($"{path} is not valid XML: {error.Message}");
        }
    }

    private void ImportNearest(string name)
    {
        if (_paths.Nearest(name, _folder) is { } path)
        {
            Import(path);
        }
    }

    private void Import(string path)
    {
        if (_imported.Add(path))
        {
            Walk(path, Load(path), isActive: true, []);
        }
    }

    /// <summary>A part whose condition is in doubt is still walked, so that all that it would set gets the doubt.</summary>
    private void Walk(string file, XElement parent, bool isActive, List<Mistake> inherited)
    {
        var hasChosen = false;
        foreach (var element in parent.Elements())
        {
            var kind = element.Name.LocalName;
            if (kind == "ItemGroup")
            {
                _items.AddRange(element.Elements().Select(item => new ItemElement(file, item, isActive, inherited)));
                continue;
            }

            List<Mistake> doubts = [.. inherited];
            var holds = Holds(file, element, doubts) && isActive && !hasChosen;
            if (kind == "When")
            {
                hasChosen |= holds;
                inherited = doubts;
            }

            if (!holds && doubts.Count == 0)
            {
                continue;
            }

            if (parent.Name.LocalName == "PropertyGroup")
            {
                Assign(file, element, holds, doubts);
            }
            else if (kind is "PropertyGroup" or "ImportGroup" or "Choose" or "When" or "Otherwise")
            {
                Walk(file, element, holds, doubts);
            }
            else if (kind == "Import")
            {
                Import(file, element, holds, doubts);
            }
            else if (kind == "Target" && IsPartOfBuild(element))
            {
                Warnings.Add(Doubt(file, element, $"the target {Quoted($"{element.Attribute("Name")?.Value}")}"));
            }
        }
    }

    private static bool IsPartOfBuild(XElement target) =>
        Regex.IsMatch($"{target.Attribute("BeforeTargets")}{target.Attribute("AfterTargets")}{target.Attribute("Name")}", "Build|Compile")
        && target.Elements().Any(task => task.Name.LocalName is not ("Error" or "Warning" or "Message" or "PropertyGroup")
            || task.Elements().Any(property => property.Name.LocalName == "DefineConstants"));

    private void Assign(string file, XElement property, bool holds, List<Mistake> doubts)
    {
        var name = property.Name.LocalName;
        if (holds && name is "PreBuildEvent" or "PostBuildEvent" && property.Value.Trim() != "")
        {
            Warnings.Add(Doubt(file, property, $"the {name}"));
        }

        if (name != "TargetFramework" || _framework is null)
        {
            _properties[name] = (holds ? Expand(file, property, property.Value, doubts).Trim() : ValueOf(name, doubts), doubts);
        }
    }

    private void Import(string file, XElement import, bool holds, List<Mistake> doubts)
    {
        var written = import.Attribute("Project")?.Value ?? "";
        if (import.Attribute("Sdk") is not null || Regex.IsMatch(written, @"[\\/]Microsoft\.[\w.]+$"))
        {
            return;
        }

        var path = _paths.Resolve(Expand(file, import, written, doubts), FolderOf(file));
        var found = _files.Keys.Where(MatcherOf(path)).Order().ToList();
        if (holds && found.Count == 0 && !path.Contains('*'))
        {
            doubts = [Doubt(file, import, $"the import of {Quoted(written)}, which is not among these files")];
        }

        Warnings.AddRange(doubts);
        foreach (var imported in found.Where(_ => holds))
        {
            Import(imported);
        }
    }

    private bool Holds(string file, XElement element, List<Mistake> doubts)
    {
        if (element.Attribute("Condition")?.Value is not { } text || text.Trim() == "")
        {
            return true;
        }

        var folder = element.Name.LocalName == "Import" ? FolderOf(file) : _folder;
        var holds = ProjectCondition.Holds(
            WithoutFunctions(file, element, text, doubts), operand => Expand(file, element, operand, doubts),
            path => _paths.Exists(_paths.Resolve(path, folder)));
        if (holds is null)
        {
            doubts.Clear();
            doubts.Add(Doubt(file, element, $"what has the condition {Quoted(text)}"));
        }

        return holds ?? false;
    }

    private string Expand(string file, XElement element, string text, List<Mistake> doubts)
    {
        if (!text.Contains('('))
        {
            return text;
        }

        var length = text.Length;
        var expanded = Regex.Replace(WithoutFunctions(file, element, text, doubts), @"\$\(([\w-]+)\)", use =>
        {
            var value = use.Groups[1].Value == "MSBuildThisFileDirectory" ? $"/{FolderOf(file)}" : ValueOf(use.Groups[1].Value, doubts);
            length += value.Length;
            return length <= MaxValueLength ? value : throw new BadInput($"Line {LineOf(element)} of {file} makes too long a value.");
        });
        if (doubts.Count == 0 && Regex.IsMatch(expanded, @"[$@]\("))
        {
            doubts.Add(Doubt(file, element, Quoted(text)));
        }

        return expanded;
    }

    /// <summary>Evaluates the functions that test a property's text, and the one by which a shared file imports the next.</summary>
    private string WithoutFunctions(string file, XElement element, string text, List<Mistake> doubts)
    {
        text = Regex.Replace(text, @"\$\((\w+)\.(StartsWith|EndsWith|Contains)\(['`]([^'`$]*)['`]\)\)", call =>
        {
            var (value, part) = (ValueOf(call.Groups[1].Value, doubts), call.Groups[3].Value);
            return (call.Groups[2].Value switch
            {
                "StartsWith" => value.StartsWith(part, StringComparison.Ordinal),
                "EndsWith" => value.EndsWith(part, StringComparison.Ordinal),
                _ => value.Contains(part, StringComparison.Ordinal),
            }).ToString();
        });
        return Regex.Replace(text, @"\$\(\[MSBuild\]::GetPathOfFileAbove\('([^'$]*)',\s*'([^']*)'\)\)", call =>
        {
            var start = _paths.Resolve(Expand(file, element, call.Groups[2].Value, doubts), _folder);
            return _paths.Nearest(call.Groups[1].Value, $"{start}/") is { } found ? $"/{found}" : "";
        });
    }
}
