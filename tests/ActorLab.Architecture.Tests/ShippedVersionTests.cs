using System.Diagnostics;
using System.Text.Json.Nodes;

namespace ActorLab.Tests.Architecture;

/// <summary>
/// A library is compiled against one version of another, and we may pin a later one. If that has dropped a member, nothing fails until the
/// member is called.
/// </summary>
[Trait("Tier", "CI")]
public sealed class ShippedVersionTests
{
    private static readonly (string From, string To, string Reason)[] Exceptions =
    [
        ("Akka.DistributedData.LightningDB", "LightningDB", "the lab starts its own durable store in place of this one"),
        ("ActorLab.Agent", "Akka.TestKit", "the agent uses it only in a test project that has it"),
        ("ActorLab.Playground", "Microsoft.CodeAnalysis", "only a browser compiles code, and it downloads the compiler"),
        ("ActorLab.Playground", "Microsoft.CodeAnalysis.CSharp", "the same"),
        ("ActorLab.Applications", "Microsoft.CodeAnalysis", "lab describe loads the parser from the SDK"),
        ("ActorLab.Applications", "Microsoft.CodeAnalysis.CSharp", "the same"),
    ];

    private static readonly Lazy<List<MissingReference>> MissingInTool = new(() =>
    {
        using var shipped = new ShippedAssemblies("ActorLab.Lab");
        return [.. shipped.Missing()];
    });

    [Theory]
    [InlineData("ActorLab.Lab")]
    [InlineData("ActorLab.Pbm")]
    [InlineData("ActorLab.Lab", "ActorLab.Testing")]
    [InlineData("ActorLab.Lab", "ActorLab.Testing.Xunit3")]
    public void Every_member_that_an_assembly_refers_to_exists(params string[] projects)
    {
        using var shipped = new ShippedAssemblies(projects);
        var missing = shipped.Missing().Where(one => !Array.Exists(Exceptions, known => (known.From, known.To) == (one.From, one.To)));
        var lines = missing.Select(one => $"{one.From} needs {one.To} {one.Member}").ToList();
        Assert.True(lines.Count == 0, string.Join('\n', lines));
    }

    [Fact]
    public void Every_exception_is_needed()
    {
        var missing = MissingInTool.Value.Select(one => (one.From, one.To)).ToHashSet();
        Assert.All(Exceptions, known => Assert.Contains((known.From, known.To), missing));
    }

    /// <summary>NuGet picks the lowest version that all packages allow. If we name none, a user gets the one that Akka asks for.</summary>
    [Theory]
    [InlineData("Packages/Library/Library.Package.csproj")]
    [InlineData("Packages/Testing/Testing.Package.csproj")]
    [InlineData("Packages/Testing.Xunit3/Testing.Xunit3.Package.csproj")]
    [InlineData("Cluster/ActorLab.Cluster/ActorLab.Cluster.csproj")]
    public async Task What_users_refer_to_does_not_raise_a_version_that_lacks_members(string project)
    {
        string[] arguments = ["msbuild", Path.Combine(Repository.Root, "src", project), "-getItem:PackageReference"];
        using var msbuild = Process.Start(new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true })!;
        var items = JsonNode.Parse(await msbuild.StandardOutput.ReadToEndAsync())!["Items"]!["PackageReference"]!.AsArray();
        var packages = items.Select(item => (string)item!["Identity"]!).ToList();

        Assert.Contains(packages, package => package.StartsWith("Akka", StringComparison.Ordinal));
        Assert.Empty(packages.Intersect(MissingInTool.Value.Where(one => one.Member.Length > 0).Select(one => one.To)));
    }
}
