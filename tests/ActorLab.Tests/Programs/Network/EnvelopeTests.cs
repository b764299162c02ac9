using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class EnvelopeTests
{
    private const string Good = """{"id":7,"src":"n1","dest":"c2","body":{"x":{"type":"inner"},"type":"read_ok","in_reply_to":5}}""";

    [Fact]
    public void The_body_is_passed_on_as_it_was_written()
    {
        var read = Parse(Good);

        Assert.Equal(("n1", "c2", "read_ok", 5), (read.Source, read.Dest, read.Type, read.InReplyTo));
        Assert.Equal("""{"x":{"type":"inner"},"type":"read_ok","in_reply_to":5}""", Encoding.UTF8.GetString(read.Body));
    }

    [Theory]
    [InlineData("[1, 2.50]")]
    [InlineData("\"text\"")]
    [InlineData("""{"type":3,"in_reply_to":"a-uuid"}""")]
    public void Between_nodes_any_body_is_allowed(string body) =>
        Assert.Equal(body, Encoding.UTF8.GetString(Parse($$"""{"body": {{body}} ,"dest":"n2","src":"n1"}""").Body));

    [Theory]
    [InlineData("starting up", "not one JSON object")]
    [InlineData("[]", "not one JSON object")]
    [InlineData(Good + Good, "not one JSON object")]
    [InlineData("""{"src":"n1","dest":"n2","body":{""", "not one JSON object")]
    [InlineData("""{"src":"n1","body":{}}""", "without \"dest\"")]
    [InlineData("""{"src":null,"dest":"n2","body":{}}""", "\"src\" is not a string")]
    [InlineData("""{"src":"n1","dest":"n2","type":"x","body":{}}""", "the key \"type\"")]
    public void What_is_not_a_message_is_named(string line, string words) =>
        Assert.Contains(words, Assert.Throws<FormatException>(() => Parse(line)).Message);

    [Fact]
    public void Of_two_equal_keys_the_last_counts() =>
        Assert.Equal("""{"a":[{"b":2}]}""", Bodies.Read("""{"a":0,"a":[{"b":1,"b":2}]}"""u8.ToArray())!.ToJsonString());

    [Theory]
    [InlineData("""{"value":["\ud800"]}""", false)]
    [InlineData("""{"\ud800":1}""", false)]
    [InlineData("""{"value":["\ud83d\ude00"]}""", true)]
    public void Half_a_surrogate_pair_is_not_read(string body, bool isRead) =>
        Assert.Equal(isRead, Bodies.Read(Encoding.UTF8.GetBytes(body)) is not null);

    [Fact]
    public void A_damaged_line_is_refused_or_gives_a_body_that_is_JSON()
    {
        var (dice, taken) = (new Random(1), 0);
        for (var i = 0; i < 20_000; i++)
        {
            var line = Encoding.UTF8.GetBytes(Good);
            line[dice.Next(line.Length)] = dice.Next(2) == 0 ? (byte)dice.Next(256) : line[dice.Next(line.Length)];
            if (Record.Exception(() => JsonNode.Parse(Envelope.Parse(line).Body)) is { } error)
            {
                Assert.True(error is FormatException, $"{Convert.ToHexString(line)}: {error}");
            }
            else
            {
                taken++;
            }
        }

        Assert.InRange(taken, 1_000, 19_000);
    }

    private static Envelope Parse(string line) => Envelope.Parse(Encoding.UTF8.GetBytes(line));
}
