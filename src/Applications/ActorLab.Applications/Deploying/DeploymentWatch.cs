using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Measures what planned deployments cost the clients. Safe for any thread.</summary>
public sealed class DeploymentWatch(Application application)
{
    public const string Name = "Smooth Deployment";

    private const int MaxKeys = 16;

    private static readonly TimeSpan Between = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();

    /// <summary>Null until a request was sent during a deployment.</summary>
    public DeploymentFigures? Figures { get; private set; }

    /// <summary>Whether an operator would do this on purpose, and give it the time that it needs.</summary>
    public static bool IsPlanned(FaultAction action) =>
        action is FaultAction.Deploy { Step: not (DeployStep.Lose or DeployStep.Form), Grace: null };

    public void Count(bool isLost) =>
        Change(figures => figures with { Requests = figures.Requests + 1, Lost = figures.Lost + (isLost ? 1 : 0) });

    /// <summary>Reads some keys once a second while a deployment goes on. These reads stay out of the history.</summary>
    public Task Watch(IRunNodes nodes, Task deployment, TimeSpan limit, CancellationToken stopped)
    {
        var workload = new AppWorkload(application);
        var clients = new RunClients(nodes.Ask, workload, 0) { KeepsHistory = false };
        var keys = workload.Reads(isFinal: false).GroupBy(call => call.Command).ToList();
        var every = Math.Max(1, (keys.Count + MaxKeys - 1) / MaxKeys);
        return Task.WhenAll(keys.Where((_, place) => place % every == 0).Select((key, place) => KeepReading([.. key], place)));

        async Task KeepReading(List<Call> throughEachNode, int turn)
        {
            long? awaySince = null;
            while (!deployment.IsCompleted || clients.Now - awaySince < limit.TotalMicroseconds)
            {
                var read = await clients.Send(throughEachNode[turn++ % throughEachNode.Count], stopped).ConfigureAwait(false);
                var away = Math.Round((clients.Now - (awaySince ?? read.InvokedAt)) / 1e6, 3);
                Change(was => away >= was.AwaySeconds ? was with { SlowestKey = AppJudges.KeyOf(read), AwaySeconds = away } : was);
                awaySince = read.Outcome == Outcome.Ok ? null : awaySince ?? read.InvokedAt;
                await Task.Delay(awaySince is null ? Between : Between / 10, stopped).ConfigureAwait(false);
            }
        }
    }

    /// <returns>Nothing if the description sets no limit.</returns>
    public Seq<RunFinding> Judge()
    {
        var (maxLost, maxAway) = (application.Demands.MaxLost, application.Demands.MaxAway);
        if (maxLost is null && maxAway is null)
        {
            return [];
        }

        if (maxAway is not null && !new AppWorkload(application).Reads(isFinal: false).Any() && !(Figures?.Lost > maxLost))
        {
            const string why = "No key can be read: maxAway needs a Set, Counter, Register or Bank.";
            return [new(Name, Basis.Nodes, VerdictKind.Undecided, why)];
        }

        var limit = Figures?.Lost > maxLost ? $" The description allows {maxLost} to be lost."
            : Figures?.AwaySeconds > maxAway?.TotalSeconds ? $" The description allows {maxAway!.Value.TotalSeconds} s."
            : null;
        return Figures is null
            ? [new(Name, Basis.Nodes, VerdictKind.NotJudged, "No planned deployment ran without another fault.")]
            : [new(Name, Basis.Nodes, limit is null ? VerdictKind.Holds : VerdictKind.Violated, $"{Figures}.{limit}")];
    }

    private void Change(Func<DeploymentFigures, DeploymentFigures> change)
    {
        lock (_gate)
        {
            Figures = change(Figures ?? new(0, 0, null, 0));
        }
    }
}
