using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;

namespace ActorLab.Tests.Raft;

public sealed class LogFigureTests
{
    /// <summary>A log is given as the terms of its entries.</summary>
    [Theory]
    [InlineData("", "", "1 2 3 4 5 6")]
    [InlineData("111111111", "11111111", "4 5 6 7 8 9")]
    [InlineData("112222222222", "1111", "2 3 7 8 9 10 11 12")]
    public void It_shows_the_last_entries_and_where_the_logs_part(string leader, string follower, string shown) =>
        Assert.Equal(shown, string.Join(' ', RaftFigures.ShownIndexes([LogOf(leader), LogOf(follower)])));

    private static Log LogOf(string terms) => new(0, 0, [.. terms.Select(term => new LogEntry(term - '0', LogCommand.NoOp.Instance))]);
}
