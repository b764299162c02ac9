using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Tests an algorithm on a temporary lab. The lab serves the next run too, unless a node has not recovered.</summary>
public sealed class TemporaryLabTester(
    ScenarioCatalogue catalogue, Func<TestRequest, TestSubject> subjectOf, Func<LabParts, ILiveScenarios> scenariosOf) : ITester
{
    private (TemporaryLab Lab, ILiveScenarios Scenarios)? _running;

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var subject = subjectOf(request);
        if (_running is null)
        {
            var started = await Start(subject, request, folder, progress, stopped).ConfigureAwait(false);
            started.Parts.Supervisor.RestartFailed = true;
            _running = (started, scenariosOf(started.Parts));
        }

        var (lab, scenarios) = _running.Value;
        await StopOthers(lab.Parts.Board, subject.Form.Name, stopped).ConfigureAwait(false);
        var test = new RoleTest(lab.Parts, scenarios, subject, request);
        var record = await test.Test(subject.Form.Name, folder, progress, stopped).ConfigureAwait(false);
        var statuses = await lab.Parts.Survey.Statuses(CancellationToken.None).ConfigureAwait(false);
        if (record.Recovery.Values.Contains(null) || statuses.Any(status => status.Answer?.ClusterStatus != "Up"))
        {
            await DisposeAsync().ConfigureAwait(false);
        }

        return record;
    }

    public async ValueTask DisposeAsync()
    {
        if (_running is var (lab, scenarios))
        {
            await scenarios.DisposeAsync().ConfigureAwait(false);
            await lab.DisposeAsync().ConfigureAwait(false);
            _running = null;
        }
    }

    /// <summary>A fault that struck only the messages of an earlier subject would count as having had an effect.</summary>
    private static async Task StopOthers(ScenarioBoard board, string name, CancellationToken stopped)
    {
        foreach (var other in board.Current.Scenarios.Where(plan => plan.Name != name))
        {
            board.Stop(other.Name);
            await board.Fan(stopped).ConfigureAwait(false);
        }
    }

    private async Task<TemporaryLab> Start(
        TestSubject subject, TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var options = new UpOptions
        {
            Shape = new LabShape(subject.Nodes, "sqlite"),
            Run = [],
            HasBriefNodes = request.Rate is null,
            Settings = subject.Form.IsSharded ? new Dictionary<string, string> { [ShardingSetup.Setting] = "on" } : [],
        };
        var isSensible = false;
        try
        {
            return await TemporaryLab.StartOrSalvage(
                catalogue, options, Prepare, parts => new KeptLogs(parts.Supervisor, parts.Folder, parts.Logs).Keep(folder), stopped)
                .ConfigureAwait(false);
        }
        catch (BadInput e) when (isSensible)
        {
            // A node that refuses to start, such as on a full disk, is not the user's mistake.
            throw new CommandFailed(e.Message);
        }

        // What makes no sense is refused before any process starts.
        void Prepare(ScenarioBoard board)
        {
            var plan = new ScenarioPlan(subject.Form.Name, subject.Parameters);
            TestSetup.Of(subject, request, board, plan, NodeId.Range(subject.Nodes).ToSet(), options.Shape);
            isSensible = true;
            progress($"starting {Counted.Of(subject.Nodes, "node")}");
        }
    }
}
