using ActorLab.Algorithms.Quorum;
using ActorLab.Core;

namespace ActorLab.Algorithms.Sessions;

/// <summary>Session guarantees (Terry and others, 1994) on the quorum store.</summary>
public static class SessionsAlgorithm
{
    public static Algorithm Value { get; } = new(SessionScenario.Name, SessionScenario.Family.Summary)
    {
        Families = [SessionScenario.Family],
        Lessons = Lesson.Embedded(typeof(SessionsAlgorithm), "sessions"),
        Mutants = SessionMutants.All,
        OnCluster = [Form(QuorumOnCluster.Form)],
    };

    private static ClusterForm Form(ClusterForm store) => new(SessionScenario.Name, SessionScenario.Family.Summary, Build)
    {
        FirstCommand = "sessions put colour blue --node n1",
        Parameters = SessionScenario.Settings,
        Operations = store.Operations,
        Inspectors = store.Inspectors.Set(Coordinator.RoleName, state => [new("keys seen", ((SessionState)state).Disk.Floors.Count)]),
        Reads = store.Reads,
        Answer = store.Answer,
        Status = store.Status,
        Test = new TestForm { KeptAs = QuorumProperties.Linearizable },
        Live = new LiveForm
        {
            Legend = store.Live.Legend,
            Rows = store.Live.Rows,
            Caption = store.Live.Caption,
            Load = (number, _) => number % 4 == 0 ? $"put load{number / 4 % 3} {number}" : $"get load{number / 4 % 3}",
        },
    };

    private static Scenario Build(ScenarioRequest request) => SessionScenario.Of(
        request.Nodes.ToSet(),
        new ScenarioArguments(SessionScenario.Name, SessionScenario.Settings, request.Parameters),
        SessionScenario.Correct);
}
