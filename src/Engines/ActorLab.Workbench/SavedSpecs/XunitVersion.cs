using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>A major version of xunit, and what a saved spec needs to run on it.</summary>
/// <param name="Number">2 or 3.</param>
/// <param name="Kit">The package of the test kit.</param>
/// <param name="Package">The package of xunit.</param>
/// <param name="PackageVersion">Its version.</param>
/// <param name="Namespaces">Those that a spec imports.</param>
public sealed record XunitVersion(string Number, string Kit, string Package, string PackageVersion, string[] Namespaces)
{
    public static readonly XunitVersion Two = new("2", "ActorLab.Testing", "xunit", "2.9.3", ["Xunit", "Xunit.Abstractions"]);

    /// <summary>With the package <c>xunit.v3</c>, <c>dotnet test</c> runs only after an entry in <c>global.json</c>.</summary>
    public static readonly XunitVersion Three = new("3", "ActorLab.Testing.Xunit3", "xunit.v3.mtp-off", "4.0.3", ["Xunit"]);

    /// <summary>The items of a test project, a line each.</summary>
    public string[] PackageReferences =>
    [
        $"""<PackageReference Include="{Kit}" Version="{typeof(XunitVersion).Assembly.GetName().Version!.ToString(3)}" />""",
        """<PackageReference Include="Microsoft.NET.Test.Sdk" Version="18.13.0" />""",
        $"""<PackageReference Include="{Package}" Version="{PackageVersion}" />""",
        """<PackageReference Include="xunit.runner.visualstudio" Version="4.0.2" />""",
    ];

    /// <param name="number">Null for the default, which is 2.</param>
    /// <exception cref="BadInput">There is no kit for it.</exception>
    public static XunitVersion Of(string? number) => number switch
    {
        null or "2" => Two,
        "3" => Three,
        _ => throw new BadInput("A spec can be saved for xunit 2 or xunit 3."),
    };
}
