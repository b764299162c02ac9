using Microsoft.CodeAnalysis;

namespace ActorLab.Tests.Architecture;

/// <summary>
/// The folders of every project can be read in one order, each after those it uses. Subfolders count as their
/// top folder, and a file beside the folders as one of its own.
/// </summary>
public sealed class FolderTests
{
    private const string Program = "ActorLab.Lab";

    /// <summary>The uses that close a cycle and must stay, because they are in the signature of a released member.</summary>
    private static readonly (string Member, string Folder)[] Released =
    [
        // Sets know how to order nodes, and this returns a set.
        ("ActorLab.Core.NodeId.Range(int)", "ActorLab.Core/Collections"),

        // A scenario's roles need their codecs, and this takes a scenario.
        ("ActorLab.Core.DerivedCodec.WhyNot(ActorLab.Core.Scenario)", "ActorLab.Core/Scenarios"),
    ];

    private static readonly Lazy<IReadOnlyList<SourceUse>> Uses =
        new(() => [.. SourceProject.All.SelectMany(project => SourceUses.In(project.Assembly, project.Files()))]);

    [Fact]
    public void No_folders_form_a_cycle()
    {
        Assert.Equal(SourceProject.All.Select(project => project.Folder), Uses.Value.Select(use => use.File.Split('/')[0]).Distinct());
        var uses = Uses.Value.Where(use => use.DeclaredIn is { } file && FolderOf(file) != FolderOf(use.File))
            .ToLookup(use => (Member: $"{use.Within}", Folder: FolderOf(use.DeclaredIn!)));
        Assert.All(Released, exception => Assert.NotEmpty(uses[exception]));

        var cycles = Cycles(uses.Where(same => !Released.Contains(same.Key)).SelectMany(same => same));
        Assert.True(cycles.Count == 0, $"Move the type, or pass what is needed as an argument:\n{string.Join('\n', cycles)}");
    }

    [Theory]
    [InlineData("class C { const int N = A.One; }", true)]
    [InlineData("class C { int N => 1.Twice(); }", true)]
    [InlineData("class C { int A => 1; int N => A; }", false)]
    public void A_cycle_is_found_by_what_names_mean(string last, bool isCycle)
    {
        var uses = SourceUses.In("p",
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
        var readers = below.Where(use => use.Used.Name == "ProgramDefaults").Select(use => use.Within!).ToList();
        Assert.NotEmpty(readers);
        Assert.All(readers, reader => Assert.Equal(
            (Accessibility.Public, Accessibility.Public), (reader.DeclaredAccessibility, reader.ContainingType.DeclaredAccessibility)));
        var calls = below.Where(use => readers.Exists(reader => reader.Name == use.Used.Name && $"{reader}" == $"{use.Used}"));
        Assert.Empty(calls.Select(use => $"{use.File} calls {use.Used}"));
    }

    /// <summary>A line for each pair of folders on a cycle.</summary>
    private static List<string> Cycles(IEnumerable<SourceUse> uses)
    {
        var edges = uses.GroupBy(use => (From: FolderOf(use.File), To: FolderOf(use.DeclaredIn!)))
            .Where(edge => edge.Key.From != edge.Key.To).ToList();
        var next = edges.ToLookup(edge => edge.Key.From, edge => edge.Key.To);
        return [.. edges.Where(edge => Reaches(edge.Key.To, edge.Key.From, [])).Select(edge =>
            $"{edge.Key.From} uses {edge.Key.To}: "
            + string.Join(", ", edge.Select(use => $"{use.Used.Name} in {use.File}").Distinct().Take(3)))];

        bool Reaches(string from, string goal, HashSet<string> seen) =>
            from == goal || (seen.Add(from) && next[from].Any(to => Reaches(to, goal, seen)));
    }

    private static string FolderOf(string file) => string.Join('/', file.Split('/').Take(2));
}
