using ActorLab.Lab;

namespace ActorLab.Tests.Architecture;

/// <summary>The name of an algorithm's page is also its folder, and means it in every command.</summary>
public sealed class OneNameTests
{
    [Theory]
    [InlineData("raft", "raft", "raft")]
    [InlineData("single-decree-paxos", "paxos", "decree")]
    [InlineData("multi-paxos", "multi-paxos", "paxos")]
    [InlineData("two-phase-commit", "commit", "commit")]
    [InlineData("three-phase-commit", "three-phase", "three-phase")]
    [InlineData("byzantine-generals", "generals", "generals")]
    [InlineData("pbft", "pbft", "pbft")]
    [InlineData("ben-or", "ben-or", "ben-or")]
    [InlineData("chandy-lamport", "snapshot", "snapshot")]
    [InlineData("leases", "lease", "lease")]
    [InlineData("quorum", "quorum", "quorum")]
    [InlineData("transactions", "tx", "tx")]
    [InlineData("proof-of-work", "chain", "chain")]
    [InlineData("proof-of-stake", "stake", "stake")]
    [InlineData("stateless-service", "web", "web")]
    public void Page_folder_and_commands_agree(string name, string family, string onNodes)
    {
        var folder = string.Concat(name.Split('-').Select(word => char.ToUpperInvariant(word[0]) + word[1..]));
        Assert.True(File.Exists(Path.Combine(Repository.Root, "docs", "algorithms", $"{name}.md")));
        Assert.True(Directory.Exists(Path.Combine(Repository.Root, "src", "ActorLab.Algorithms", folder)));
        Assert.Equal((family, onNodes), (AlgorithmIndex.Family(name).Name, Aliases.Scenario(name)));
        var mutant = AlgorithmIndex.Mutants.First(one => AlgorithmIndex.OriginalOf(one) == family).Family.Name;
        Assert.Equal(mutant, AlgorithmIndex.Family(name + mutant[family.Length..]).Name);
    }
}
