using ActorLab.Agent;

namespace ActorLab.Tests.Applications;

public sealed class ObjectTextTests
{
    [Fact]
    public void A_message_is_described_without_running_its_code() => Assert.Equal(
        "Order { Items = [1, 2], Prices = [\"tea\": 1.5], Password = \"***\", Lazy = Hostile }",
        ObjectText.Of(new Order([1, 2], new() { ["tea"] = 1.5m }, "x1", new Hostile())));

    [Fact]
    public void Letters_and_bytes_are_not_spelled_out_past_the_masker()
    {
        var held = new Held([.. "plumTree42x"], [.. "plumTree42x"u8], [.. "k9zq7"]);
        const string shown = "Held { Letters = \"plumTree42x\", Raw = \"11 bytes\", List = \"k9zq7\" }";
        Assert.Equal(shown, ObjectText.Of(held));
        Assert.Equal(shown, new GlimpseReader(isThorough: true).Of(held).Text, ignoreCase: true);
    }

    private sealed record Held(char[] Letters, byte[] Raw, List<char> List);

    private sealed record Order(int[] Items, Dictionary<string, decimal> Prices, string Password, Hostile Lazy);

    private sealed class Hostile : System.Collections.IEnumerable
    {
        public System.Collections.IEnumerator GetEnumerator() => throw new NotSupportedException();

        public override string ToString() => GetEnumerator().ToString()!;
    }
}
