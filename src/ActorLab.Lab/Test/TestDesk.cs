using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>A run that <c>lab test --against</c> asks a running lab for.</summary>
internal sealed record TestOrder(string Version, TestRequest Request, string Folder);

/// <summary>
/// A running lab's side of <c>lab test --against</c>. The run takes place in the lab's process, which reaches the nodes of all machines.
/// It tests a copy of the scenario, with disks of its own, so the user's data is never written to.
/// </summary>
internal sealed class TestDesk(LabParts lab, ILiveScenarios scenarios, string? whyNotTestable)
{
    private CancellationTokenSource? _running;
    private string _progress = "";

    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapCall("/lab/test", (TestOrder order, HttpContext context) => Test(order, context.RequestAborted));
        routes.MapCall("/lab/test/progress", async (bool stop, HttpContext _) =>
        {
            await (stop && _running is { } running ? running.CancelAsync() : Task.CompletedTask).ConfigureAwait(false);
            return _progress;
        });
    }

    private async Task<TestRecord> Test(TestOrder order, CancellationToken left)
    {
        if (order.Version != LabVersion.WithBuild(AlgorithmIndex.Known))
        {
            throw new BadInput($"The lab runs ActorLab {LabVersion.WithBuild(AlgorithmIndex.Known)} and this program is {SafeText.Shorten(order.Version, 100)}: restart the lab with this build.");
        }

        if (whyNotTestable is { } why)
        {
            throw new BadInput(why);
        }

        var stop = new CancellationTokenSource();
        if (Interlocked.CompareExchange(ref _running, stop, null) is not null)
        {
            throw new BadInput("Another test is running on that lab: wait for it to end.");
        }

        try
        {
            await using var gone = left.Register(stop.Cancel);
            RequireHealthy();
            return await Test(order.Request, order.Folder, stop.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailed("The test was stopped before it began.");
        }
        finally
        {
            (_progress, _running) = ("", null);
        }
    }

    private async Task<TestRecord> Test(TestRequest request, string folder, CancellationToken stopped)
    {
        var subject = TestSubjects.Of(request);
        if (subject.Form.Name.StartsWith(AlgorithmIndex.AsChecked, StringComparison.Ordinal) && subject.Nodes > lab.Survey.Ids.Count)
        {
            throw new BadInput($"{request.Name} needs {subject.Nodes} nodes, and that lab has {lab.Survey.Ids.Count}: leave --against out.");
        }

        var hasRoles = subject.Form.Started is null; // others keep their data under names of the run
        var name = hasRoles ? AlgorithmIndex.AsTested + subject.Form.Name : subject.Form.Name;
        var ranBefore = !hasRoles && lab.Board.Runs(name);
        try
        {
            return await new RoleTest(lab, scenarios, subject, request).Test(name, folder, text => _progress = text, stopped).ConfigureAwait(false);
        }
        finally
        {
            if (!ranBefore && lab.Board.Runs(name))
            {
                lab.Board.Stop(name);
                await lab.Board.Fan(CancellationToken.None).ConfigureAwait(false);
            }

            await new FaultStriker(lab.Supervisor, lab.Faults).Strike(new FaultAction.RestartAll(), CancellationToken.None).ConfigureAwait(false);
        }
    }

    /// <summary>A test judges recovery from its own faults, and takes back only those.</summary>
    private void RequireHealthy()
    {
        if (lab.Supervisor.Names.Except(lab.Survey.Running).FirstOrDefault() is { } node)
        {
            throw new BadInput($"{node} of that lab is not running, and a test needs all nodes: pbm node list shows them.");
        }

        if (lab.Player.IsPlaying || lab.Faults.Flapping is not null || lab.Faults.Current is not { Cuts.IsEmpty: true, Links.IsEmpty: true, Messages.IsEmpty: true })
        {
            throw new BadInput("Faults are in force in that lab: end them first, with pbm fault stop, partition heal and link clear.");
        }
    }
}

/// <summary>The command's side of <c>lab test --against</c>.</summary>
internal sealed class RunningLabTester(LabAddress lab) : ITester
{
    private static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(30);

    private readonly HttpClient _http = lab.Client(Timeout.InfiniteTimeSpan);

    public async Task<TestRecord> Test(TestRequest request, string folder, Action<string> progress, CancellationToken stopped)
    {
        try
        {
            var test = _http.Call<TestRecord>("lab/test", new TestOrder(LabVersion.WithBuild(AlgorithmIndex.Known), request, folder), Timeout.InfiniteTimeSpan, CancellationToken.None);
            while (await Task.WhenAny(test, Task.Delay(AskEvery, CancellationToken.None)).ConfigureAwait(false) != test)
            {
                progress(await _http.Call<string>("lab/test/progress", stopped.IsCancellationRequested, AnswerLimit, CancellationToken.None).ConfigureAwait(false));
            }

            return await test.ConfigureAwait(false);
        }
        catch (MachineSilent e)
        {
            throw new CommandFailed($"The lab on port {lab.Port} does not answer ({e.Message}).");
        }
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return ValueTask.CompletedTask;
    }
}
