using System.Text.RegularExpressions;
using ActorLab.Lab;

namespace ActorLab.Tests.Architecture;

/// <summary>An algorithm is its folder and one line: only one list of the lab names those that ship.</summary>
public sealed partial class OneListTests
{
    /// <summary>
    /// The store is no algorithm, but what several of them replicate. Code for a single algorithm belongs to the exhibits.
    /// </summary>
    [Theory]
    [InlineData("ActorLab.Workbench")]
    [InlineData("ActorLab.Lab")]
    public void Only_the_list_names_algorithms(string project)
    {
        var lab = Repository.Projects[project];
        var strays =
            from file in Directory.EnumerateFiles(lab, "*.cs", SearchOption.AllDirectories)
            let name = Path.GetRelativePath(lab, file).Replace('\\', '/')
            where !name.StartsWith("obj/", StringComparison.Ordinal) && !name.StartsWith("bin/", StringComparison.Ordinal)
            from Match used in Algorithms().Matches(File.ReadAllText(file))
            where used.Groups[1].Value != "KeyValue"
            select $"{name} names {used.Groups[1].Value}";
        Assert.Empty(strays.Distinct());
    }

    [Fact]
    public void Names_of_algorithms_families_and_scenarios_are_unique()
    {
        Assert.Empty(Twice(Classics.All.Select(algorithm => algorithm.Name)));
        Assert.Empty(Twice(Classics.All.SelectMany(algorithm => algorithm.Families).Select(family => family.Name)));
        Assert.Empty(Twice(Classics.All.SelectMany(algorithm => algorithm.OnCluster).Select(form => form.Name)));
        static IEnumerable<string> Twice(IEnumerable<string> names) => names.GroupBy(name => name).Where(same => same.Count() > 1).Select(same => same.Key);
    }

    [GeneratedRegex(@"(?:\bActorLab\.|(?<![\w.]))Algorithms\.([A-Z]\w+)")]
    private static partial Regex Algorithms();
}
