using ActorLab.Applications;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Applications;

public sealed class CirclingMessagesTests
{
    [Theory]
    [InlineData(AppJudges.EveryKey, true, false, true)]
    [InlineData(Recovery.Name, true, false, true)]
    [InlineData(AppJudges.EveryKey, false, false, false)]
    [InlineData(AppJudges.EveryKey, true, true, false)]
    [InlineData(AppJudges.WholeCluster, true, false, false)]
    public void Shard_ids_are_suspected_only_of_silence_among_entities_without_a_fault(
        string judge, bool hasEntities, bool hasFault, bool isSuspected)
    {
        var crash = new Bite(10, 15, "crash", "", "", DidBite: true);
        var failure = new RunFinding(judge, Basis.Clients, RunVerdict.Broken, "It is silent.");

        var result = CirclingMessages.Suspect(new(0, History.Empty, hasFault ? [crash] : [], 30, null, [failure]), hasEntities);

        Assert.Equal(RunVerdict.Broken, result.Verdict);
        Assert.Contains(failure.Sentence, result.Sentence, StringComparison.Ordinal);
        Assert.Equal(isSuspected, result.Sentence.Contains("ShardId", StringComparison.Ordinal));
    }
}
