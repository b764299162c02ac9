using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ActorLab.Tests.Architecture;

/// <summary>The source tree is as <c>src/README.md</c> draws it.</summary>
public sealed class FloorTests
{
    /// <summary>The folders of <c>src</c>, from the bottom up. A project refers only to its own and to earlier ones.</summary>
    private static readonly List<string> Floors =
    [
        "Engines", "ActorLab.Algorithms", "Cluster", "Applications", "Browser",
        "ActorLab.Pbm", "ActorLab.PetabridgeCmd", "ActorLab.Testing", "ActorLab.Testing.Xunit3", "ActorLab.Lab", "ActorLab.Site",
    ];

    [Fact]
    public void No_project_refers_to_a_higher_floor()
    {
        Assert.Equal(Floors.Order(), Repository.Projects.Keys.Select(FloorOf).Distinct().Order());
        Assert.Empty(
            from project in Repository.Projects.Keys
            from used in ReferencesOf(project)
            where Floors.IndexOf(FloorOf(used)) > Floors.IndexOf(FloorOf(project))
            select $"{project} refers to {used}");
    }

    [Theory]
    [InlineData("ActorLab.Inspection", "ActorLab.Cluster")]
    [InlineData("ActorLab.BrowserCluster", "ActorLab.Applications")]
    [InlineData("ActorLab.Testing", "ActorLab.Applications")]
    public void A_project_builds_without(string project, string other) => Assert.DoesNotContain(other, AllBelow(project));

    /// <summary>
    /// The agent is built for the oldest Akka that a user's program may have, so Cluster compiles its readers for the lab's own.
    /// The kit is one source for two versions of xunit.
    /// </summary>
    [Fact]
    public void Only_two_projects_compile_files_of_another() => Assert.Equal(
        ["ActorLab.Cluster", "ActorLab.Testing.Xunit3"],
        Repository.Projects.Keys.Where(project => ItemsOf(project, "Compile").Any()).Order());

    [Fact]
    public void The_solution_shows_each_project_in_its_folder()
    {
        var solution = File.ReadAllText(Path.Combine(Repository.Root, "ActorLab.sln"));
        var entries = Regex.Matches(solution, @", ""(.*)"", ""(\{.*\})""").ToDictionary(match => match.Groups[2].Value, FirstGroupOf);
        var parents = Regex.Matches(solution, @"(?m)^\s+(\{\S+\}) = (\{\S+\})")
            .ToDictionary(FirstGroupOf, match => match.Groups[2].Value);
        var projects = entries.Where(entry => entry.Value.EndsWith(".csproj", StringComparison.Ordinal)).ToList();

        Assert.NotEmpty(projects);
        Assert.All(projects, project => Assert.Equal(project.Value.Split('\\')[^3], entries[parents[project.Key]]));

        static string FirstGroupOf(Match match) => match.Groups[1].Value;
    }

    [Fact]
    public void Beside_the_test_projects_are_only_their_inputs() => Assert.Equal(
        ["fixtures", "released", "vectors"],
        new DirectoryInfo(Path.Combine(Repository.Root, "tests")).GetDirectories()
            .Where(folder => folder.EnumerateFileSystemInfos().Any(entry => entry.Name is not ("bin" or "obj")))
            .Select(folder => folder.Name).Where(name => !Regex.IsMatch(name, @"^ActorLab\..*(Tests|Specs)$")).Order());

    private static string FloorOf(string project) =>
        Path.GetRelativePath(Repository.Root, Repository.Projects[project]).Split(Path.DirectorySeparatorChar)[1];

    private static IEnumerable<string> AllBelow(string project) => ReferencesOf(project).SelectMany(used => AllBelow(used).Append(used));

    private static IEnumerable<string> ReferencesOf(string project) =>
        ItemsOf(project, "ProjectReference").Select(path => Path.GetFileNameWithoutExtension(path));

    private static IEnumerable<string> ItemsOf(string project, string kind) => XDocument
        .Load(Path.Combine(Repository.Projects[project], $"{project}.csproj")).Descendants(kind).Attributes("Include")
        .Select(include => include.Value);
}
