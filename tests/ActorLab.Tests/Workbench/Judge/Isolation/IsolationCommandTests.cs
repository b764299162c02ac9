using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Isolation;

/// <summary><c>lab judge isolation</c>: formats, exit codes, refusals, and the page.</summary>
public sealed class IsolationCommandTests : IDisposable
{
    private const string Ok = "\n{:process 0 :type :ok :value ";
    private const string Invoke = "\n{:process 0 :type :invoke :f :txn :value ";
    private const string Untimed = "{:process 1 :type :ok :value [[:w :x 1]]}" + Ok + "[[:r :x nil]]}";
    private const string NoProcess = "{:type :invoke :value [[:w :x 1]]} {:type :ok :value [[:w :x 1]]} {:type :invoke :value [[:r :x]]} {:type :ok :value [[:r :x 1]]}";
    private const string WriteSkew = """
        {:process 0 :type :ok :value [[:r "<x>" nil] [:append :y 1]]}
        {:process 1 :type :ok :value [[:r :y []] [:append "<x>" 1]]}
        """;

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData(WriteSkew, "", 1)]
    [InlineData(WriteSkew, "--level serializable", 1)]
    [InlineData(WriteSkew, "--level strong-session-snapshot-isolation", 0)]
    [InlineData(WriteSkew, "--level strong-snapshot-isolation", 3)]
    [InlineData(WriteSkew, "--level strict-serializable", 1)]
    [InlineData(Untimed, "", 0)]
    [InlineData(Untimed, "--level strict-serializable", 3)]
    [InlineData(Ok + "[[:w :x 1]]}" + Ok + "[[:r :x 1]]}", "--level strict-serializable", 3)]
    [InlineData(Ok + "[[:w :x 1]]}" + Ok + "[[:r :x 1]]}", "--level strong-session-serializable", 0)]
    [InlineData(Invoke + "[[:w :x 1]]}\n{:process 0 :type :fail :value nil}" + Invoke + "[[:r :x nil]]}", "", 3)]
    [InlineData(Invoke + "[[:w :x 1]]}", "--level read-uncommitted", 3)]
    [InlineData(Ok + "[]}", "", 3)]
    [InlineData(Invoke + "[[:r :x]]}" + Ok + "[[:r :x nil]]}", "--level strict-serializable", 0)]
    [InlineData(NoProcess, "--level strong-session-serializable", 0)]
    [InlineData("{:type :ok :value [[:w :x 1]]} {:type :ok :value [[:r :x nil]]}", "", 0)]
    [InlineData("{:type :ok :value [[:w :x 1]]} {:type :ok :value [[:r :x nil]]}", "--level strong-session-serializable", 3)]
    [InlineData("12:00:00,000{GMT}\tINFO\t[worker 0] jepsen.util: [ 7 ] 0\t:invoke\t:txn\t[[:r 1 nil]]\n[8] 0\t:ok\t:txn\t[[:r 1 nil]]", "", 0)]
    [InlineData("w(1,1,0,0)\r\nr(1,1,1,1)\r\n\r\nr(2,0,1,1)", "--initial 0", 0)]
    [InlineData("r(1,0,0,0)\nr(2,0,1,1)\nw(2,1,0,0)\nw(1,1,1,1)", "--initial 0", 1)]
    [InlineData("w(1,1,0,-1)\nr(1,1,1,1)", "--level read-committed", 1)]
    [InlineData(WriteSkew, "--level repeatable-read", 1)]
    [InlineData(WriteSkew, "--level :PL-SI", 0)]
    [InlineData(WriteSkew, "--level monotonic-atomic-view", 0)]
    [InlineData(WriteSkew, "--level update-serializable", 3)]
    [InlineData("w(1,1,0,-1)\nr(1,1,1,1)", "--level cursor-stability", 1)]
    [InlineData(NoProcess, "--level strong-serializable", 0)]
    [InlineData("0\t:invoke\t:txn\t[[:w 1 2]]\n1\t:invoke\t:txn\t[[:r 1 nil]]\n1\t:ok\t:txn\t[[:r 1 2]]", "", 0)]
    [InlineData("#jepsen.history.Op{:process 0 :type :invoke :f :txn :value [[:w 1 2]]}\n{:process :nemesis :type :info :f :kill}" + Ok + "[[:w 1 2]]}", "", 0)]
    [InlineData("""{"process":0,"type":"ok","value":[["r","x",7],["r","y",null]]}""", "--initial x=7", 0)]
    [InlineData("""{"process":0,"type":"ok","value":[["r","x",7],["r","y",null]]}""", "--initial 7", 1)]
    [InlineData("""{"process":0,"type":"ok","value":[["r","x",7],["r","y",[]]]}""", "--initial 7", 0)]
    public async Task The_verdict_is_the_exit_code(string text, string options, int code) => Assert.Equal((code, ""), await Run(text, options));

    [Theory]
    [InlineData("", "", "has no operations")]
    [InlineData(Invoke + "[[:w :x 1]", "", "Line 2: this value has no closing ']'.")]
    [InlineData(Invoke + "3}", "", "Line 2: a transaction is a list of steps")]
    [InlineData(Invoke + "[[:w :x]]}", "", "Line 2: a step is [function key value], not [w x].")]
    [InlineData(Invoke + "[[:cas :x 1]]}", "", "Line 2: the function of a step is r, w or append, not cas.")]
    [InlineData(Invoke + "[[:w :x nil]]}", "", "Line 2: a value is a number, a string or a keyword, not nil.")]
    [InlineData(Invoke + "[[:w :x 1]]}" + Ok + "[[:w :x 2]]}", "", "Line 3: step 1, [w x 2], differs from the step that was invoked.")]
    [InlineData(Invoke + "[[:w :x 1]]}" + Ok + "[]}", "", "Line 3: the transaction completes with 0 steps, but was invoked with 1.")]
    [InlineData(Ok + "[]}" + Invoke + "[]}", "", "Line 2: this transaction completes without having been invoked.")]
    [InlineData(Ok + "[[:w :x 1]]}" + Ok + "[[:w :x 1]]}", "", "Line 3: T2 wrote x = 1, as T1 already had.")]
    [InlineData(Ok + "[[:w :x 1]]}", "--initial 1", "Line 2: T1 wrote x = 1, which looks like the initial state.")]
    [InlineData(Ok + "[[:w :x 1]]}" + Ok + "[[:r :x [1]]]}", "", "Line 3: T2 read x = [1] and T1 wrote x = 1, but a key must be either")]
    [InlineData(NoProcess + Invoke + "[]}", "", "Line 2: only one of this event and that of line 1 has a process")]
    [InlineData("w(1,1,0,0)\nr(1,1,1)", "", "Line 2: a step is r(key,value,session,txn) or w(key,value,session,txn), not \"r(1,1,1)\".")]
    [InlineData(WriteSkew, "--model serializable", "Did you mean --level?")]
    [InlineData(WriteSkew, "--level serialisable", "serializable")]
    [InlineData(WriteSkew, "--initial x=1,x=2", "--initial takes one value")]
    public async Task Bad_input_is_refused_with_its_line(string text, string options, string sentence)
    {
        var (code, error) = await Run(text, options);
        Assert.Contains(sentence, error, StringComparison.Ordinal);
        Assert.Equal(ExitCode.BadInput, code);
    }

    [Theory]
    [InlineData(Ok + "[[:r :x 9]]}", "garbage-read", "none")]
    [InlineData(Ok + "[[:r :x [9]]]}", "garbage-read", "none")]
    [InlineData(Ok + "[[:append :x 1]]}" + Ok + "[[:r :x [1 1]]]}", "duplicate-elements", "none")]
    [InlineData(Ok + "[[:append :x 1] [:append :x 2]]}" + Ok + "[[:r :x [2]]]}", "incompatible-order", "read-uncommitted")]
    [InlineData(WriteSkew, "G2-item", "snapshot-isolation")]
    public void The_line_of_JSON_names_the_finding(string text, string anomaly, string strongest)
    {
        var json = JsonNode.Parse(IsolationView.JsonOf(Judge(text)))!;
        Assert.Equal((anomaly, strongest), ((string?)json["anomalies"]!.AsArray().Single(), (string?)json["strongest"]));
    }

    [Fact]
    public void Completions_alone_confirm_serializable_at_most() => Assert.Equal("strongest level: serializable", Judge(Untimed).Headline);

    [Fact]
    public void The_page_draws_the_cycle_and_keeps_keys_as_text()
    {
        var page = IsolationPage.Of(Judge(WriteSkew), "<x>.edn").ToHtml();
        Assert.Contains("<li>T1 read &lt;x&gt; = nil before T2 appended 1 to &lt;x&gt; [rw]</li>", page, StringComparison.Ordinal);
        Assert.Equal(2, page.AsSpan().Count("class=\"edge rw\""));
        Assert.DoesNotMatch("<x>|<script|https?:", page);
    }

    [Fact]
    public async Task The_benchmark_reads_back_what_it_generates_and_finds_what_it_planted() =>
        Assert.Equal(0, await LabCommandLine.Run(["bench", "judge", "--only", "isolation", "--rounds", "1", "--operations", "100"], TextWriter.Null));

    private IsolationReport Judge(string text)
    {
        File.WriteAllText(_file, text);
        return IsolationCommand.Judge(_file, HistoryFile.LoadTransactions(_file), new IsolationOptions());
    }

    private async Task<(int Code, string Error)> Run(string text, string options)
    {
        await File.WriteAllTextAsync(_file, text);
        var error = new StringWriter();
        var code = await LabCommandLine.Run(["judge", "isolation", _file, .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries)], error);
        return (code, error.ToString());
    }
}
