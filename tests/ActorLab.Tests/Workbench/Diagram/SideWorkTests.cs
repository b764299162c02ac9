using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>Work that is done on a second thread has the order and the failures of work on one.</summary>
public sealed class SideWorkTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(511)]
    [InlineData(512)]
    [InlineData(1_300)]
    public void What_is_read_ahead_comes_before_the_failure_behind_it(int count)
    {
        var seen = new List<int>();
        var failure = Assert.Throws<FormatException>(() =>
        {
            foreach (var item in ReadAhead.Of(ItemsAndAFailure(count)))
            {
                seen.Add(item);
            }
        });
        Assert.Equal(Enumerable.Range(0, count), seen);
        Assert.Equal($"after {count}", failure.Message);
    }

    [Fact]
    public void Nobody_reads_on_when_no_more_is_wanted()
    {
        var read = 0;
        Assert.Equal([0, 1, 2], ReadAhead.Of(Enumerable.Range(0, int.MaxValue).Select(item => read = item)).Take(3));
        Assert.InRange(read, 2, 100_000);
    }

    [Fact]
    public void What_is_done_beside_is_done_in_order()
    {
        var done = new List<int>();
        using var beside = new Beside<int>(done.Add);
        for (var i = 0; i < 10_000; i++)
        {
            beside.Add(i);
        }

        beside.Finish();
        Assert.Equal(Enumerable.Range(0, 10_000), done);
    }

    /// <summary>More items than may wait come after the failure: nobody must be kept waiting for their end.</summary>
    [Fact]
    public void A_failure_beside_is_thrown_at_the_end()
    {
        using var beside = new Beside<int>(item => throw new FormatException($"at {item}"));
        for (var i = 0; i < 10_000; i++)
        {
            beside.Add(i);
        }

        Assert.Equal("at 0", Assert.Throws<FormatException>(beside.Finish).Message);
    }

    private static IEnumerable<int> ItemsAndAFailure(int count)
    {
        for (var i = 0; i < count; i++)
        {
            yield return i;
        }

        throw new FormatException($"after {count}");
    }
}
