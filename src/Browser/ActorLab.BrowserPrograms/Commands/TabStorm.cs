using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary><c>client storm</c> in the tab.</summary>
/// <param name="reach">Brings the run to the moment at which a command is typed.</param>
internal sealed class TabStorm(Func<LiveCluster> reach)
{
    private const string OfProcesses = "crash,pause", OfCluster = "partition.isolate,partition.split,stop,slow";
    private const string OfJournals = "journal,crash.write", OfServices = "service";

    /// <summary>A cluster that has not formed by then meets the faults as it is.</summary>
    private static readonly TimeSpan FormsWithin = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    public Command Command => LateStorm.Syntax with { Handler = (c, _) => Play(c) };

    private static void Strike(LiveCluster cluster, TabNodes nodes, FaultAction action)
    {
        FaultAction[] actions = action switch
        {
            FaultAction.Restart { Node: var node } when cluster.InForce.WithoutCrashAtWrite(node) != cluster.InForce =>
                [new FaultAction.Disarm(node), action],
            _ when FaultsInForce.RuleOf(action) is var (id, rule) => [new FaultAction.SetLinks(cluster.InForce.WithRule(id, rule).Links)],
            _ => [action],
        };
        Array.ForEach(actions, step => nodes.Strike(step, CancellationToken.None));
        cluster.Struck ??= new DatedFault(cluster.Loop.Micros, action).Trouble;
    }

    private async Task Play(CommandContext c)
    {
        var cluster = reach();
        var run = (ProgramRun)cluster.Application;
        if (run.Clients?.Phase >= ClientsPhase.Finishing)
        {
            throw new CommandFailed("The clients have finished: go back in time, or start the run again.");
        }

        var nodes = run.Nodes;
        while (IsStarting())
        {
            await Task.Delay(Poll).ConfigureAwait(false);
        }

        if (!run.TakesStorms)
        {
            throw new CommandFailed("Random faults need a cluster, or a description without a scenario: try program shuffle.");
        }

        var storm = LateStorm.In(c);
        var application = run.ToApplication();
        var patience = application.HasCluster ? cluster.Judges.LongestWait : AppFaults.PatienceWithoutCluster;
        string?[] kinds =
        [
            OfProcesses, application.HasCluster ? OfCluster : null, cluster.Stores.HasDatabase ? OfJournals : null,
            application.Services.Count > 0 ? OfServices : null,
        ];
        cluster.Loop.Shuffle(storm.Seed);
        await storm.Play(string.Join(',', kinds.OfType<string>()), application, patience, action =>
        {
            if (run.Clients is null or { Phase: ClientsPhase.Sending })
            {
                Strike(cluster, nodes, action);
            }
        }).ConfigureAwait(false);

        if (run.Clients is not null)
        {
            VerdictTable.Show(c, await run.Clients.Finish().ConfigureAwait(false), ClusterMoment.NameOf);
            return;
        }

        cluster.EndAllFaults();
        await nodes.Strike(new FaultAction.RestartAll(), CancellationToken.None).ConfigureAwait(false);
        await Task.Delay(RecoveryTime.For(patience)).ConfigureAwait(false);
        c.Line("The faults are over, and the nodes have had time to recover: live verdict shows the checks.");

        bool IsStarting() => run.Clients is { } clients
            ? clients.Phase == ClientsPhase.Waiting
            : !nodes.Ids.All(nodes.Serves) && cluster.Loop.Now < FormsWithin;
    }
}
