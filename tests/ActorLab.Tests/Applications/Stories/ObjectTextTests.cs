using ActorLab.Agent;

namespace ActorLab.Tests.Applications;

public sealed class ObjectTextTests
{
    [Fact]
    public void A_message_is_described_without_running_its_code() => Assert.Equal(
        "Order { Items = [1, 2], Prices = [\"tea\": 1.5], Password = \"***\", Lazy = Hostile }",
        ObjectText.Of(new Order([1, 2], new() { ["tea"] = 1.5m }, "x1", new Hostile())));

    private sealed record Order(int[] Items, Dictionary<string, decimal> Prices, string Password, Hostile Lazy);

    private sealed class Hostile : System.Collections.IEnumerable
    {
        public System.Collections.IEnumerator GetEnumerator() => throw new NotSupportedException();

        public override string ToString() => GetEnumerator().ToString()!;
    }
}
