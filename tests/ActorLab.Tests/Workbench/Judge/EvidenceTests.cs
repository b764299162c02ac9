using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Tests.Linearizability;

/// <summary>A verdict on linearizability says how much it judged, and shows what its sentences are about.</summary>
public sealed class EvidenceTests : IDisposable
{
    private const string StaleRead = "{:process 0 :type :invoke :f :get :key 1 :stale true} {:process 0 :type :ok :f :get :key 1 :value 7}";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("{:process 0 :type :invoke :f :put :key 1 :value 1}", "No operation completed with ok", "0 answers checked, 0 failed, 1 unknown")]
    [InlineData(StaleRead, "No operation that the model covers completed with ok", "0 answers checked, 1 not checked, 0 failed, 0 unknown")]
    public void Without_an_answer_to_judge_the_verdict_is_unknown(string text, string reason, string coverage)
    {
        var judged = Judge(text, "kv-store");
        Assert.Equal((VerdictKind.Undecided, coverage), (judged.Result.Verdict, judged.Coverage));
        Assert.StartsWith(reason, judged.Result.Reason, StringComparison.Ordinal);
        Assert.Contains(
            $"<div class=\"verdict undecided\"><b>unknown</b><p>{reason}", HistoryPage.Of(judged).ToHtml(), StringComparison.Ordinal);
    }

    [Fact]
    public void What_the_model_ignores_is_named()
    {
        var judged = Judge(StaleRead + Done("put :key 1", "1"), "kv-store");
        Assert.Equal((VerdictKind.Holds, 1), (judged.Result.Verdict, judged.Result.Judged));
        Assert.Contains("Left out: 1 stale read, which may see the past.", HistoryPage.Of(judged).ToHtml(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("kv")]
    [InlineData("kv-store")]
    public void Long_values_keep_the_part_where_they_differ(string model)
    {
        var value = string.Join(' ', Enumerable.Range(0, 400));
        var judged = Judge(Done("put :key 1", $"\"{value}\"") + Done("get :key 1", $"\"{value.Replace(" 234 ", " ", StringComparison.Ordinal)}\""), model);
        Assert.Contains("233 234 235", judged.State, StringComparison.Ordinal);
        Assert.Contains("233 235", judged.Describe(1), StringComparison.Ordinal);
        Assert.InRange(judged.State.Length, 100, 200);
    }

    [Theory]
    [InlineData("read 0, write 1, write 0", "0")]
    [InlineData("cas [5 1], read 1", "5")]
    [InlineData("write 1, read 0", null)]
    [InlineData("read nil, read 0", null)]
    public void A_violation_hints_at_an_initial_value_that_explains_it(string operations, string? initial)
    {
        var judged = Judge(string.Concat(operations.Split(", ").Select(one => one.Split(' ', 2)).Select(words => Done(words[0], words[1]))), "cas-register");
        Assert.Equal(VerdictKind.Violated, judged.Result.Verdict);
        Assert.Equal(initial is null
            ? null : JudgeCommand.InitialHint(initial), LinearizableCommand.HintOf(judged.File.History, "cas-register", judged.Result));
    }

    private static string Done(string function, string value) =>
        $"{{:process 0 :type :invoke :f :{function} :value {value}}}\n{{:process 0 :type :ok :f :{function} :value {value}}}\n";

    private Judgement Judge(string text, string model)
    {
        File.WriteAllText(_file, text);
        var (file, known) = (HistoryFile.LoadWithLines(_file, model), HistoryFile.ModelNamed(model));
        return new Judgement(file, known, LinearizabilityChecker.Check(file.History, known), "");
    }
}
