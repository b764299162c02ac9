using System.Text;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class ServiceTests
{
    private const string Read = """{"type":"read","key":"k"}""";

    private readonly Dictionary<string, Service> _services = Service.All(seed: 1);

    [Theory]
    [InlineData(Read, "20")]
    [InlineData("""{"type":"cas","key":"k","from":1,"to":2}""", "20")]
    [InlineData("""{"type":"cas","key":"k","from":1,"to":2,"create_if_not_exists":true}""", "cas_ok")]
    [InlineData("""{"type":"cas","key":{"b":[2],"a":"\u0078"},"from":{"y":2,"x":1},"to":2}""", "cas_ok")]
    [InlineData("""{"type":"cas","key":{"a":"x","b":[2]},"from":1,"to":2,"create_if_not_exists":true}""", "22")]
    [InlineData("""{"type":"read"}""", "12")]
    [InlineData("""{"type":"delete","key":"k"}""", "10")]
    public void Keys_and_values_are_compared_by_value(string request, string answer)
    {
        Ask("lin-kv", "n1", """{"type":"write","key":{"a":"x","b":[2]},"value":{"x":1,"y":2}}""");

        Assert.Equal(answer, Ask("lin-kv", "n2", request));
    }

    [Fact]
    public void Sequential_reads_are_stale_at_times_and_never_go_back()
    {
        var (seen, stale) = (-1, 0);
        for (var value = 0; value < 500; value++)
        {
            Ask("seq-kv", "n1", Write(value));
            Assert.Equal($"{value}", Ask("seq-kv", "n1", Read));
            var read = Ask("seq-kv", "n2", Read) is var text && text == "20" && value < 20 ? -1 : int.Parse(text);
            Assert.InRange(read, Math.Max(seen, value - 31), value);
            (seen, stale) = (read, stale + (read < value ? 1 : 0));
        }

        Assert.InRange(stale, 50, 499);
    }

    [Fact]
    public void A_caller_that_writes_something_new_then_reads_the_newest()
    {
        for (var value = 100; value < 200; value++)
        {
            Ask("seq-kv", "n1", Write(value));
            Ask("seq-kv", "n2", Write(value, "other"));
            Assert.Equal($"{value}", Ask("seq-kv", "n2", Read));
        }
    }

    [Fact]
    public void Replicas_differ_for_a_while_and_then_have_the_last_write()
    {
        var stale = Enumerable.Range(100, 100)
            .Count(value => Ask("lww-kv", "n1", Write(value)) == "write_ok" && Ask("lww-kv", "n1", Read) != $"{value}");

        Assert.InRange(stale, 10, 90);
        Assert.All(Enumerable.Range(0, 200).Select(_ => Ask("lww-kv", "n1", Read)).ToList()[100..], read => Assert.Equal("199", read));
    }

    [Fact]
    public void Timestamps_count_from_zero() =>
        Assert.Equal(["0", "1", "2"], Enumerable.Range(0, 3).Select(i => Ask("lin-tso", $"n{i}", """{"type":"ts"}""")));

    private static string Write(int value, string key = "k") => $$"""{"type":"write","key":"{{key}}","value":{{value}}}""";

    /// <returns>The value, the code or the type of the answer.</returns>
    private string Ask(string service, string caller, string json)
    {
        var request = Bodies.Read(Encoding.UTF8.GetBytes(json))!;
        var answer = _services[service].Answer(caller, $"{request["type"]}", request);
        return $"{answer["value"] ?? answer["ts"] ?? answer["code"] ?? answer["type"]}";
    }
}
