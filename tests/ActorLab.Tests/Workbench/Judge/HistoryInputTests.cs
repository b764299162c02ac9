using System.Text;
using ActorLab.Lab;
using ActorLab.Tests.Architecture;
using ActorLab.Tests.Lab;
using ActorLab.Tests.Released;

namespace ActorLab.Tests.Linearizability;

/// <summary>Each form of a history and each switch for reading one, from the command line of <c>lab judge</c>.</summary>
public sealed class HistoryInputTests : IDisposable
{
    private const string Stale = "write 1 1; write 2 2; read nil 1";

    private static readonly string Forms = Path.Combine(Repository.Root, "tests", "vectors", "linearizability", "forms");

    private readonly string _file = Path.GetTempFileName();

    public static IEnumerable<object[]> FormRows() =>
        File.ReadLines(Path.Combine(Forms, "verdicts.tsv")).Skip(1).Select(line => line.Split('\t')[..3].ToArray<object>());

    public void Dispose() => File.Delete(_file);

    [Theory]
    [MemberData(nameof(FormRows))]
    public async Task Every_form_is_detected(string name, string model, string verdict) => Assert.Equal(
        verdict switch { "linearizable" => 0, "not linearizable" => 1, _ => 2 },
        await Judge($"linearizable --model {model}", Path.Combine(Forms, name)));

    [Theory]
    [InlineData("history.txt", "jepsen", "json")]
    [InlineData("discard-last.edn", "edn", "json")]
    [InlineData("array.json", "json", "jepsen")]
    public async Task A_format_can_be_named(string name, string right, string wrong)
    {
        Assert.Equal(0, await Judge($"linearizable --model register --format {right}", Path.Combine(Forms, name)));
        Assert.Equal(2, await Judge($"linearizable --model register --format {wrong}", Path.Combine(Forms, name)));
    }

    [Fact]
    public async Task So_can_that_of_steps()
    {
        await File.WriteAllTextAsync(_file, "w(1,1,0,0)\nr(1,1,1,1)");
        Assert.Equal(0, await Judge("isolation --format steps --level serializable", _file));
        Assert.Equal(2, await Judge("isolation --format json --level serializable", _file));
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    [InlineData("utf-8")]
    public async Task A_file_may_begin_with_a_byte_order_mark(string encoding)
    {
        await File.WriteAllTextAsync(_file, Edn(Stale), Encoding.GetEncoding(encoding));
        Assert.Equal(1, await Judge("linearizable --model register", _file));
    }

    /// <summary>Without the switch, each history gets the other exit code.</summary>
    [Theory]
    [InlineData("read nil 5", "linearizable --model register", "--initial 5", 1, 0)]
    [InlineData("write [1,1] [1,1]; write [2,2] [2,2]; read [1,1] [1,1]", "linearizable --model register", "--keyed no", 0, 1)]
    [InlineData("enqueue [1,1] [1,1]; enqueue [2,2] [2,2]; dequeue [2,2] [2,2]", "linearizable --model queue", "--keyed yes", 1, 0)]
    [InlineData("add 1 1; read nil []; read nil [1]", "set", "--strict yes", 0, 1)]
    [InlineData("add 1 1; read nil 0; read nil 1", "counter", "--strict no", 1, 0)]
    [InlineData("enqueue 1 1; enqueue 2 2; dequeue nil 2; drain nil [1]", "queue", "--strict yes", 0, 1)]
    [InlineData("read nil [2,0]; transfer {} {}; read nil [1,1]", "bank", "--total 3", 0, 1)]
    [InlineData("read nil [2,0]; transfer {} {}; read nil [-1,3]", "bank", "--allow-negative", 1, 0)]
    public async Task A_switch_changes_how_a_history_is_read(string operations, string judge, string option, int without, int with)
    {
        await File.WriteAllTextAsync(_file, Edn(operations));
        Assert.Equal((without, with), (await Judge(judge, _file), await Judge($"{judge} {option}", _file)));
    }

    [Theory]
    [InlineData("write 1 1; write 2 2; read nil 2; read nil 2", 0)]
    [InlineData(Stale, 1)]
    public async Task Sessions_are_judged(string operations, int exit)
    {
        await File.WriteAllTextAsync(_file, Edn(operations));
        Assert.Equal(exit, await Judge("sessions", _file));
    }

    [LinuxFact]
    [Trait("Tier", "CI")]
    public async Task A_history_may_come_from_a_pipe()
    {
        await File.WriteAllTextAsync(_file, Edn(Stale));
        var said = await Said.ByShell($"cat '{_file}' | \"$@\"", "judge", "linearizable", "/dev/stdin", "--model=register");
        Assert.True(said.Exit == 1 && said.Text.Contains("not linearizable", StringComparison.Ordinal), said.Text);
    }

    /// <param name="operations">Those of one process, each as its function, its argument and its answer.</param>
    private static string Edn(string operations) => string.Concat(
        from operation in operations.Split("; ")
        let words = operation.Split(' ')
        select $"{{:process 0 :type :invoke :f :{words[0]} :value {words[1]}}}\n"
            + $"{{:process 0 :type :ok :f :{words[0]} :value {words[2]}}}\n");

    private static Task<int> Judge(string words, string file) =>
        LabCommandLine.Run(["judge", .. words.Split(' ').Take(1), file, .. words.Split(' ').Skip(1)], TextWriter.Null);
}
