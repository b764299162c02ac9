using System.Diagnostics.Metrics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Lab;
using Serilog.Core;

namespace ActorLab.Specs.Processes;

/// <summary>
/// Five nodes that run Raft, each a process, with their controller in this process: so that its requests can be counted, together with
/// those of <c>pbm</c>.
/// </summary>
public sealed class LeaderLab : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private readonly MeterListener _meter = new();
    private DataFolder _data = null!;
    private RunningLab _lab = null!;
    private ConsolePort _console = null!;
    private PbmClient _client = null!;
    private int _requests;

    public async Task InitializeAsync()
    {
        var options = new UpOptions { Shape = new LabShape(5, "sqlite"), Data = _folder.Path };
        _data = DataFolder.Open(_folder.Path, options.Shape, fresh: false);
        var tokenFile = Path.Combine(_folder.Path, "token");
        var token = LabToken.Create(tokenFile);
        _lab = RunningLab.Over(new LabParts(AlgorithmIndex.Catalogue, options, _data, (tokenFile, token), Logger.None));
        await _lab.Parts.StartCluster(_ => { }, new(), CancellationToken.None);
        _console = ConsolePort.Take(0);
        await _console.Open(_lab, token, () => { });
        _client = new PbmClient(new PbmAddress("127.0.0.1", _console.Port), () => token);
        _meter.InstrumentPublished = (instrument, listener) =>
        {
            if (instrument is { Name: "http.client.request.duration" or "http.server.active_requests" })
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };

        // The controller's requests count when they end, and those of pbm when they reach the console.
        _meter.SetMeasurementEventCallback<double>((_, _, _, _) => Interlocked.Increment(ref _requests));
        _meter.SetMeasurementEventCallback<long>((_, change, _, _) => Interlocked.Add(ref _requests, change > 0 ? 1 : 0));
        _meter.Start();
    }

    /// <summary>Runs a command line as <c>pbm</c> does that is started for it.</summary>
    /// <returns>What it said, and the requests that it and the controller made meanwhile.</returns>
    public async Task<(string Said, int Requests)> Pbm(string line)
    {
        var (text, before) = (new StringWriter(), Volatile.Read(ref _requests));
        var session = new PbmSession(_client, new PbmIo(TextReader.Null, text, text));
        var exit = await PbmScript.RunLine(session, new PbmOptions(), line, CancellationToken.None);
        Assert.True(exit == ExitCode.Success, $"{line}: {text}");
        return (text.ToString(), Volatile.Read(ref _requests) - before);
    }

    /// <summary>Waits until a node leads, and not this one.</summary>
    public async Task<string> LeaderOtherThan(string? node)
    {
        using var limit = new CancellationTokenSource(LabProcess.StartLimit);
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (true)
        {
            if (await _lab.Parts.Survey.Leader("raft", limit.Token) is { } leader && leader.Node != node)
            {
                return leader.Node;
            }

            await tick.WaitForNextTickAsync(limit.Token);
        }
    }

    public async Task DisposeAsync()
    {
        _meter.Dispose();
        _client.Dispose();
        await _console.DisposeAsync();
        await _lab.DisposeAsync();
        _data.Dispose();
        _folder.Dispose();
    }
}
