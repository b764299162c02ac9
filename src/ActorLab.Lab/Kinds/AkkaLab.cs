using System.Diagnostics;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary>What roles and applications share: their nodes form an Akka cluster, and answer on a control port.</summary>
internal abstract class AkkaLab(LabParts parts, Func<LiveLab, FrameSource> frames) : RunningLab(parts, frames)
{
    protected const string ProbeFootnote = "Probes take up to two seconds to see a change.";

    protected NodeStarter Starter => new(Parts.Supervisor, Parts.Nodes, Parts.Folder, Parts.Options.Shape, Parts.Disks, WhyNotStarted);

    protected MachineCommands Machines => new(Parts.Machines, Parts.Folder);

    private AkkaSurvey Akka => new(Parts.Survey, Parts.Nodes);

    public override double? UptimeSeconds(NodeInfo node, NodeStatus? status) => status?.UptimeSeconds;

    public override string? TroubleOf(NodeInfo node, NodeStatus? status) =>
        status?.Roles.Select(role => role.Trouble).FirstOrDefault(why => why is not null);

    /// <summary>The sentence for a node that exited while it started.</summary>
    protected abstract string WhyNotStarted(NodeInfo node);

    protected override Task<string> Start(Action<string> progress, string node, Func<string, Task> start) =>
        Starter.Start(progress, node, start);

    protected Palette ClusterPalette()
    {
        var leaders = new LeaderWatch(Parts.Supervisor, Parts.Survey, Parts.Board, Parts.Faults);
        var departure = new MemberDeparture(Parts.Supervisor, Parts.Survey, Parts.Nodes);
        var members = new MemberCommands(Parts.Survey, Parts.Nodes, Parts.Setup, Akka, departure);
        return new ClusterPalette(Parts.Survey, Live.Inspector, leaders, members).Palette;
    }

    /// <param name="ofActors">Further commands for the palette <c>actor</c>.</param>
    protected IEnumerable<Palette> ActorSystemPalettes(params Console.Command[] ofActors)
    {
        var inspector = new InspectorPalettes(Live.Inspector);
        return
        [
            InspectorPalettes.With(inspector.Actor, ofActors), inspector.Sharding,
            InspectorPalettes.With(inspector.Remote, [new RemoteTail(Akka).Command]),
        ];
    }

    /// <returns>How long it took.</returns>
    protected async Task<TimeSpan> StartCluster(LaunchRequest launch, Func<Task>? meanwhile, CancellationToken stopped)
    {
        var watch = Stopwatch.StartNew();
        var start = new StartOptions { MajorityIsEnough = launch.MajorityIsEnough, Meanwhile = meanwhile };
        await launch.View.Launching(show => Parts.StartCluster(show, start, stopped)).ConfigureAwait(false);
        return watch.Elapsed;
    }
}
