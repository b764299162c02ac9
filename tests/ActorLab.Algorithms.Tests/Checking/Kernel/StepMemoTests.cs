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
                Assert.True(tree.TryAdd([0, second], world, i));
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

    [Theory]
    [InlineData(new int[0])]
    [InlineData(new[] { 1 })]
    [InlineData(new[] { 0 })]
    [InlineData(new[] { 0, 2 })]
    public void A_read_tree_refuses_reads_that_contradict_earlier_ones(int[] reads)
    {
        var tree = new ReadTree();
        Assert.True(tree.TryAdd([0, 1], [5, 5, 5], 7));
        Assert.False(tree.TryAdd([.. reads], [5, 6, 5], 8));
        Assert.Equal((7, ReadTree.Unknown), (tree.Find([5, 5, 5]), tree.Find([5, 6, 5])));
    }

    [Fact]
    public void A_step_that_changes_what_it_reads_fails_the_check()
    {
        var result = CheckFickle((model, fickle) => model.Step("look", s => s.Await(fickle(s))));
        Assert.Contains("its step look, run a second time with the same variables, went on to read different ones", result.Failure?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_predicate_that_changes_what_it_reads_is_refused()
    {
        AssertRefused("Small", (model, fickle) => model.Always("Small", "-", fickle));
        AssertRefused("The constraint of fickle", (model, fickle) => model.Constraint(fickle));

        static void AssertRefused(string name, Action<ModelBuilder, Func<State, bool>> use) => Assert.StartsWith(
            $"{name} is not deterministic", Assert.ThrowsAny<ArgumentException>(() => CheckFickle(use)).Message, StringComparison.Ordinal);
    }

    /// <summary>Checks a counter with a predicate that reads another variable the second time, and only then.</summary>
    private static CheckResult CheckFickle(Action<ModelBuilder, Func<State, bool>> use)
    {
        var model = new ModelBuilder("fickle");
        var (count, other, calls) = (model.Variable("count", 0), model.Variable("other", 0), 0);
        model.Step("count", s => count[s] = (count[s] + 1) % 4);
        use(model, s => (++calls == 2 ? other[s] : count[s]) < 4);
        return ModelChecker.Check(model.Build(), new CheckOptions { Threads = 1, Recheck = 0 });
    }
}
