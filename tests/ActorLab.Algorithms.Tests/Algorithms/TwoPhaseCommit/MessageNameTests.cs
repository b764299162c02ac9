using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Tests.AtomicCommit;

public sealed class MessageNameTests
{
    /// <summary>Scripts say <c>link drop --message VoteRequest</c>.</summary>
    [Fact]
    public void A_generic_message_has_a_plain_name_that_link_rules_know()
    {
        Assert.Equal("VoteRequest", MessageNames.Of(new VoteRequest<int>(default!, 0, [], default!)));
        Assert.Contains("VoteRequest", MessageNames.Of(CommitScenario.Family.With()));
    }
}
