namespace ActorLab.Playground;

/// <summary>What the SDK derives from a name such as <c>net8.0</c>. The code still runs on the tab's own .NET.</summary>
internal static class TargetFrameworks
{
    public const string OfTab = "net11.0";

    /// <summary>Each family from its first version on. .NET's own comes last.</summary>
    private static readonly (string Identifier, string Symbol, string[] Names)[] Families =
    [
        (".NETFramework", "NETFRAMEWORK", NamesOf("net", "20 30 35 40 45 451 452 46 461 462 47 471 472 48 481")),
        (".NETStandard", "NETSTANDARD", NamesOf("netstandard", "1.0 1.1 1.2 1.3 1.4 1.5 1.6 2.0 2.1")),
        (".NETCoreApp", "NETCOREAPP",
            [.. NamesOf("netcoreapp", "1.0 1.1 2.0 2.1 2.2 3.0 3.1"), .. NamesOf("net", "5.0 6.0 7.0 8.0 9.0 10.0 11.0")]),
    ];

    public static string IdentifierOf(string framework) => FamilyOf(framework).Identifier;

    /// <summary>The one that is most like the tab's.</summary>
    public static string? NewestOf(string[] frameworks) =>
        frameworks.MaxBy(name => Array.IndexOf([.. Families.SelectMany(family => family.Names)], WithoutPlatform(name)));

    public static IEnumerable<string> SymbolsOf(string framework)
    {
        var (_, symbol, names) = FamilyOf(framework);
        var index = Array.IndexOf(names, WithoutPlatform(framework));
        var versions = Array.ConvertAll(index < 0 ? names : names[..(index + 1)], name => name.ToUpperInvariant().Replace('.', '_'));
        string[] families = versions.Contains("NET5_0") ? [symbol, "NET"] : [symbol];
        return [.. families, versions[^1], .. versions.Select(version => $"{version}_OR_GREATER")];
    }

    private static string[] NamesOf(string start, string versions) => Array.ConvertAll(versions.Split(' '), version => start + version);

    private static string WithoutPlatform(string framework) => framework.Split('-')[0].ToLowerInvariant();

    private static (string Identifier, string Symbol, string[] Names) FamilyOf(string framework) =>
        Families.FirstOrDefault(family => family.Names.Contains(WithoutPlatform(framework)), Families[^1]);
}
