using System.IO.Compression;
using System.Text;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Linearizability;

/// <summary>Histories as people have them: what Jepsen and its relatives write, and what editors and systems make of it.</summary>
public sealed class HistoryFormatTests : IDisposable
{
    private const string WriteThenRead = """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 1, :type :invoke, :f :read, :value nil}
        {:process 1, :type :ok, :f :read, :value 1}
        """;

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    /// <summary>The same three operations, of which the last read cannot be: who reads fewer of them finds no fault.</summary>
    [Theory]
    [InlineData("history.txt", "", "")]
    [InlineData("2014", "INFO  jepsen.util - ", "")]
    [InlineData("2016", "2016-08-25 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.util: ", "")]
    [InlineData("2018", "INFO [2019-01-05 10:00:00,001] jepsen worker 0 - jepsen.util ", "")]
    [InlineData("2026", "2026-04-05 10:00:00,001{GMT}\tINFO\t[jepsen worker 0] jepsen.print: ", "")]
    [InlineData("the screen", "INFO\t[jepsen worker 0] jepsen.util: ", "")]
    [InlineData("maven", "[main] INFO  jepsen.util - ", "")]
    [InlineData("Windows", "INFO  jepsen.util - ", "\r")]
    public void Logs_of_every_year_are_read(string year, string before, string after)
    {
        foreach (var tab in (string[])["\t", "  "])
        {
            string[] lines =
            [
                "0|:invoke|:write|1", "0|:ok|:write|1", ":nemesis|:info|:start|\"Cut off {:n1 #{:n2}}\"", "3 nodes are up", "1|:invoke|:cas|[1 2]",
                "1|:fail|:cas|[1 2]|:conn-refused", "0|:invoke|:write|3", "0|:info|:write|3|java.net.ConnectException: refused (n1), \"[\"",
                "2|:invoke|:read|nil", "2|:ok|:read|2",
            ];
            var text = string.Concat(lines.Select(line => $"{before}{line.Replace("|", tab, StringComparison.Ordinal)}{after}\n"));
            Assert.Equal((year, false, 4), (year, IsLinearizable(text, "cas-register"), Load("cas-register").History.Operations.Count));
            Assert.Equal((year, true), (year, IsLinearizable(text.Replace($"read{tab}2", $"read{tab}3", StringComparison.Ordinal), "cas-register")));
        }
    }

    [Theory]
    [InlineData("[{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1},\n {\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":1}]", 2)]
    [InlineData("[\n  {\n    \"process\": 0,\n    \"type\": \"invoke\",\n    \"f\": \"write\",\n    \"value\": 1\n  },\n  {\n    \"process\": 0,\n    \"type\": \"ok\",\n    \"f\": \"write\"\n  }\n]\n", 8)]
    [InlineData("{\n  \"process\": 0,\n  \"type\": \"invoke\",\n  \"f\": \"write\",\n  \"value\": 1\n}\n{\n  \"process\": 0,\n  \"type\": \"ok\",\n  \"f\": \"write\"\n}", 7)]
    [InlineData("# saved by hand\n// twice\n{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":1}\n\n{\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":1}\n", 5)]
    [InlineData("{\"message\":\"Test begins\",\"logger_name\":\"jepsen.core\"}\n{\"message\":\"0\\t:invoke\\t:write\\t1\",\"logger_name\":\"jepsen.util\"}\n{\"message\":\"0\\t:ok\\t:write\\t1\",\"logger_name\":\"jepsen.util\"}", 3)]
    [InlineData("[{:process 0, :type :invoke, :f :write, :value 1}\n {:process 0, :type :ok, :f :write, :value 1}\n #_{:process 1, :type :invoke, :f :read}]", 2)]
    [InlineData("; one\n({:process 0, :type :invoke, :f :write, :value 1} ; two\n #_ #_ a b #jepsen.history.Op{:process 0, :type :ok, :f :write, :value 1N, :at #inst \"2026-01-01\", :x [\\a #\"b\" ##NaN]})", 3)]
    [InlineData("{:process :nemesis, :type :info, :f :start, :value #{:n1 'a}}\r\n{:process 0, :type :invoke, :f :write, :value 1}\r\n{:process 0, :type :ok, :f :write, :value 1}\r\n", 3)]
    public void Maps_are_read_in_every_arrangement(string text, int line)
    {
        Assert.True(IsLinearizable(text, "register"));
        var operation = Assert.Single(Load("register").History.Operations);
        Assert.Equal((new ObjectCommand.Write("1"), line), (operation.Command, Load("register").Lines[(int)operation.CompletedAt!]));
    }

