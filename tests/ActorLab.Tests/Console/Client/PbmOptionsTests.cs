using ActorLab.Console;

namespace ActorLab.Tests.Console;

/// <summary>Command lines as people type them.</summary>
public sealed class PbmOptionsTests
{
    [Fact]
    public void A_command_in_quotes_is_a_command() =>
        Assert.Equal(["raft", "put", "a", "two words"], PbmOptions.Parse(["raft put a 'two words'"]).Command);

    [Fact]
    public void At_the_prompt_pbm_may_stand_in_front() =>
        Assert.Equal(["raft", "status"], PbmOptions.ParseLine(["pbm", "raft", "status"], PbmOptions.Parse([])).Command);
}
