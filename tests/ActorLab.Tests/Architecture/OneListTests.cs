using System.Text.RegularExpressions;
using ActorLab.Lab;

namespace ActorLab.Tests.Architecture;

/// <summary>An algorithm is its folder and one line: only one list of the lab names those that ship.</summary>
public sealed partial class OneListTests
{
    /// <summary>
    /// What serves one algorithm by its nature. The store is no algorithm, but what several of them replicate.
    /// </summary>
    private static readonly string[] MayName =
    [
        "Classics.cs", // the list
        "Etcd/", // the API of etcd speaks of Raft's terms, members and indexes
        "Experiment/Chains/", // attacks on proof of work and proof of stake
        "Experiment/BenOr", // an adversary that reads Ben-Or's messages
        "Games/", // the token game of Chandy and Lamport's paper, read from files of another program
    ];

    [Fact]
    public void Only_the_list_names_algorithms()
    {
        var lab = Path.Combine(Repository.Root, "src", "ActorLab.Lab");
        var strays =
            from file in Directory.EnumerateFiles(lab, "*.cs", SearchOption.AllDirectories)
            let name = Path.GetRelativePath(lab, file).Replace('\\', '/')
            where !name.StartsWith("obj/", StringComparison.Ordinal) && !name.StartsWith("bin/", StringComparison.Ordinal)
            where !MayName.Any(allowed => name.StartsWith(allowed, StringComparison.Ordinal))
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

    [GeneratedRegex(@"\bAlgorithms\.([A-Z]\w+)")]
    private static partial Regex Algorithms();
}
