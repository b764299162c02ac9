using System.Reflection;
using NetArchTest.Rules;

namespace ActorLab.Tests.Architecture;

/// <summary>Who may refer to whom. An assembly in nobody's row may not be referred to within the project.</summary>
public sealed class LayerTests
{
    private static readonly SortedDictionary<string, string[]> Allowed = new(StringComparer.Ordinal)
    {
        ["ActorLab.Core"] = [],
        ["ActorLab.Algorithms"] = ["ActorLab.Core"],
        ["ActorLab.Checking"] = ["ActorLab.Core"],
        ["ActorLab.Models"] = ["ActorLab.Core", "ActorLab.Checking"],
        ["ActorLab.Simulation"] = ["ActorLab.Core"],
        ["ActorLab.Console"] = ["ActorLab.Core"],
        ["ActorLab.Seeded"] = [],
        ["ActorLab.Agent"] = ["ActorLab.Seeded"],
        ["ActorLab.Bank"] = ["ActorLab.Agent"],
        ["ActorLab.Cluster"] = ["ActorLab.Core", "ActorLab.Console"],
        ["ActorLab.Inspection"] = ["ActorLab.Core", "ActorLab.Checking", "ActorLab.Console", "ActorLab.Workbench", "ActorLab.Agent"],
        ["ActorLab.Testing"] =
        [
            "ActorLab.Core", "ActorLab.Console", "ActorLab.Cluster", "ActorLab.Agent", "ActorLab.Workbench", "ActorLab.Controller",
            "ActorLab.Inspection",
        ],
        ["ActorLab.Workbench"] =
            ["ActorLab.Core", "ActorLab.Checking", "ActorLab.Models", "ActorLab.Simulation", "ActorLab.Console"],
        ["ActorLab.Controller"] =
            ["ActorLab.Core", "ActorLab.Checking", "ActorLab.Simulation", "ActorLab.Console", "ActorLab.Cluster", "ActorLab.Workbench"],
        ["ActorLab.Applications"] =
        [
            "ActorLab.Core", "ActorLab.Checking", "ActorLab.Simulation", "ActorLab.Console", "ActorLab.Cluster", "ActorLab.Workbench",
            "ActorLab.Controller", "ActorLab.Agent", "ActorLab.Seeded", "ActorLab.Inspection",
        ],
        ["ActorLab.Programs"] =
        [
            "ActorLab.Core", "ActorLab.Checking", "ActorLab.Simulation", "ActorLab.Console", "ActorLab.Cluster", "ActorLab.Workbench",
            "ActorLab.Controller",
        ],
        ["ActorLab.Exhibits"] =
        [
            "ActorLab.Core", "ActorLab.Algorithms", "ActorLab.Checking", "ActorLab.Simulation", "ActorLab.Console", "ActorLab.Cluster",
            "ActorLab.Workbench", "ActorLab.Controller",
        ],
        ["lab"] =
        [
            "ActorLab.Core", "ActorLab.Algorithms", "ActorLab.Checking", "ActorLab.Models", "ActorLab.Simulation",
            "ActorLab.Console", "ActorLab.Cluster", "ActorLab.Workbench", "ActorLab.Controller", "ActorLab.Exhibits",
            "ActorLab.Agent", "ActorLab.Applications", "ActorLab.Programs", "ActorLab.Seeded", "ActorLab.Playground", "ActorLab.Inspection",
            "ActorLab.BrowserCluster",
        ],
        ["ActorLab.Playground"] =
        [
            "ActorLab.Core", "ActorLab.Checking", "ActorLab.Models", "ActorLab.Simulation", "ActorLab.Console", "ActorLab.Workbench",
            "ActorLab.Exhibits", "ActorLab.Seeded",
        ],
        ["ActorLab.BrowserCluster"] =
        [
            "ActorLab.Core", "ActorLab.Console", "ActorLab.Workbench", "ActorLab.Seeded", "ActorLab.Agent",
            "ActorLab.Inspection", "ActorLab.Playground",
        ],
        ["ActorLab.BrowserPrograms"] =
        [
            "ActorLab.Core", "ActorLab.Console", "ActorLab.Workbench", "ActorLab.Seeded", "ActorLab.Agent", "ActorLab.Inspection",
            "ActorLab.Cluster", "ActorLab.Controller", "ActorLab.Applications", "ActorLab.Playground", "ActorLab.BrowserCluster",
            "ActorLab.Exhibits",
        ],
        ["ActorLab.Site"] =
        [
            "ActorLab.Core", "ActorLab.Checking", "ActorLab.Models", "ActorLab.Workbench", "ActorLab.Controller", "ActorLab.Playground",
            "ActorLab.Cluster", "ActorLab.Console", "ActorLab.Exhibits", "ActorLab.Seeded", "ActorLab.Applications",
            "ActorLab.BrowserCluster", "ActorLab.BrowserPrograms",
        ],
        ["pbm"] = ["ActorLab.Console", "ActorLab.Core"],
    };

