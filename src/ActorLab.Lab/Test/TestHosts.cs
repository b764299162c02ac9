using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A temporary lab. It serves the next run too, with empty disks, unless the last one left it in doubt.</summary>
internal sealed class TemporaryLabTester : ITester
{
    private TemporaryLab? _lab;

    private RunningLab Lab { get; set; } = null!;

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        var subject = TestSubjects.Of(request);
        if (_lab is null)
        {
            _lab = await Start(subject, request, folder, progress, stopped).ConfigureAwait(false);
            Lab = RunningLab.Over(_lab.Parts);
            Lab.Parts.Supervisor.RestartFailed = true;
        }

        var record = await new LabTester(Lab, subject, request).Test(subject.Form.Name, folder, progress, stopped).ConfigureAwait(false);
        var statuses = await Lab.Parts.Survey.Statuses(CancellationToken.None).ConfigureAwait(false);
        if (record.Recovery.Values.Contains(null) || statuses.Any(status => status.Answer?.ClusterStatus != "Up"))
        {
            await DisposeAsync().ConfigureAwait(false);
        }

        return record;
    }

    public async ValueTask DisposeAsync()
    {
        if (_lab is not null)
        {
            await Lab.Live.DisposeAsync().ConfigureAwait(false);
            await _lab.DisposeAsync().ConfigureAwait(false);
            _lab = null;
        }
    }

    private static async Task<TemporaryLab> Start(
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
                AlgorithmIndex.Catalogue, options, Prepare, parts => KeptLogs.Keep(parts, folder), stopped).ConfigureAwait(false);
        }
        catch (BadInput e) when (isSensible)
        {
            // A node that refuses to start, such as on a full disk, is not the user's mistake.
            throw new CommandFailed(e.Message);
        }

        // What makes no sense is refused before any process starts.
        void Prepare(ScenarioBoard board)
        {
            TestSetup.Of(subject, request, board, new ScenarioPlan(subject.Form.Name, subject.Parameters), NodeId.Range(subject.Nodes).ToSet(), options.Shape);
            isSensible = true;
            progress($"starting {Counted.Of(subject.Nodes, "node")}");
        }
    }
}
