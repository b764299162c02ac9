using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Tests.Isolation;

/// <summary>A verdict on isolation says how much it judged, and shows what its sentences are about.</summary>
public sealed class EvidenceTests : IDisposable
{
    private const string Tail = "4 5 6 7 8 9 10 11 12 13";
    private const string AppendsTail = "[:append :a 4] [:append :a 5] [:append :a 6] [:append :a 7] [:append :a 8] [:append :a 9] "
        + "[:append :a 10] [:append :a 11] [:append :a 12] [:append :a 13]";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void Nothing_committed_is_undecided_in_every_form()
    {
        var report = Load("{:process 0 :type :fail :value [[:append :a 5]]} {:process 1 :type :info :value [[:append :a 6]]}");
        Assert.Equal((3, "strongest level: not decided"), (report.Exit, report.Headline));
        Assert.Equal("2 transactions: 0 committed, 1 aborted, 1 unknown, of which 1 left out because no read shows them", report.Totals);
        var json = JsonNode.Parse(IsolationView.JsonOf(report))!;
        Assert.Equal(("unknown", 0, 1), ((string?)json["strongest"], (int)json["judged"]!, (int)json["leftOut"]!));
        Assert.All(json["holds"]!.AsObject(), level => Assert.Null(level.Value));
        Assert.DoesNotMatch("class=\"(Good|verdict holds)", IsolationPage.Of(report, "h").ToHtml());
    }

    [Fact]
    public void A_history_without_reads_says_so() =>
        Assert.Contains("No committed transaction read anything, so no anomaly could have shown.", Judge("[:w :a 1]").Remarks);

    [Theory]
    [InlineData($"[:append :a 1]|[:append :a 2]|{AppendsTail}|[:r :a [1 2 {Tail}]]|[:r :a [2 1 {Tail}]]", "T5 read a = [2 1 ... 13] and T4 read a = [1 2 ... 13]: the")]
    [InlineData($"{AppendsTail}|[:r :a [99 {Tail}]]", "T2 read a = [99 4 ... 13], but no transaction wrote 99")]
    [InlineData($"[:append :a 1]|{AppendsTail}|[:r :a [1 1 {Tail}]]", "yet T3 read a = [1 1 4 ... 13], which has it twice")]
    [InlineData($"[:append :a 1] [:append :a 2]|{AppendsTail}|[:r :a [2 1 {Tail}]]", "and then appended 2 to a, yet T3 read a = [2 1 4 ... 13].")]
    [InlineData($"![:append :a 1]|{AppendsTail}|[:r :a [1 {Tail}]]", "and aborted, yet T3 read a = [1 4 ... 13].")]
    [InlineData($"![:append :a 1]|{AppendsTail}|[:r :a [1 {Tail}]]", "on top of that: T3 read a = [1 4 5 ... 13].")]
    [InlineData($"{AppendsTail}|[:r :a [1 {Tail}]] [:append :a 1]", "T2 read a = [1 4 ... 13], and only then appended 1 to a.")]
    [InlineData($"[:append :a 1]|{AppendsTail}|[:r :a [{Tail}]] [:r :a [1 {Tail}]]", "T3 read a = [4 5 ... 13] and then read a = [1 4 ... 13], which")]
    [InlineData("[:w :a \"a-long-value-that-differs-only-at-its-very-end-1\"] [:r :a nil]", "T1 wrote a = a-long-value-that...at-its-very-end-1 and")]
    public void An_abridged_read_keeps_what_the_sentence_is_about(string transactions, string sentence) =>
        Assert.Contains(sentence, string.Join('\n', Judge(transactions).Result.Anomalies.Select(anomaly => anomaly.Summary)), StringComparison.Ordinal);

