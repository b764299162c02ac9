using static ActorLab.Playground.ProjectPaths;

namespace ActorLab.Playground;

/// <summary>Takes from a <c>.csproj</c> and its <see cref="ProjectEvaluation"/> what is compiled, and how.</summary>
public sealed class ProjectFile
{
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

    private readonly string _path;
    private readonly string _folder;
    private readonly Dictionary<string, string> _files;
    private readonly ProjectEvaluation _project;

    /// <summary>Null unless the project has <c>TargetFrameworks</c>.</summary>
    private readonly string? _chosenFramework;

    /// <exception cref="BadInput">It is not XML.</exception>
    public ProjectFile(string path, Dictionary<string, string> files)
    {
        _path = path;
        _folder = FolderOf(path);
        _files = files;
        _project = new ProjectEvaluation(path, files);
        if (_project["TargetFramework"] == "" && TargetFrameworks.NewestOf(ListOf(_project["TargetFrameworks"])) is { } framework)
        {
            _chosenFramework = framework;
            _project = new ProjectEvaluation(path, files, framework);
        }
    }

    public bool IsTest => Sdk.StartsWith("MSTest.Sdk", StringComparison.Ordinal) || _project["TestProjectType"] != ""
        || Packages("PackageReference").Any(package =>
            package.Name is "Microsoft.NET.Test.Sdk" or "xunit" or "xunit.v3" or "xunit.v3.mtp-off");

