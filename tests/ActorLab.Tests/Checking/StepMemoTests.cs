using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Tests.Checking;

public sealed class StepMemoTests
{
    [Fact]
    public void A_read_tree_returns_what_was_added_even_for_values_that_collide()
    {
        int[] values = [int.MinValue, int.MaxValue, .. Enumerable.Range(-10, 21).Select(value => value * 64), -1, 1];
        var (random, tree, known) = (new Random(1), new ReadTree(), new Dictionary<(int, int), int>());
        for (var i = 0; i < 3000; i++)
        {
            var world = random.GetItems(values, 3);
            var second = world[0] < 0 ? 1 : 2;
            Assert.Equal(known.GetValueOrDefault((world[0], world[second]), ReadTree.Unknown), tree.Find(world));
            if (known.TryAdd((world[0], world[second]), i))
            {
                tree.Add([0, second], world, i);
            }
        }
    }

    [Theory]
    [InlineData(63)]
    [InlineData(64)]
    [InlineData(65)]
    public void No_step_is_lost_at_the_edge_of_a_group(int steps)
    {
        var model = new ModelBuilder("ring");
        var (place, lap) = (model.Variable("place", 0), model.Variable("lap", 0));
        foreach (var i in Enumerable.Range(0, steps))
        {
            model.Step($"pass {i}", s =>
            {
                s.Await(place[s] == i);
                place[s] = (i + 1) % steps;
                lap[s] ^= (i + 1) / steps;
            });
        }

        Assert.Equal(2 * steps, ModelChecker.Check(model.Build()).Distinct);
    }
}
