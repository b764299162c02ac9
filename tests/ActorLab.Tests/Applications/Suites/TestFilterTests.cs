using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;

namespace ActorLab.Tests.Applications;

public sealed class TestFilterTests
{
    private static readonly ListedTest Test = new(
        "Shop.BasketTests", "Shop.BasketTests.Adds", "Adds(count: 2)", [new("Category", "Fast"), new("Category", "Actors")]);

    [Theory]
    [InlineData("basket", true)]
    [InlineData("Order", false)]
    [InlineData("FullyQualifiedName=Shop.BasketTests.Adds", true)]
    [InlineData("FullyQualifiedName=Shop.BasketTests", false)]
    [InlineData("FullyQualifiedName!~Basket", false)]
    [InlineData("ClassName=shop.baskettests", true)]
    [InlineData(@"DisplayName~\(count: 2\)", true)]
    [InlineData("Category=Actors", true)]
    [InlineData("Category!=Fast", false)]
    [InlineData("Length!=Long", true)]
    [InlineData("Length=Long", false)]
    [InlineData("Adds|Order&Category=Slow", true)]
    [InlineData(" ( Adds | Order ) & Category = Slow", false)]
    public void It_means_what_it_means_to_dotnet_test(string filter, bool matches) => Assert.Equal(matches, TestFilter.Parse(filter)(Test));

    [Theory]
    [InlineData("")]
    [InlineData("A&")]
    [InlineData("(A")]
    [InlineData("A)")]
    [InlineData("A!B")]
    [InlineData("A=B=C")]
    [InlineData(@"A\")]
    public void A_mistake_is_refused(string filter) => Assert.Throws<BadInput>(() => TestFilter.Parse(filter));

    [Fact]
    public void Deep_brackets_are_refused() => Assert.Throws<BadInput>(() => TestFilter.Parse(new string('(', 50_000)));

    [Fact]
    public void Any_text_is_read_or_refused()
    {
        const int seed = 1;
        var random = new Random(seed);
        for (var trial = 0; trial < 5_000; trial++)
        {
            var text = random.GetString(@"\()&|=!~ aA.", random.Next(12));
            var thrown = Record.Exception(() => TestFilter.Parse(text)(Test));
            Assert.True(thrown is null or BadInput, $"Seed {seed}, \"{text}\": {thrown}");
        }
    }
}
