using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Has each build read all that was stored before it was rolled out.</summary>
internal sealed class UpgradeJudge(AgentReports reports)
{
    public const string Name = "Upgrade";

    private int _read;
    private int _rollouts;
    private RunFinding? _trouble;

    public RunFinding Finding => _trouble ?? (_rollouts == 0
        ? new(Name, Basis.Actors, VerdictKind.NotJudged, "No rollout was completed.")
        : new(Name, Basis.Actors, VerdictKind.Holds, $"{Counted.Of(_rollouts, "rollout")} read {_read:N0} stored events and snapshots."));

    public async Task ReadAll(IRunNodes nodes, DeployStep step, CancellationToken stopped)
    {
        const int attempts = 30;
        var build = step == DeployStep.Upgrade ? "new" : "old";
        foreach (var (stored, place) in reports.Stored.TakeWhile(_ => _trouble is null))
        {
            var request = new NodeRequest("stored", stored, StoredData.Limit);
            var answer = await nodes.TryAsk(new NodeId(place), request, stopped).ConfigureAwait(false);
            for (var attempt = 1; answer.Status != NodeAnswer.Done && attempt < attempts; attempt++)
            {
                await Task.Delay(TimeSpan.FromSeconds(3), stopped).ConfigureAwait(false); // a fault may be in force
                answer = await nodes.TryAsk(new NodeId(place), request, stopped).ConfigureAwait(false);
            }

            var reading = answer.Status == NodeAnswer.Done ? AgentJson.Read<StoredReading>($"{answer.Body}") : null;
            _read += reading?.Count ?? 0;
            _trouble = reading switch
            {
                null => new(Name, Basis.Actors, VerdictKind.Undecided, $"{stored.PersistenceId} could not be read. {answer.Sentence}"),
                { Unreadable: { } what } =>
                    new(Name, Basis.Actors, VerdictKind.Violated, $"The {build} build cannot read {what}.") { At = TraceRing.Now },
                _ => null,
            };
        }

        _rollouts++;
    }
}
