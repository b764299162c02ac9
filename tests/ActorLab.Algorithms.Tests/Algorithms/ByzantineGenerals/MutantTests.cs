using ActorLab.Algorithms.ByzantineGenerals;
using ActorLab.Checking;
using ActorLab.Tests.Mutants;

namespace ActorLab.Tests.ByzantineGenerals;

/// <summary>Each mutant is caught where the right generals pass.</summary>
public sealed class MutantTests
{
    private static readonly GeneralsOptions Four = new(4, M: 1, Traitors: 1, Lies: new Lies(MaySayNothing: false));

    [Theory]
    [InlineData("generals:takes-his-word", "IC1")]
    [InlineData("generals:believes-the-last", "IC2")]
    [InlineData("generals:keeps-his-order-on-a-tie", "IC1")]
    [InlineData("generals:tells-nobody", "IC2")]
    [InlineData("agreement:does-as-he-thinks", "No Own Ways")]
    [InlineData("agreement:does-as-he-thinks", "Agreement")]
    [InlineData("agreement:wants-all", "Validity")]
    [InlineData("agreement:takes-their-word", "Agreement")]
    [InlineData("agreement:takes-their-word", "Same Vector")]
    [InlineData("agreement:believes-the-last", "True Vector")]
    [Trait("Tier", "CI")]
    public void Each_mutant_is_caught_by_the_property_that_should(string mutant, string property)
    {
        var result = ModelChecker.Check(Wrong.Small(mutant), new CheckOptions { Properties = [property] });
        Assert.Null(result.Failure);
        Assert.Equal(VerdictKind.Violated, result[property].Kind);
    }

    /// <summary>With two orders somebody always has the majority of three: that mistake needs a third to show.</summary>
    [Fact]
    public void To_keep_his_order_on_a_tie_does_no_harm_where_there_is_no_tie() =>
        Assert.True(ModelChecker.Check(Wrong.Of("generals:keeps-his-order-on-a-tie")).Passed);

    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(2, 0)]
    public void The_right_generals_pass(int orders, int traitors) =>
        Assert.True(ModelChecker.Check(GeneralsScenario.Of(Four with { Orders = orders, Traitors = traitors })).Passed);
}
