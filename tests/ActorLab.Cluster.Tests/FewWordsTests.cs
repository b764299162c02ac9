namespace ActorLab.Cluster.Tests;

public sealed class FewWordsTests
{
    private readonly FewWords _words = new();

    [Theory]
    [InlineData("leader", true)]
    [InlineData("pre-candidate", true)]
    [InlineData("n3", true)]
    [InlineData("14:17:25.031+2", false)]
    [InlineData("00af31c9", false)]
    [InlineData("a 90 b 110", false)]
    [InlineData("", false)]
    public void Only_words_and_nodes_are_labels(string value, bool isLabel) => Assert.Equal(isLabel, _words.Admits("raft", "server", "role", value));

    [Fact]
    public void A_fact_with_many_values_stops_being_a_label_and_others_go_on()
    {
        var admitted = Enumerable.Range(1, 30).Count(length => _words.Admits("decree", "learner", "learned", new string('x', length)));

        Assert.Equal(FewWords.MaxValues, admitted);
        Assert.False(_words.Admits("decree", "learner", "learned", "x"));
        Assert.True(_words.Admits("decree", "proposer", "phase", "idle"));
    }
}
