using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

public sealed class ReelTests
{
    [Fact]
    public void A_long_step_keeps_its_essential_moments_its_last_one_and_a_spread_of_the_notable_ones()
    {
        var reel = new Reel();
        foreach (var time in Enumerable.Range(0, 1000))
        {
            var weight = time % 2 == 0 ? ShotWeight.Notable : ShotWeight.Routine;
            reel.Add(time == 501 ? ShotWeight.Essential : weight, () => new Shot("", new Frame(time, [], [], [])));
        }

        var times = Enumerable.Range(0, reel.Select() + 1).Select(number => reel.At(number).Frame.Now).ToList();

        Assert.Equal(times.Order(), times);
        Assert.Equal([501, 999], times.Where(time => time % 2 == 1));
        Assert.Equal(15, times.Count(time => time < 500));
        Assert.Throws<BadInput>(() => reel.At(32));
    }
}