    /// <summary>In Jepsen :fail means that the operation had no effect, and nothing more: a client that was cut off knows no value.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(", :error nil")]
    [InlineData(", :error :conn-refused")]
    public void A_comparison_that_failed_says_nothing_of_the_value(string error) => Assert.True(IsLinearizable(
        $"{WriteThenRead}\n{{:process 1, :type :invoke, :f :cas, :value [1 2]}}\n{{:process 1, :type :fail, :f :cas, :value [1 2]{error}}}", "cas-register"));

    [Fact]
    public void A_comparison_that_says_that_it_did_not_swap_saw_another_value() => Assert.False(IsLinearizable(
        $"{WriteThenRead}\n{{:process 1, :type :invoke, :f :cas, :value [1 2]}}\n{{:process 1, :type :ok, :f :cas, :value [1 2], :swapped false}}", "cas-register"));

    [Theory]
    [InlineData("[7 1]", "[7 nil]", "[7 1]", "7")]
    [InlineData("[1 5]", "nil", "[1 5]", "1")]
    public void Values_that_all_are_pairs_have_their_key_beside_them(string written, string asked, string read, string key)
    {
        var text = $$"""
            {:process 0, :type :invoke, :f :write, :value {{written}}}
            {:process 0, :type :ok, :f :write, :value {{written}}}
            {:process 0, :type :invoke, :f :write, :value [2 6]}
            {:process 0, :type :info, :f :write, :value [2 6], :error "no answer"}
            {:process 1, :type :invoke, :f :cas, :value [2 [6 7]]}
            {:process 1, :type :ok, :f :cas, :value [2 [6 7]]}
            {:process 2, :type :invoke, :f :read, :value {{asked}}}
            {:process 2, :type :ok, :f :read, :value {{read}}}
            """;
        Assert.True(IsLinearizable(text, "cas-register"));
        var history = Load("cas-register");
        Assert.Equal([key, "2", "2", key], history.History.Operations.Select(operation => ((ObjectCommand)operation.Command).Key));
        Assert.StartsWith("All values are pairs", Assert.Single(history.Remarks), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", KeyedValues.No)]
    [InlineData("{:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value nil}\n", KeyedValues.Auto)]
    public void Pairs_may_be_plain_values(string before, string keyed)
    {
        File.WriteAllText(_file, $"{before}{{:process 0, :type :invoke, :f :write, :value [1 2]}}\n{{:process 0, :type :ok, :f :write, :value [1 2]}}");
        Assert.Equal(new ObjectCommand.Write("[1 2]"), Load("register", keyed).History.Operations[^1].Command);
    }

    [Fact]
    public void One_value_that_is_no_pair_speaks_against_keys()
    {
        var text = $"{WriteThenRead}\n{{:process 0, :type :invoke, :f :write, :value [1 2]}}\n{{:process 0, :type :ok, :f :write, :value [1 2]}}";
        Assert.True(IsLinearizable(text, "register"));
        Assert.Empty(Load("register").Remarks);
        Assert.Equal(new ObjectCommand.Write("[1 2]"), Load("register").History.Operations[^1].Command);
        Assert.Contains(
            "Line 1: values are [key value] here, and this is 1", Assert.Throws<BadInput>(() => Load("register", KeyedValues.Yes)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Times_that_run_backwards_are_remarked()
    {
        var text = """
            {"process":0,"type":"invoke","f":"write","value":1,"time":1000}
            {"process":0,"type":"ok","f":"write","value":1,"time":2000}
            {"process":1,"type":"invoke","f":"read","time":100}
            {"process":1,"type":"ok","f":"read","value":null,"time":200}
            """;
        Assert.False(IsLinearizable(text, "register"));
        Assert.Equal(
            "Times run backwards in 1 place, by 1900 at most (line 3). The order of the events in the file counts, not their times.", Assert.Single(Load("register").Remarks));
    }

    [Theory]
    [InlineData("1", "1.0", true)]
    [InlineData("100", "1E+2", true)]
    [InlineData("0.5", "50e-2", true)]
    [InlineData("0", "-0.0", true)]
    [InlineData("-12.5", "-1.250e1", true)]
    [InlineData("1", "1.01", false)]
    [InlineData("1", "-1", false)]
    [InlineData("9007199254740993", "9007199254740992", false)]
    public void Json_has_one_kind_of_number(string written, string read, bool isSame) => Assert.Equal(isSame, IsLinearizable(
        $$"""
        {"process":0,"type":"invoke","f":"write","value":{{written}}}
        {"process":0,"type":"ok","f":"write","value":{{written}}}
        {"process":1,"type":"invoke","f":"read"}
        {"process":1,"type":"ok","f":"read","value":{{read}}}
        """,
        "register"));

    [Fact]
    public void The_token_of_a_lock_is_an_answer() => Assert.True(IsLinearizable(
        """
        {:process 0, :type :invoke, :f :acquire, :value nil}
        {:process 0, :type :ok, :f :acquire, :value 17}
        {:process 0, :type :invoke, :f :release, :value nil}
        {:process 0, :type :ok, :f :release, :value nil}
        """,
        "mutex"));

    [Fact]
    public void Two_values_stay_two_whatever_the_encoding()
    {
        var text = WriteThenRead.Replace(":ok, :f :read, :value 1", ":ok, :f :read, :value \"é\"", StringComparison.Ordinal).Replace("value 1", "value \"è\"", StringComparison.Ordinal);
        foreach (var encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
        {
            File.WriteAllText(_file, text, encoding);
            Assert.Equal(VerdictKind.Violated, Verdict("register"));
        }

        File.WriteAllText(_file, text, Encoding.Latin1);
        Assert.Contains("Line 1: this is not valid UTF-8", Assert.Throws<BadInput>(() => Load("register")).Message, StringComparison.Ordinal);
        using (var packed = new GZipStream(File.Create(_file), CompressionLevel.Fastest))
        {
            packed.Write(Encoding.UTF8.GetBytes(text));
        }

        Assert.Equal(VerdictKind.Violated, Verdict("register"));
    }

    [Fact]
    public void A_register_may_hold_a_value_at_the_start()
    {
        var text = "{:process 1, :type :invoke, :f :read}\n{:process 1, :type :ok, :f :read, :value 0}";
        Assert.False(IsLinearizable(text, "register"));
        Assert.Equal(
            VerdictKind.Holds, LinearizabilityChecker.Check(Load("register").History, HistoryFile.ModelNamed("register", "0")).Verdict);
        Assert.Equal("--initial is for register and cas-register: mutex begins as its model says.", Assert.Throws<BadInput>(() => HistoryFile.ModelNamed("mutex", "0")).Message);
    }

    /// <summary>Nothing is read behind the limit: the file goes on for ever.</summary>
    [Fact]
    public void Reading_ends_at_the_limit()
    {
        var line = Encoding.UTF8.GetBytes("{:process 0, :type :invoke, :f :read}{:process 0, :type :ok, :f :read}\n");
        var events = HistoryText.Read(new StrictTextReader(new Endless(line), 1 << 20), "edn");
        Assert.EndsWith(
            "The text is longer than 1 MiB.", Assert.Throws<FormatException>(() => events.Count()).Message, StringComparison.Ordinal);
        var endless = HistoryText.Read(new StrictTextReader(new Endless([(byte)'x'])), "edn");
        Assert.Equal("Line 1: this event exceeds the limit of 16 MiB.", Assert.Throws<FormatException>(() => endless.Count()).Message);
    }

    private bool IsLinearizable(string text, string model)
    {
        File.WriteAllText(_file, text);
        return Verdict(model) == VerdictKind.Holds;
    }

    private VerdictKind Verdict(string model) => LinearizabilityChecker.Check(Load(model).History, HistoryFile.ModelNamed(model)).Verdict;

    private FileHistory Load(string model, string keyed = KeyedValues.Auto) => HistoryFile.LoadWithLines(_file, model, keyed: keyed);

    private sealed class Endless(byte[] again) : MemoryStream
    {
        private int _next;

        public override int Read(Span<byte> buffer)
        {
            for (var i = 0; i < buffer.Length; i++)
            {
                buffer[i] = again[_next++ % again.Length];
            }

            return buffer.Length;
        }
    }
}
