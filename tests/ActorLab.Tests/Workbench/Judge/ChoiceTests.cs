using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Judges;

/// <summary><c>lab judge FILE</c>, the commands of the plain judges, and the histories of runs in files.</summary>
public sealed class ChoiceTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("judges");

    private string File => Path.Combine(_folder.FullName, "history");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("add 1; read = [1]", "set", 0)]
    [InlineData("add [a 1]; read [a nil] = [a []]", "set", 1)]
    [InlineData("broadcast 1", "set", 3)]
    [InlineData("add 1; read = 2", "counter", 1)]
    [InlineData("add [a 1]; read [a nil] = [a 1]", "counter", 0)]
    [InlineData("read = [1 1]; transfer {}; read = [0 2]", "bank", 0)]
    [InlineData("generate = 1; generate = 1", "unique-ids", 1)]
    [InlineData("enqueue 1; drain = [1]", "queue", 0)]
    [InlineData("enqueue 1; enqueue 2; dequeue = 2", "linearizable --model queue", 1)]
    [InlineData("send [[:send a 1]] = [[:send a [0 1]]]; crash ?", "log", 3)]
    [InlineData("echo a = a", "echo", 0)]
    [InlineData("add 1; remove 1; read = []; read = [1]", "convergence", 1)]
    [InlineData("write 1; read = 1", "linearizable --model register", 0)]
    [InlineData("write 1; cas [1 2]; read = 1", "linearizable --model cas-register", 1)]
    [InlineData("txn [[:append x 1]]; txn [[:r x nil]] = [[:r x [1]]]", "isolation", 0)]
    public async Task The_operations_pick_the_judge(string operations, string words, int exit)
    {
        await System.IO.File.WriteAllTextAsync(File, SmallHistory.TextOf(operations));
        Assert.Equal(words, WordsOf(HistoryFile.ChoiceFor(File, "auto")));
        Assert.Equal((exit, ""), await Run("FILE"));
    }

    [Theory]
    [InlineData("add 1", "FILE", "(add) do not tell which checker fits")]
    [InlineData("read = 1", "FILE", "(read) do not tell which checker fits")]
    [InlineData("add 1; multiply 2; read = 2", "FILE", "(add, multiply, read) do not tell which checker fits")]
    [InlineData("add 1; read = [1]", "FILE --total 3", "Unknown switch of lab judge set \"--total\".")]
    [InlineData("add 1; read = [1]", "FILE --strict maybe", "Unknown --strict \"maybe\".")]
    [InlineData("add 1; read = [1]", "--json set FILE", "The name of the checker comes first")]
    [InlineData("add 1; read = [1]", "countr FILE", "Did you mean counter?")]
    [InlineData("add 1; read = [1]", "counter FILE", "is a history for the checker set: lab judge set")]
    [InlineData(
        "add 1; add x; read = 1", "counter FILE", "Line 4: The add by process 1 cannot be checked: the value is x, not a whole number.")]
    [InlineData("add 1; read = x", "set FILE", "Line 4: The read by process 1 cannot be checked: the answer is x, not a list.")]
    [InlineData("add; read = []", "set FILE", "Line 1: The add by process 0 cannot be checked: it has no value.")]
    [InlineData("transfer {}; read = {0 x}", "bank FILE", "account 0 has x, not a whole number.")]
    [InlineData("transfer {}", "bank FILE --total many", "--total needs a whole number")]
    [InlineData("send [[:send a 1]] = [[:send a 1]]", "log FILE", "1 is not [offset message].")]
    [InlineData("send 1", "log FILE", "1 is not a list of steps")]
    [InlineData("multiply 2", "echo FILE", "has no echo or any other operation that lab judge echo knows.")]
    [InlineData("write 1; write 1", "sessions FILE", "Line 4: The write by process 1 cannot be checked: each write of a key needs a value")]
    [InlineData("write; read = 1", "sessions FILE", "needs a value of its own, and nil is not one.")]
    [InlineData("write 1; cas [1 2]", "sessions FILE", "the checker sessions knows only read, write, get and put.")]
    public async Task Bad_input_gets_one_sentence(string operations, string words, string sentence)
    {
        await System.IO.File.WriteAllTextAsync(File, SmallHistory.TextOf(operations));
        var (exit, error) = await Run(words);
        Assert.Contains(sentence, Assert.Single(error.TrimEnd().Split('\n')), StringComparison.Ordinal);
        Assert.Equal(2, exit);
    }

    [Theory]
    [InlineData("set --html page.html")]
    [InlineData("set --strict --html=page.html")]
    [InlineData("nobody")]
    public async Task A_file_can_name_only_a_judge_and_how_it_judges(string words)
    {
        HistoryFile.Save(File, PlainGenerator.Of("set", 1, 20), words);
        var (exit, error) = await Run("FILE");
        Assert.Equal((2, true), (exit, error.Contains("is not a checker with its switches", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_saved_run_is_judged_as_it_was_unless_the_user_says_otherwise()
    {
        await System.IO.File.WriteAllTextAsync(File, SmallHistory.TextOf("add \"<b>\"; read = []; read = [\"<b>\"]"));
        var set = PlainJudges.Named("set");
        Examined.By(set, Histories.Load(File, set), new PlainOptions { Strict = true }).Save(File);
        Assert.Equal((0, ""), await Run("FILE --strict no"));
        Assert.Equal((1, ""), await Run("FILE --html FILE.html"));
        var page = await System.IO.File.ReadAllTextAsync($"{File}.html");
        Assert.Contains("Element &lt;b&gt; is stale", page, StringComparison.Ordinal);
        Assert.Contains("<rect class=\"bad\"", page, StringComparison.Ordinal);
        Assert.Contains("--strict yes", page, StringComparison.Ordinal);
        Assert.Equal(1, page.AsSpan().Count("<b>")); // the banner's
    }

    [Fact]
    public async Task A_run_of_the_store_is_blamed_on_its_first_impossible_answer_and_other_commands_are_kept_as_text()
    {
        var client = new Address(new NodeId("n1"), "client");
        (object Command, object? Reply)[] steps =
        [
            (new KvCommand.Put("long", "1"), new KvReply.Done()), (client, null), (new KvCommand.Put("long", "2"), new KvReply.Done()),
            (new KvCommand.Get("long"), new KvReply.Found("1")), (new KvCommand.Get("short"), new KvReply.Found("3")),
        ];
        var history = new History(
            [.. steps.Select((step, i) => new HistoryOperation(client, i, step.Command, 10 * i, (10 * i) + 5, Outcome.Ok, step.Reply))]);
        var examined = LinearizabilityJudge.OfStore.Examine(history);
        Assert.Equal(
            (VerdictKind.Violated, 35, Seq.Of(0, 2, 3)), (examined.Verdict.Kind, examined.Verdict.At, examined.Verdict.Proof));
        Assert.StartsWith("The answer \"get long: 1\" to n1/client is impossible", examined.Verdict.Sentence, StringComparison.Ordinal);
        Assert.Contains("<rect class=\"bad\"", examined.Picture.Html, StringComparison.Ordinal);
        examined.Save(File);
        Assert.Contains("\"f\":\"Address\"", await System.IO.File.ReadAllTextAsync(File), StringComparison.Ordinal);
        Assert.Equal((1, ""), await Run("FILE"));
        Assert.Equal(
            VerdictKind.Holds, LinearizabilityJudge.OfStore.Examine(new History(history.Operations.Take(3))).Verdict.Kind);
        Assert.Equal(
            VerdictKind.Undecided, LinearizabilityJudge.OfStore.Examine(new History(history.Operations.Slice(1, 1))).Verdict.Kind);
    }

    [Theory]
    [InlineData("serializable", VerdictKind.Violated, 1)]
    [InlineData("snapshot-isolation", VerdictKind.Holds, 0)]
    public async Task A_run_of_transactions_keeps_its_level_in_the_file(string level, VerdictKind standing, int exit)
    {
        var judge = new IsolationJudge(new HistoryGuarantee.Isolated(IsolationLevel.All.Single(known => known.Name == level)));
        var examined = judge.Examine(TxnGenerator.Of(1, new TxnShape { Transactions = 200, Anomalies = ["G2-item"] }));
        Assert.Equal((standing, 2 * exit), (examined.Verdict.Kind, examined.Verdict.Proof.Count));
        Assert.Equal(2 * exit, examined.Picture.Html.AsSpan().Count("class=\"edge rw\""));
        examined.Save(File);
        Assert.Equal((exit, ""), await Run("FILE"));
    }

    private static string WordsOf(JudgeChoice choice) => string.Join(' ', choice.Switches.SelectMany(one => one).Prepend(choice.Judge));

    private async Task<(int Exit, string Error)> Run(string words)
    {
        var error = new StringWriter();
        var exit = await LabCommandLine.Run(
            ["judge", .. words.Split(' ').Select(word => word.Replace("FILE", File, StringComparison.Ordinal))], error);
        return (exit, error.ToString());
    }
}
