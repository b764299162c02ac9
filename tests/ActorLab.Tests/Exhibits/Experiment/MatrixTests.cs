using System.Text.Json.Nodes;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using ActorLab.Exhibits.Experiment;

namespace ActorLab.Tests.Transactions;

/// <summary>The cases of <c>lab experiment isolation</c>, played against the pure roles.</summary>
public sealed class MatrixTests
{
    [Fact]
    public async Task Each_level_allows_exactly_the_anomalies_of_the_textbook()
    {
        var plays = await Play();
        Assert.Equal(
            ["XXXXXXXXXXX", "-XXXXXXXXXX", "-----XXXXXX", "--------XXX", "-----------", "-----------"],
            plays.GroupBy(play => play.Level, (_, row) => string.Concat(row.Select(play => play.Case.Occurred(play) ? 'X' : '-'))));

        // The judge knows nothing about the cases, and must agree with them.
        Assert.All(plays.Where(play => play.Case.Occurred(play)), play => Assert.False(AnomalyView.Judge(play).Holds[IsolationLevel.Serializable]));
        Assert.All(plays.Where(play => play.Level == "serializable"), play => Assert.True(AnomalyView.Judge(play).Holds[IsolationLevel.Serializable]));
    }

    [PublishedFact]
    public async Task The_levels_of_PostgreSQL_prevent_what_Hermitage_lists()
    {
        var plays = await Play();
        var hermitage = JsonNode.Parse(Published.Read("isolation/hermitage.json"))!;
        Assert.All(
            hermitage["cases"]!.AsArray().Join(plays.Where(play => PostgresSessions.Levels.Contains(play.Level)), known => $"{known!["id"]}", play => play.Case.Code, ValueTuple.Create),
            pair => Assert.NotEqual(pair.Item1!["prevented_by"]!.AsArray().GetValues<string>().Contains(pair.Item2.Level), pair.Item2.Case.Occurred(pair.Item2)));
    }

    private static Task<List<PlayedCase>> Play() =>
        IsolationExperiment.Play(new Sessions(), AnomalyCase.All, LabSessions.Levels, new ExperimentOutput(_ => { }), CancellationToken.None);

    private sealed class Sessions : ISessionDatabase
    {
        private ScriptedStore _store = new();

        public string Description => "pure roles";

        public Task Reset(CancellationToken stopped) => (_store = new()).Run("write alice 10; write zoe 20").Source.Task;

        public Task Begin(int session, string level, CancellationToken stopped) => _store.Begin("t", TxLevels.Parse(level), session).Source.Task;

        public async Task<StepEvent> Execute(CaseStep step, CancellationToken stopped)
        {
            var answer = _store.Do("t", $"{step}", step.Session);
            _store.Pass(0.01);
            await answer.Source.Task;
            return answer.Reply is { } reply ? new StepEvent(step, reply.Rows.ToMap(row => row.Key, row => row.Value!)) : new StepEvent(step, Refusal: answer.Text);
        }

        public Task<int?> BlockerOf(int session, CancellationToken stopped) =>
            Task.FromResult(_store.NodeOf(session).Named("t")?.Call?.BlockedBy?.Coordinator.Name[1] - '0');

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
