using Microsoft.CodeAnalysis;

namespace ActorLab.Tests.Architecture;

/// <summary>
/// The folders of every project can be read in one order, each after those it uses. Subfolders count as their
/// top folder, and a file beside the folders as one of its own.
/// </summary>
[Trait("Tier", "CI")]
public sealed class FolderTests
{
    private static readonly Dictionary<string, SourceUses> Projects =
        SourceProject.All.ToDictionary(project => project.Folder, project => new SourceUses(project.Assembly, project.Files()));

    [Fact]
    public void No_folders_form_a_cycle()
    {
        var cycles = Projects.Values.SelectMany(Cycles).ToList();
        Assert.True(cycles.Count == 0, $"Move the type, or pass what is needed as an argument:\n{string.Join('\n', cycles)}");
    }

    [Theory]
    [InlineData("class C { const int N = A.One; }", true)]
    [InlineData("class C { int N => 1.Twice(); }", true)]
    [InlineData("class C { int A => 1; int N => A; }", false)]
    public void A_cycle_is_found_by_what_names_mean(string last, bool isCycle)
    {
        var uses = new SourceUses("p",
        [
            ("p/First/A.cs", "static class A { public const int One = 1; static B? b; public static int Twice(this int n) => 2 * n; }"),
            ("p/Second/Deep/B.cs", "interface B { C Next { get; } }"),
            ("p/Third/C.cs", last),
        ]);
        Assert.Equal(isCycle ? 3 : 0, Cycles(uses).Count);
    }

    /// <summary>A line for each pair of folders on a cycle.</summary>
    private static List<string> Cycles(SourceUses project)
    {
        var edges = (
            from pair in project.BetweenFolders()
            from use in pair.Uses.Take(1)
            select (pair.From, pair.To, Example: $"{use.Used.Name} in {use.File}")).ToList();
        var next = edges.ToLookup(edge => edge.From, edge => edge.To);
        return [.. edges.Where(edge => Reaches(edge.To, edge.From, [])).Select(edge => $"{edge.From} uses {edge.To}: {edge.Example}")];

        bool Reaches(string from, string goal, HashSet<string> seen) =>
            from == goal || (seen.Add(from) && next[from].Any(to => Reaches(to, goal, seen)));
    }
}
