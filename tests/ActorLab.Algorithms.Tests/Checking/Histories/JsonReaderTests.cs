using ActorLab.Checking;

namespace ActorLab.Tests.Linearizability;

public sealed class JsonReaderTests
{
    private static readonly string[] Names = ["key", "value", "op", "time", "index", "error", "swapped", "f", "é", ""];

    private static readonly string[] Scalars =
        ["0", "7", "12345", "123456789012345678901", "null", "true", "false", "\"\"", "\"k 1\"", "\"é\"", "\"]}\"", $"\"{new string('x', 50)}\""];

    private static readonly string[] Damage = ["", " ", "\t", "\n", ",", ":", "\"", "\\", "\\n", "[", "]", "{", "}", "0", "-", ".0", "e1", "x", "/**/"];

    [Fact]
    public void A_damaged_event_is_read_or_refused_with_its_line()
    {
        var (atoms, refused) = (new Atoms(), 0);
        for (var seed = 0; seed < 3000; seed++)
        {
            var text = Generate(new Random(seed));
            var reader = new JsonReader(new TextWindow(new StringReader(text)), atoms);
            if (Record.Exception(() => reader.Event().Take(isTransaction: true)) is { } error)
            {
                Assert.True(error is FormatException { Message: ['L', 'i', 'n', 'e', ..] }, $"Seed {seed}: {error}");
                refused++;
            }
        }

        Assert.InRange(refused, 500, 2500);
    }

    private static string Generate(Random random)
    {
        const string Start = "{\"process\":1,\"type\":\"ok\"";
        var text = $"{Start}{string.Concat(Enumerable.Range(0, random.Next(4)).Select(_ => $", \"{Pick(Names)}\":{Value(0)}"))}}} ";
        for (var edits = random.Next(3); edits > 0; edits--)
        {
            var at = random.Next(random.Next(4) == 0 ? 0 : Start.Length, text.Length);
            text = text.Remove(at, random.Next(2)).Insert(at, Pick(Damage));
        }

        return random.Next(10) == 0 ? text[..random.Next(3, text.Length)] : text;

        string Pick(string[] options) => options[random.Next(options.Length)];

        string Value(int depth) => depth < 4 && random.Next(3) == 0
            ? $"[{string.Join(',', Enumerable.Range(0, random.Next(4)).Select(_ => Value(depth + 1)))}]"
            : Pick(Scalars);
    }
}
