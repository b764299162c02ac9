using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>The lab's own store on three temporary nodes, over HTTP. Session 1 runs on n1, and so on.</summary>
internal sealed class LabSessions(TemporaryLab bench) : ISessionDatabase
{
    public static readonly string[] Levels = ["none", "read-uncommitted", "read-committed", "snapshot-isolation", "serializable", "strict-serializable"];

    private const string Scenario = "tx";
    private const int Nodes = 3;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);

    private readonly Dictionary<string, int> _sessions = [];

    public string Description { get; private set; } = "";

    public static async Task<ISessionDatabase> Start(StartLab start, CancellationToken stopped)
    {
        var options = new UpOptions
        {
            Shape = new LabShape(Nodes, "sqlite"),
            Run = [Scenario],

            // Nothing is cut here, so a silent node is only a busy one.
            Settings = new Dictionary<string, string> { ["akka.cluster.split-brain-resolver.stable-after"] = "60s" },
        };
        var lab = new LabSessions(await start(options, _ => { }, stopped).ConfigureAwait(false));
        try
        {
            await lab.AwaitOneRangePerNode(stopped).ConfigureAwait(false);
            return lab;
        }
        catch
        {
            await lab.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public Task Reset(CancellationToken stopped)
    {
        _sessions.Clear();
        return Run(string.Join(';', AnomalyCase.Initial.Select(row => row.Value is null ? $"delete {row.Key}" : $"write {row.Key} {row.Value}")), stopped);
    }

    public async Task Begin(int session, string level, CancellationToken stopped)
    {
        var answer = await Call(session, "begin", [("session", $"t{session}"), ("level", level)], stopped).ConfigureAwait(false);
        _sessions[(string)answer["transaction"]!] = session;
    }

    public async Task<StepEvent> Execute(CaseStep step, CancellationToken stopped)
    {
        var answer = await Call(step.Session, step.Verb, [("session", $"t{step.Session}"), ("key", step.Key), ("value", step.Value)], stopped).ConfigureAwait(false);
        return NodeClient.SentenceOf(answer) is { } refusal
            ? new StepEvent(step, Refusal: WithSessionNames(refusal))
            : new StepEvent(step, answer["rows"]!.AsArray().Where(row => row!["value"] is not null).ToMap(row => (string)row!["key"]!, row => (string)row!["value"]!));
    }

    public async Task<int?> BlockerOf(int session, CancellationToken stopped) =>
        await Rows(session, "coordinator", "sessions", stopped).ConfigureAwait(false) is [var open] && _sessions.TryGetValue((string?)open!["awaits"] ?? "", out var other)
            ? other
            : null;

    public ValueTask DisposeAsync() => bench.DisposeAsync();

    /// <summary>A node knows only its own sessions by name, and calls the others by the ids of their transactions.</summary>
    private string WithSessionNames(string refusal) =>
        _sessions.Aggregate(refusal, (text, known) => text.Replace($"{known.Key} ", $"session t{known.Value} "));

    /// <summary>The first node to join may get every range until Akka rebalances. Write skew is only a test if its keys are apart.</summary>
    private async Task AwaitOneRangePerNode(CancellationToken stopped)
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < Limit; await Task.Delay(200, stopped).ConfigureAwait(false))
        {
            await Run("scan", stopped).ConfigureAwait(false);
            var ranges = await Task.WhenAll(Enumerable.Range(1, Nodes).Select(node => Rows(node, "range-region", "ranges", stopped))).ConfigureAwait(false);
            if (ranges.All(here => here.Count == 1))
            {
                var homes = ranges.Select((here, i) => $"{here[0]!["range"]} on n{i + 1}").Order(StringComparer.Ordinal);
                Description = $"The lab's store, with keys {string.Join(", ", homes)}";
                return;
            }
        }

        throw new CommandFailed($"The ranges did not spread over the nodes within {Durations.Format(Limit)}: try again when this machine is less busy.");
    }

    private async Task<JsonArray> Rows(int node, string role, string fact, CancellationToken stopped)
    {
        try
        {
            var state = await bench.Parts.Nodes.State($"n{node}", Scenario, role, stopped).ConfigureAwait(false);
            return JsonNode.Parse($"{state.Facts.GetValueOrDefault(fact) ?? "[]"}")!.AsArray();
        }
        catch (NodeSilent)
        {
            return []; // Busy. Callers ask again.
        }
    }

    private Task<JsonNode> Run(string statements, CancellationToken stopped) =>
        Call(1, "run", [("statements", statements), ("level", IsolationLevel.ReadCommitted.Name)], stopped);

    private async Task<JsonNode> Call(int node, string operation, (string Name, string? Value)[] arguments, CancellationToken stopped)
    {
        var watch = Stopwatch.StartNew();
        var given = arguments.Where(one => one.Value is not null).ToDictionary(one => one.Name, one => one.Value!);
        var asked = bench.Parts.Nodes.Operate($"n{node}", OperationClient.RequestFor(Scenario, operation, given, Limit), stopped);
        var answer = await NodeSurvey.Awaited(asked, writes: true).ConfigureAwait(false);

        // Conflicts and timeouts both abort, but a timeout takes its time.
        var isConflict = answer.Status == NodeAnswer.SurelyNotDone && operation is "write" or "commit" && watch.Elapsed < Limit / 2;
        return answer.Body is { } body && (answer.Outcome == Outcome.Ok || isConflict)
            ? body
            : throw new CommandFailed($"n{node} could not {operation}: {answer.Sentence}");
    }
}
