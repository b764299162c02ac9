using System.Text;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>What Maelstrom stores of a run: <c>results.edn</c>, <c>history.edn</c> and <c>history.txt</c>.</summary>
internal sealed class MaelstromResults
{
    private readonly ProgramWorkload _workload;
    private readonly RunResult _result;
    private readonly NetCounts _net;
    private readonly JepsenHistory _history;

    private MaelstromResults(ProgramWorkload workload, RunResult result, NetCounts net) =>
        (_workload, _result, _net, _history) = (workload, result, net, new JepsenHistory(workload, result.History));

    /// <summary>Messages with no client at either end, for each operation, reads included. Null without operations.</summary>
    public double? ServerMessagesPerOperation => PerOperation(_net.ServersSent);

    /// <summary>Null unless the workload is a set, and some element is stable.</summary>
    public long? StableLatencyMedianMillis => WorkloadResults.StableLatency(Main?.Evidence?.Verdict, 0.5);

    /// <summary>Null unless the workload is a set, and some element is stable.</summary>
    public long? StableLatencyMaxMillis => WorkloadResults.StableLatency(Main?.Evidence?.Verdict, 1);

    private Seq<HistoryOperation> Operations => _result.History.Operations;

    /// <summary>Null if the run ended before its history could be judged.</summary>
    private RunFinding? Main => Finding(_workload.Claim.Name);

    public static MaelstromResults Of(ProgramWorkload workload, RunResult result, NetCounts net) => new(workload, result, net);

    public string ToEdn()
    {
        var workload = WorkloadResults.Of(_workload, Main, _history);
        workload.Insert(0, "valid?", Validity(Main?.Verdict));
        string[] known = [_workload.Claim.Name, ProgramJudges.Stats, ProgramJudges.Availability];
        return EdnText.Pretty(new EdnMap
        {
            ["perf"] = new EdnMap { ["latency-graph"] = Valid(), ["rate-graph"] = Valid(), ["valid?"] = true },
            ["timeline"] = Valid(),
            ["exceptions"] = Exceptions(),
            ["stats"] = Stats(),
            ["availability"] = new EdnMap
            {
                ["valid?"] = Finding(ProgramJudges.Availability)?.Verdict != VerdictKind.Violated,
                ["ok-fraction"] = ProgramJudges.OkFraction(_result.History),
            },
            ["net"] = new EdnMap
            {
                ["all"] = Messages(_net.ClientsSent + _net.ServersSent, _net.ClientsReceived + _net.ServersReceived, hasShare: true),
                ["clients"] = Messages(_net.ClientsSent, _net.ClientsReceived, hasShare: false),
                ["servers"] = Messages(_net.ServersSent, _net.ServersReceived, hasShare: true),
                ["valid?"] = true,
            },
            ["workload"] = workload,
            ["lab"] = _result.Findings.Where(one => !known.Contains(one.Name)).Select(one => new EdnMap
            {
                ["name"] = one.Name,
                ["verdict"] = new Keyword(one.Verdict == VerdictKind.NotJudged ? "not-reached" : one.Verdict.ToWord()),
                ["sentence"] = one.Sentence,
            }),
            ["valid?"] = Validity(_result.Verdict),
        }) + "\n";

        static EdnMap Valid() => new() { ["valid?"] = true };
    }

    public void WriteHistoryEdn(TextWriter file) => Write(file, (line, fields) => EdnText.Append(line, fields));

    public void WriteHistoryText(TextWriter file) => Write(file, (line, fields) =>
    {
        foreach (var name in ((string[])["process", "type", "f", "value", "error"]).Where(fields.ContainsKey))
        {
            EdnText.Append(line.Append(line.Length > 0 ? "\t" : ""), fields[name]);
        }
    });

    private static object Validity(VerdictKind? verdict) =>
        verdict switch { VerdictKind.Holds => true, VerdictKind.Violated => false, _ => new Keyword("unknown") };

    private void Write(TextWriter file, Action<StringBuilder, EdnMap> spell)
    {
        var line = new StringBuilder();
        foreach (var fields in _history.Events)
        {
            spell(line.Clear(), fields);
            file.Write(line.Append('\n'));
        }
    }

    private RunFinding? Finding(string name) => _result.Findings.FirstOrDefault(one => one.Name == name);

    private double? PerOperation(long messages) => Operations.IsEmpty ? null : (double)messages / Operations.Count;

    private EdnMap Messages(long sent, long received, bool hasShare)
    {
        var counts = new EdnMap { ["send-count"] = sent, ["recv-count"] = received, ["msg-count"] = sent };
        _ = hasShare && PerOperation(sent) is { } share && counts.TryAdd("msgs-per-op", (float)share);
        return counts;
    }

    private EdnMap Stats()
    {
        var (all, kinds) = (Counts(Operations), new EdnMap());
        foreach (var kind in Operations.GroupBy(one => _workload.FunctionOf(one.Command)).OrderBy(one => one.Key, StringComparer.Ordinal))
        {
            kinds[kind.Key] = Counts(kind);
        }

        all["valid?"] = kinds.Values.All(kind => ((EdnMap)kind!)["valid?"] is true);
        all["by-f"] = kinds;
        return all;

        EdnMap Counts(IEnumerable<HistoryOperation> operations)
        {
            var counts = operations.CountBy(_workload.OutcomeOf).ToDictionary();
            return new()
            {
                ["valid?"] = counts.ContainsKey(Outcome.Ok),
                ["count"] = counts.Values.Sum(),
                ["ok-count"] = counts.GetValueOrDefault(Outcome.Ok),
                ["fail-count"] = counts.GetValueOrDefault(Outcome.Failed),
                ["info-count"] = counts.GetValueOrDefault(Outcome.Unknown),
            };
        }
    }

    private EdnMap Exceptions()
    {
        var malformed = Enumerable.Range(0, Operations.Count).Where(i => Operations[i].Reply is MalformedAnswer).ToList();
        var exceptions = new EdnMap { ["valid?"] = true };
        if (malformed is [var first, ..])
        {
            exceptions["exceptions"] = new EdnMap[]
            {
                new() { ["count"] = malformed.Count, ["class"] = "malformed-rpc-response", ["example"] = _history.CompletionOf(first) },
            };
        }

        return exceptions;
    }
}
