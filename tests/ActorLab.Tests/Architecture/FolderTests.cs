using Microsoft.CodeAnalysis;

namespace ActorLab.Tests.Architecture;

/// <summary>
/// From the workbench on, the folders of a project can be read in one order, each after those it uses. Subfolders count as their
/// top folder, and a file beside the folders as one of its own.
/// </summary>
public sealed class FolderTests
{
    private const string Program = "ActorLab.Lab";

    private static readonly string[] Projects =
        ["ActorLab.Workbench", "ActorLab.Controller", "ActorLab.Exhibits", "ActorLab.Applications", "ActorLab.Programs", Program];

    private static readonly Lazy<IReadOnlyList<SourceUse>> Uses = new(() => SourceUses.In(Sources(), [.. Projects, "lab"]));

    [Fact]
    public void No_folders_form_a_cycle()
    {
        Assert.All(Projects, project => Assert.Contains(Uses.Value, use => use.File.StartsWith($"{project}/", StringComparison.Ordinal)));
        var cycles = Cycles(Uses.Value);
        Assert.True(cycles.Count == 0, $"Move the type, or pass what is needed as an argument:\n{string.Join('\n', cycles)}");
    }

    [Theory]
    [InlineData("class C { const int N = A.One; }", true)]
    [InlineData("class C { int N => 1.Twice(); }", true)]
    [InlineData("class C { int A => 1; int N => A; }", false)]
    public void A_cycle_is_found_by_what_names_mean(string last, bool isCycle)
    {
        var uses = SourceUses.In(
        [
            ("p/First/A.cs", "static class A { public const int One = 1; static B? b; public static int Twice(this int n) => 2 * n; }"),
            ("p/Second/Deep/B.cs", "interface B { C Next { get; } }"),
            ("p/Third/C.cs", last),
        ]);
        Assert.Equal(isCycle ? 3 : 0, Cycles(uses).Count);
    }

    [Fact]
    public void Below_the_program_the_algorithms_are_an_argument()
    {
        var below = Uses.Value.Where(use => !use.File.StartsWith($"{Program}/", StringComparison.Ordinal)).ToList();
        var readers = below.Where(use => use.Used.Name == "ProgramDefaults").Select(use => use.Within)
            .ToHashSet(SymbolEqualityComparer.Default);
        Assert.NotEmpty(readers);
        Assert.All(readers, reader => Assert.Equal(
            (Accessibility.Public, Accessibility.Public), (reader?.DeclaredAccessibility, reader?.ContainingType.DeclaredAccessibility)));
        Assert.Empty(below.Where(use => readers.Contains(use.Used)).Select(use => $"{use.File} calls {use.Used}"));
    }

    /// <summary>A line for each pair of folders on a cycle.</summary>
    private static List<string> Cycles(IEnumerable<SourceUse> uses)
    {
        var edges = uses.GroupBy(use => (From: FolderOf(use.File), To: FolderOf(use.DeclaredIn)))
            .Where(edge => edge.Key.From != edge.Key.To).ToList();
        var next = edges.ToLookup(edge => edge.Key.From, edge => edge.Key.To);
        return [.. edges.Where(edge => Reaches(edge.Key.To, edge.Key.From, [])).Select(edge =>
            $"{edge.Key.From} uses {edge.Key.To}: "
            + string.Join(", ", edge.Select(use => $"{use.Used.Name} in {use.File}").Distinct().Take(3)))];

        bool Reaches(string from, string goal, HashSet<string> seen) =>
            from == goal || (seen.Add(from) && next[from].Any(to => Reaches(to, goal, seen)));
    }

    private static string FolderOf(string file) => string.Join('/', file.Split('/').Take(2));

    private static IEnumerable<(string Path, string Text)> Sources() =>
        from project in Projects
        let src = Path.Combine(Repository.Root, "src")
        from file in Directory.EnumerateFiles(Path.Combine(src, project), "*.cs", SearchOption.AllDirectories)
        let name = Path.GetRelativePath(src, file).Replace('\\', '/')
        where name.Split('/')[1] is not ("bin" or "obj")
        select (name, File.ReadAllText(file));
}
