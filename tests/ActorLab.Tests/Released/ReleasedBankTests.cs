using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Tests.Released;

/// <summary>Files from when the three snapshot algorithms shared their records are replayed, not just shown.</summary>
public sealed class ReleasedBankTests
{
    private static readonly RoleBinding Role = SnapshotScenario.Family.With().Placements[0].Role;

    [Theory]
    [InlineData("snapshot-n*", 0, "Recorded Total holds")]
    [InlineData("termination-n*", 0, "The End Is Found reached")]
    [InlineData("lai-yang-n*", 1, "7 turns came out the same")]
    [InlineData("termination-run.json", 1, "as many as in the file")]
    [InlineData("snapshot-counterexample.json", 1, "sends Transfer { Amount = 1 }")]
    [InlineData("lai-yang-counterexample.json", 1, "has n1#1: 3 in accounts")]
    [Trait("Tier", "CI")]
    public async Task Replays(string files, int expected, string line)
    {
        var (exit, _, said) = await Said.By(["replay", .. Directory.GetFiles(Path.Combine(Said.Folder, "banks"), files)]);

        Assert.True(exit == expected && said.Contains(line, StringComparison.Ordinal), said);
        Assert.DoesNotContain("can no longer", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Transfer { Amount = 1, Colour = {} }", "Transfer { Amount = 1 }")]
    [InlineData("Transfer { Amount = 1 }", "Transfer { Amount = 1 }")]
    [InlineData("Marker { Snapshot = n1#1,", "Marker { Snapshot = n1#1 ")]
    public void A_schedule_still_names_its_messages(string stored, string today) => Assert.Equal(today, Role.ReadStoredText(stored));

    [Fact]
    public void Bytes_in_no_form_are_refused() => Assert.Throws<MemoryPackSerializationException>(() => Role.ReadStoredMessage([0, 9]));
}
