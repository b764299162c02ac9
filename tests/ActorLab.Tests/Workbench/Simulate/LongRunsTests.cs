using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>What long runs have of their own, and that a run of up to two minutes is the same with every release.</summary>
public sealed class LongRunsTests
{
    private static readonly Dictionary<string, int> Nothing = [];

    [Theory]
    [InlineData("raft", 120, null)]
    [InlineData("raft", 121, 1_000)]
    [InlineData("raft:forgets-its-vote", 121, 1_000)]
    [InlineData("multi-paxos", 121, null)] // has no such parameter
    public void Servers_compact_their_logs_in_runs_of_more_than_two_minutes(string name, int seconds, int? entries) =>
        Assert.Equal(entries, LongRuns.With(AlgorithmIndex.Family(name), Nothing, TimeSpan.FromSeconds(seconds))
            .TryGetValue("compact", out var given) ? given : null);

    [Fact]
    public void What_is_set_counts() =>
        Assert.Equal(0, LongRuns.With(
            AlgorithmIndex.Family("raft"), new Dictionary<string, int> { ["compact"] = 0 }, TimeSpan.FromHours(1))["compact"]);

    /// <summary>New keys would make another run of a seed.</summary>
    [Theory]
    [InlineData("raft")]
    [InlineData("multi-paxos")]
    public void Clients_go_on_to_new_keys_later_than_two_minutes(string name)
    {
        var family = AlgorithmIndex.Family(name);
        var load = family.Load(family.Build(CheckFamily.ArgumentsOf(name, family.Parameters, Nothing)))!;
        var pause = TimeSpan.FromMicroseconds((load.Think.Least + load.Think.Most) / 2.0);
        var operations = (long)(LongRuns.Beyond / pause);
        Assert.Equal(KeysFrom(1), KeysFrom(operations));
        Assert.Empty(KeysFrom(1).Intersect(KeysFrom(2 * operations)));

        HashSet<string> KeysFrom(long number) =>
            [.. Enumerable.Range(0, 3).Select(choice => Canonical.Text(load.Next(new Always(choice), load.Clients[0], number)).Split("Key = ")[1].Split([',', ' '])[0])];
    }

    private sealed record Always(int Choice) : IChoices
    {
        public int Next(int options) => Math.Min(Choice, options - 1);
    }
}
