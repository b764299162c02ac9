using ActorLab.Agent;

namespace ActorLab.Tests.Applications.Judging;

public sealed class ReadModelTests
{
    [Theory]
    [InlineData("aab", "aba", null)]
    [InlineData("abc", "a", "the read model has skipped the event b. It is wrong about 1 more.")]
    [InlineData("ab", "abb", "the read model has applied the event b twice, and the journal has it once.")]
    [InlineData("a", "az", "the read model has z, which the journal lacks.")]
    public void Each_event_must_be_applied_as_often_as_it_is_stored(string stored, string applied, string? sentence) =>
        Assert.Equal(sentence, ReadModels.Compare(stored.ToCharArray(), applied.ToCharArray()));

    [Fact]
    public void An_empty_journal_proves_nothing() => Assert.IsType<NoEvidence>(ReadModels.Compare<int>([], []));
}