    private string Sdk => _project.Sdk.Name;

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
        var name = ToName(_project["AssemblyName"] is [_, ..] given ? given : Path.GetFileNameWithoutExtension(_path));
        var own = _files.Keys.Where(Contains).ToList();
        var others = own.FindAll(file => !IsSource(file) && file != _path);
        var sources = _project.Files("Compile", Defaults("Compile", own.Where(IsSource)));
        var resources = _project.Files("EmbeddedResource", []);
        var paths = new ProjectPaths(_files);
        var projects = _project.Items("ProjectReference")
            .Select(project => new PackageUse(paths.Resolve(project.Name, _folder), project.File, project.Line))
            .ToLookup(project => _files.ContainsKey(project.Name));
        return new ProgramProject(name, _path)
        {
            IsExecutable = _project["OutputType"].EndsWith("Exe", StringComparison.OrdinalIgnoreCase),
            Sources = [.. sources.Select(source => source.Name).Distinct()],
            Contents = others.ToDictionary(file => file[_folder.Length..]),
            Copied = CopiedOf([.. sources, .. resources, .. OtherItems(others)]),
            Resources = ResourcesOf(resources, _project["RootNamespace"] is [_, ..] root ? root : name),
            References = [.. projects[true].Select(project => project.Name)],
            Packages =
            [
                .. Sdk is "" or "Microsoft.NET.Sdk" or "Microsoft.NET.Sdk.Worker" ? [] : new[] { _project.Sdk },
                .. Packages("FrameworkReference"), .. Packages("PackageReference"), .. PackagesOfOldForm(),
                .. projects[false].Select(project => project with { Name = Path.GetFileNameWithoutExtension(project.Name) }),
            ],
            Usings = Usings(),
            Symbols = Symbols(),
            HasNullable = _project["Nullable"] == "enable",
            ChecksOverflow = _project.IsTrue("CheckForOverflowUnderflow"),
            MainType = _project["StartupObject"] is [_, ..] type ? type : null,
            HasSdk = Sdk != "",
            ChosenFramework = _chosenFramework,
            Warnings = [.. _project.Warnings.Distinct()],
        };
    }

    private static string[] ListOf(string text) =>
        text.Split([';', ','], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    private static bool IsSymbol(string text) => text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_');

    private ProjectItem ItemOf(string name) => new(name, _path, 1);

    private bool IsOff(string property) => _project[property].Equals("false", StringComparison.OrdinalIgnoreCase);

    private List<ProjectItem> Defaults(string kind, IEnumerable<string> files) =>
        Sdk == "" || IsOff("EnableDefaultItems") || IsOff($"EnableDefault{kind}Items") ? [] : [.. files.Select(ItemOf)];

    private List<ProjectItem> OtherItems(List<string> files)
    {
        var settings = files.FindAll(file =>
            _project.HasHostSdk && Path.GetExtension(file) is ".json" or ".config" && !IsBelow(file, $"{_folder}Properties/"));
        var contents = Defaults("Content", settings);
        contents.ForEach(item => item.Metadata["CopyToOutputDirectory"] = "PreserveNewest");
        return [.. _project.Files("None", Defaults("None", files.Except(settings))), .. _project.Files("Content", contents)];
    }

    /// <summary>The tab has its own libraries whatever these say, so a doubt about them does not matter.</summary>
    private IEnumerable<PackageUse> Packages(string kind)
    {
        var central = _project.Items("PackageVersion", warns: false);
        return _project.Items(kind, warns: false).Select(item => new PackageUse(item.Name, item.File, item.Line)
        {
            Version = item["VersionOverride"] ?? item["Version"] ?? central.FindLast(known => known.Name == item.Name)?["Version"],
        });
    }

    /// <summary>A project of .NET Framework refers to the assemblies of its packages, as in "Akka, Version=1.3.8.0".</summary>
    private IEnumerable<PackageUse> PackagesOfOldForm() =>
        from item in _project.Items("Reference", warns: false)
        where item["HintPath"] is not null
        let parts = ListOf(item.Name)
        select new PackageUse(parts[0], item.File, item.Line)
        {
            Version = Array.Find(parts, part => part.StartsWith("Version=", StringComparison.Ordinal))?.Split('=')[1],
        };

    private Dictionary<string, string> CopiedOf(List<ProjectItem> items)
    {
        var copied = new Dictionary<string, string>();
        foreach (var item in items.Where(item => item["CopyToOutputDirectory"]?.ToLowerInvariant() is not (null or "never")))
        {
            // A link must not lead out of the node's folder.
            var place = new ProjectPaths([]).Resolve(PlaceOf(item, item["TargetPath"] ?? item["Link"]), "");
            if (place is not ("" or ['.', '.', ..]))
            {
                copied[place] = item.Name;
            }
        }

        return copied;
    }

    /// <summary>Where a file appears in the project, also if it lies outside.</summary>
    private string PlaceOf(ProjectItem item, string? link)
    {
        if (link is null && IsBelow(item.Name, _folder))
        {
            return item.Name[_folder.Length..];
        }

        return (link ?? $"{item["LinkBase"]}/%(RecursiveDir)%(Filename)%(Extension)")
            .Replace("%(RecursiveDir)", item["RecursiveDir"], StringComparison.OrdinalIgnoreCase)
            .Replace("%(Filename)", Path.GetFileNameWithoutExtension(item.Name), StringComparison.OrdinalIgnoreCase)
            .Replace("%(Extension)", Path.GetExtension(item.Name), StringComparison.OrdinalIgnoreCase).Replace('\\', '/').TrimStart('/');
    }

    private Dictionary<string, string> ResourcesOf(List<ProjectItem> items, string rootNamespace)
    {
        var resources = new Dictionary<string, string>();
        foreach (var item in items)
        {
            resources[item["LogicalName"] ?? $"{rootNamespace}.{PlaceOf(item, item["Link"]).Replace('/', '.')}"] = item.Name;
        }

        return resources;
    }

    private List<string> Symbols()
    {
        List<string> symbols = [.. ListOf(_project["DefineConstants"]).Where(IsSymbol)];
        if (Sdk != "" && !_project.IsTrue("DisableImplicitConfigurationDefines"))
        {
            symbols.Add(_project["Configuration"].ToUpperInvariant().Replace('-', '_').Replace('.', '_').Replace(' ', '_'));
        }

        if (Sdk != "" && !_project.IsTrue("DisableImplicitFrameworkDefines"))
        {
            symbols.AddRange(TargetFrameworks.SymbolsOf(_project["TargetFramework"]));
        }

        return [.. symbols.Distinct()];
    }

    private List<string> Usings()
    {
        // A project without a framework has that, and most likely its usings too, in a file above the folder that was dropped.
        var lacksSharedFile = Sdk != "" && _project["TargetFramework"] == "";
        string[] usual = _project["ImplicitUsings"] is "enable" or "true" || (_project["ImplicitUsings"] == "" && lacksSharedFile)
            ? [.. ImplicitUsings, .. _project.HasHostSdk ? UsingsOfHosts : []]
            : [];
        return _project.Items("Using", usual.Select(ItemOf)).ConvertAll(item =>
            item["Alias"] is { } alias ? $"{alias} = {item.Name}"
            : string.Equals(item["Static"], "true", StringComparison.OrdinalIgnoreCase) ? $"static {item.Name}"
            : item.Name);
    }
}
