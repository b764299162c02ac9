using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.CommitWait;

/// <summary>Spanner's commit wait, without the database around it.</summary>
public static class CommitWaitAlgorithm
{
    private const int MaxShown = 4;

    public static Algorithm Value { get; } = new(CommitWaitScenario.Name, CommitWaitScenario.Family.Summary)
    {
        Families = [CommitWaitScenario.Family],
        Lessons = Lesson.Embedded(typeof(CommitWaitAlgorithm), "truetime"),
        Mutants = CommitWaitMutants.All,
        OnCluster = [Form],
    };

    private static ClusterForm Form => new(
        CommitWaitScenario.Name, CommitWaitScenario.Family.Summary,
        request => CommitWaitScenario.Of(request.Nodes, new Committer(), request.Parameters.FindOr(CommitWaitScenario.Waits.Name, 1) == 1))
    {
        FirstCommand = "commit-wait commit",
        Test = new TestForm
        {
            ClockError = TimeSpan.FromMicroseconds(900),
            Promise = "It stays safe under any faults, as long as no clock is off by more than its bound of 1 ms.",
        },
        IsDurable = false,
        Parameters = [CommitWaitScenario.Waits],
        Operations = [CommitWaitScenario.CommitKind(waits: true)],
        Inspectors = Map.Of<string, Inspector>((Committer.RoleName, state => Inspect((CommitterState)state))),
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = $"{reply}", ["timestamp"] = ((Committed)reply).Timestamp }),
        Live = new LiveForm
        {
            Legend = "Timestamps in UTC. A dashed one is waiting until it has certainly passed. Set clocks wrong under Commands, clocks.",
            Rows = state => [RowOf((CommitterState)state)],
            Caption = state => state is CommitterState { Waiting.Count: > 0 and var waiting } ? $"{waiting} waiting" : null,
            Describe = value => value is Commit ? "commit" : $"{value}",
            Rate = 20,
            Explain = (_, world) => world.Observed(CommitWaitScenario.Order).Violation,
        },
    };

    private static Seq<Fact> Inspect(CommitterState state) =>
        [new("committed", state.Visible), new("waiting", state.Waiting.Count), new("last timestamp", state.Last is { } last ? ClockText.Moment(last) : null)];

    private static StateRow RowOf(CommitterState state) => new("timestamps", state is { Waiting.IsEmpty: true, Last: { } last }
        ? [new StateCell(ClockText.Moment(last))]
        : [.. state.Waiting.Take(MaxShown).Select(one => new StateCell(ClockText.Moment(one.Timestamp), IsPending: true))])
    {
        Note = $"{state.Visible} committed",
    };
}
