using ActorLab.Applications;

namespace ActorLab.Tests.Applications;

public sealed class NoReturnTests
{
    private static readonly long[] Steps = [100, 200, 200, 300, 400, 500];

    [Theory]
    [InlineData(0, null, "hardly matters: 6 of 6")]
    [InlineData(100, 101L, "Before that step, 1 of 6 fail")]
    [InlineData(350, 401L, "6 of 6 schedules that part")]
    [InlineData(900, null, "not decided")]
    public async Task The_first_step_after_which_other_seeds_fail_too_is_found(long doomedAt, long? found, string words)
    {
        var search = new NoReturnSearch((at, seed) => Task.FromResult(at >= doomedAt || seed == 1));
        var noReturn = await search.Among(Steps, threads: 2, CancellationToken.None);
        Assert.Equal(found, noReturn!.At);
        Assert.Contains(words, noReturn.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_without_time_claims_nothing() =>
        Assert.Null(await new NoReturnSearch((_, _) => Task.FromResult(false)).Among(Steps, 1, new CancellationToken(canceled: true)));
}
