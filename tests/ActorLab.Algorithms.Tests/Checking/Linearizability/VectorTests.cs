using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Tests.Linearizability;

/// <summary>Verdicts of others.</summary>
public sealed class VectorTests
{
    private static readonly string Vectors = Path.Combine(AppContext.BaseDirectory, "vectors", "linearizability");

    public static TheoryData<string, string, string, string> Forms()
    {
        var data = new TheoryData<string, string, string, string>();
        foreach (var line in File.ReadAllLines(Path.Combine(Vectors, "forms", "verdicts.tsv")).Skip(1).Select(line => line.Split('\t')))
        {
            data.Add(line[0], line[1], line[2], line[3]);
        }

        return data;
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void Every_form_of_a_history_is_judged_or_refused_with_its_line(string name, string model, string verdict, string says)
    {
        var file = Path.Combine(Vectors, "forms", name);
        if (verdict == "refused")
        {
            Assert.Contains(says, Assert.Throws<BadInput>(() => HistoryFile.Load(file, model)).Message, StringComparison.Ordinal);
            return;
        }

        var history = HistoryFile.LoadWithLines(file, model);
        Assert.Equal(verdict, JudgeView.WordOf(LinearizabilityChecker.Check(history.History, HistoryFile.ModelNamed(model)).Verdict));
        Assert.Equal(says.Length > 0, history.Remarks.Count > 0);
        Assert.StartsWith(says, history.Remarks.Count > 0 ? history.Remarks[0] : "", StringComparison.Ordinal);
    }

    [PublishedFact]
    public void Every_verdict_of_porcupine_comes_out()
    {
        var folder = Published.PathOf("linearizability/porcupine");
        var lines = File.ReadAllLines(Path.Combine(folder, "verdicts.tsv")).Skip(1).Select(line => line.Split('\t')).ToList();
        Assert.Equal(62, lines.Count);
        Assert.Equal(2, lines.Select(line => line[1]).Distinct().Count());
        foreach (var line in lines)
        {
            var model = line[0].StartsWith("kv/", StringComparison.Ordinal) ? "kv" : "cas-register";
            var history = HistoryFile.Load(Path.Combine(folder, line[0]), model);
            var result = LinearizabilityChecker.Check(history, HistoryFile.ModelNamed(model));
            Assert.True(
                line[1] == (result.Verdict == VerdictKind.Holds ? "true" : "false"), $"{line[0]}: {result.Verdict}");
        }
    }
}
