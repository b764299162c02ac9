namespace ActorLab.Site;

/// <summary>What the build has found for the site, from a file of <c>name=value</c> lines.</summary>
internal sealed class Inputs
{
    private readonly ILookup<string, string> _values;
    private readonly Dictionary<string, string> _assemblies = [];

    /// <param name="folder">Where the site's project was built to.</param>
    public Inputs(string folder)
    {
        var file = Path.Combine(folder, "inputs.txt");
        _values = File.ReadLines(file).Select(line => line.Split('=', 2)).ToLookup(pair => pair[0], pair => pair[1]);
        Cache = new BuildCache(Path.Combine(folder, "cache"));
        var libraries = Directory.GetFiles(Browser("lib/net11.0"), "*.dll")
            .Where(path => !Path.GetFileName(path).StartsWith("Microsoft.VisualBasic", StringComparison.Ordinal));
        Framework = [Path.Combine(Native, "System.Private.CoreLib.dll"), .. libraries.Order()];
        WebFolder = Path.Combine(_values["web"].First(), "runtimes", "linux-x64", "lib", "net10.0");
        foreach (var path in Framework.Concat(_values["library"]).Concat(Directory.GetFiles(WebFolder, "*.dll")))
        {
            _assemblies.TryAdd(Path.GetFileNameWithoutExtension(path), path);
        }
    }

    public BuildCache Cache { get; }

    /// <summary>The package of .NET for browsers.</summary>
    public string Runtime => _values["runtime"].First();

    /// <summary>Its WebAssembly and JavaScript.</summary>
    public string Native => Browser("native");

    /// <summary>Its assemblies, without Visual Basic's, to which no code in a page can refer.</summary>
    public string[] Framework { get; }

    /// <summary>Has the assemblies of ASP.NET Core, with machine code.</summary>
    public string WebFolder { get; }

    /// <summary>The package with the editor.</summary>
    public string Editor => _values["editor"].First();

    /// <summary>The program that trims assemblies.</summary>
    public string Trimmer => Path.GetFullPath(Path.Combine(_values["trimmer"].First(), "tools", "net", "illink.dll"));

    public string InRepository(string path) => Path.GetFullPath(Path.Combine(_values["repository"].First(), path));

    /// <summary>Where the portable form of an assembly is.</summary>
    public string PathOf(string assembly) =>
        _assemblies.GetValueOrDefault(assembly) ?? Path.Combine(ProjectOf(assembly), "obj", _values["built"].First(), $"{assembly}.dll");

    /// <summary>The folder of one of the lab's own assemblies, in <c>src</c> or on one of its floors.</summary>
    public string ProjectOf(string assembly) => Directory.GetDirectories(InRepository("src")).Append(InRepository("src"))
        .Select(floor => Path.Combine(floor, assembly)).First(folder => File.Exists(Path.Combine(folder, $"{assembly}.csproj")));

    public byte[] Read(string assembly) => File.ReadAllBytes(PathOf(assembly));

    private string Browser(string folder) => Path.Combine(Runtime, "runtimes", "browser-wasm", folder);
}