    public static TheoryData<string> Layers() => [.. Allowed.Keys];

    [Theory]
    [MemberData(nameof(Layers))]
    public void A_layer_refers_only_to_those_below_it(string layer)
    {
        var references = Load(layer).GetReferencedAssemblies().Select(name => name.Name!);
        var own = references.Where(name => Allowed.ContainsKey(name) || name.StartsWith("ActorLab", StringComparison.Ordinal));
        Assert.Empty(own.Except(Allowed[layer]));
    }

    [Theory]
    [InlineData("ActorLab.Core")]
    [InlineData("ActorLab.Algorithms")]
    [InlineData("ActorLab.Checking")]
    [InlineData("ActorLab.Models")]
    [InlineData("ActorLab.Simulation")]
    [InlineData("ActorLab.Console")]
    [InlineData("ActorLab.Workbench")]
    [InlineData("ActorLab.Seeded")]
    [InlineData("ActorLab.Playground")]
    [InlineData("pbm")]
    public void Only_the_cluster_and_what_builds_on_it_see_Akka(string layer)
    {
        Assert.DoesNotContain(
            Load(layer).GetReferencedAssemblies(), name => name.Name!.StartsWith("Akka", StringComparison.Ordinal));
        Assert.True(Types.InAssembly(Load(layer)).ShouldNot().HaveDependencyOn("Akka").GetResult().IsSuccessful);
    }

    [Theory]
    [InlineData("ActorLab.Core")]
    [InlineData("ActorLab.Algorithms")]
    public void Roles_see_no_tasks_threads_dice_files_or_network(string layer)
    {
        string[] banned =
        [
            "System.Threading.Tasks", "System.Threading.Thread", "System.Random", "System.IO.File", "System.Net",
            "System.Diagnostics.Stopwatch", "System.Security.Cryptography.RandomNumberGenerator",
        ];
        var result = Types.InAssembly(Load(layer)).ShouldNot().HaveDependencyOnAny(banned).GetResult();
        Assert.True(result.IsSuccessful, string.Join(", ", result.FailingTypeNames ?? []));
    }

    [Fact]
    public void Every_project_of_the_source_tree_has_its_place()
    {
        var projects = SourceProject.All.Select(project => project.Assembly).Where(name => name != "ActorLab.PetabridgeCmd");
        Assert.Empty(projects.Except(Allowed.Keys));
    }

    [Fact]
    public void The_picture_of_the_architecture_has_every_project()
    {
        var picture = File.ReadAllText(Path.Combine(Repository.Root, "docs", "internals", "architecture.svg"));
        var projects = Repository.Projects.Values;
        Assert.All(projects, folder => Assert.Contains($">{Path.GetExtension(folder)[1..]}<", picture, StringComparison.Ordinal));
    }

    private static Assembly Load(string name) => Assembly.Load(new AssemblyName(name));
}
