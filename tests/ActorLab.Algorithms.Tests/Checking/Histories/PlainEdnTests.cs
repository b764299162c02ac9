using System.Text;
using ActorLab.Checking;

namespace ActorLab.Tests.Linearizability;

public sealed class PlainEdnTests
{
    private static readonly string[] Names = ["key", "value", "op", "time", "index", "error", "f"];

    private static readonly string[] Values =
        ["0", "-7", "7N", "12345", "nil", "nils", ":nil", ":a", "a", "\"a\"", "\"\"", "\"k, 1}\"", "\"é\"", "é", "[1 :b]", "#{1}", "#tag 1", "#_ 1 2", "\\a"];

    private static readonly string[] Damage = ["", " ", "\t", "\n", ",", ":", ";", "\"", "\\", "\\n", "[", "]", "{", "}", "#", "N", "`"];

    [Fact]
    public void The_shortcut_gives_the_same_events_and_errors_as_the_general_parser()
    {
        var atoms = new Atoms();
        for (var seed = 0; seed < 3000; seed++)
        {
            var random = new Random(seed);
            var names = Names.Where(_ => random.Next(2) == 0).ToList();
            var text = EventOf(names, () => random.GetItems(Values, 1)[0]);
            for (var edits = random.Next(3); edits > 0; edits--)
            {
                var at = random.Next(1, text.Length);
                text = text.Remove(at, random.Next(2)).Insert(at, random.GetItems(Damage, 1)[0]);
            }

            // The shortcut needs the names of the event before.
            text = random.Next(10) == 0 ? text[..random.Next(1, text.Length)] : text;
            var (expected, actual) = (SecondEventOf("{}" + text, atoms), SecondEventOf(EventOf(names, () => "1") + text, atoms));
            Assert.True(expected == actual, $"Seed {seed}: {text}\n{expected}\n{actual}");
        }
    }

    [Theory]
    [InlineData("\\")]
    [InlineData("##")]
    public void A_file_that_ends_after_a_prefix_gets_a_sentence(string prefix) =>
        Assert.Equal("Line 1: the file ends in the middle of a value.", SecondEventOf("{}{:value " + prefix, new Atoms()));

    [Fact]
    public void Atoms_that_look_alike_stay_apart()
    {
        var (atoms, random) = (new Atoms(), new Random(1));
        for (var i = 0; i < 20_000; i++)
        {
            var atom = new Edn.Atom(random.GetString("\0\u0001é", random.Next(11)), IsKeyword: random.Next(2) == 0);
            Assert.Equal(atom, atoms.Of(Encoding.UTF8.GetBytes(atom.Value), atom.IsKeyword));
        }
    }

    private static string EventOf(List<string> names, Func<string> value) =>
        $"{{:process 1, :type :ok{string.Concat(names.Select(name => $", :{name} {value()}"))}}}";

    private static string SecondEventOf(string text, Atoms atoms)
    {
        var window = new TextWindow(new StringReader(text));
        var reader = new EdnReader(window, atoms);
        reader.Begin();
        reader.Event();
        try
        {
            reader.Begin();
            return $"{reader.Event().Take(isTransaction: true)}, {window.Length} bytes left in line {window.Line}";
        }
        catch (FormatException error)
        {
            return error.Message;
        }
    }
}
