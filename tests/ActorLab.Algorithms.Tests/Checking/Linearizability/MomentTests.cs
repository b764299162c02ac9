using ActorLab.Checking;

namespace ActorLab.Tests.Linearizability;

public sealed class MomentTests
{
    [Fact]
    public void Sorting_is_by_time_and_stable() => Assert.All(Enumerable.Range(0, 100), seed =>
    {
        var (random, moments) = (new Random(seed), new PlainList<Moment>(0));
        for (var place = 0; place < seed; place++)
        {
            moments.Add(new Moment(random.Next(-10, 10), place));
        }

        var expected = moments.ToArray().OrderBy(moment => moment.At);
        Moment.Sort(moments);
        Assert.Equal(expected, moments.ToArray());
    });
}