    [Fact]
    public void An_abridged_transaction_keeps_the_steps_and_elements_that_are_cited()
    {
        var report = Judge($"{AppendsTail}|{string.Concat(Enumerable.Range(0, 40).Select(key => $"[:r {key} nil] "))} [:r :a [99 {Tail}]] [:r :b nil]");
        Assert.EndsWith("read 23 = nil, ..., read a = [99 4 ... 13], ... (42 steps in all)", report.Describe(report.Result.Anomalies[0]).Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        "[:append :a 1] [:append :b 1]|[:append :a 2] [:append :b 2]|[:r :a [1 2]]|[:r :b [2 1]]", "T1 T2 T3 T4",
        "T1 appended 1 to a before T2 appended 2 to a, because T3 read a = [1 2]", "T2 appended 2 to b before T1 appended 1 to b, because T4 read b = [2 1]")]
    [InlineData(
        $"[:append :a 1] [:append :b 1]|[:append :a 2] [:append :b 2]|{AppendsTail}|[:r :a [1 2 {Tail}]]|[:r :b [2]]", "T1 T2 T4 T5",
        "T1 appended 1 to a before T2 appended 2 to a, because T4 read a = [1 2 4 ... 13]", "T2 appended 2 to b before T1 appended 1 to b, because T5 read b = [2], which lacks 1")]
    [InlineData(
        "[:w :a 1]|[:r :a 1] [:w :a 2] [:w :b 2]|[:r :a 1] [:r :b 2]", "T2 T3",
        "T2 wrote b = 2 before T3 read b = 2", "T3 read a = 1 before T2 wrote a = 2, because T2 read a = 1 too")]
    public void A_step_names_the_read_that_proves_its_order(string transactions, string named, string one, string other)
    {
        var report = Judge(transactions);
        var anomaly = report.Result.Anomalies[0];
        Assert.Equal([one, other], anomaly.Cycles.Single().Select(edge => edge.ToString()).Order(StringComparer.Ordinal));
        Assert.Equal(named, string.Join(' ', report.Describe(anomaly).Select(line => line[..2])));
    }

    [Theory]
    [InlineData("[:r :a 0] [:w :a 1]|[:r :a 1] [:r :b 0]", "--initial 0.")]
    [InlineData("[:r :a 10] [:r :b 20]", "--initial 'a=10,b=20'.")]
    [InlineData("[:r :a 10]|[:r :a 20]", null)]
    [InlineData("[:r :a [0]]", null)]
    public void A_garbage_read_hints_at_initial_values_that_explain_it(string transactions, string? hint)
    {
        var report = Judge(transactions);
        Assert.Equal(("none", hint), (report.Result.Strongest, report.Remarks.SingleOrDefault(remark => remark.Contains("--initial", StringComparison.Ordinal))?.Split("try ")[1]));
    }

    /// <summary>The search begins with the real-time levels, and used to name its finding after them.</summary>
    [Fact]
    public void Without_real_time_no_anomaly_is_blamed_on_it()
    {
        var report = Judge("[:w :a 1] [:w :b 1]|[:w :a 2] [:w :b 2]|[:r :a 1] [:r :b 2]", AskedLevel.Named("strict-serializable"));
        Assert.Equal(1, report.Exit);
        Assert.DoesNotContain(report.Result.Anomalies, anomaly => anomaly.Name.EndsWith("-realtime", StringComparison.Ordinal));
    }

    /// <summary>Completions of a process each, separated by "|". One that begins with "!" aborted.</summary>
    private IsolationReport Judge(string transactions, AskedLevel? level = null) => Load(
        string.Join('\n', transactions.Split('|').Select((steps, i) => $"{{:process {i} :type {(steps[0] == '!' ? ":fail" : ":ok")} :value [{steps.TrimStart('!')}]}}")),
        level);

    private IsolationReport Load(string text, AskedLevel? level = null)
    {
        File.WriteAllText(_file, text);
        return IsolationCommand.Judge(_file, HistoryFile.LoadTransactions(_file), new IsolationOptions(), level);
    }
}
