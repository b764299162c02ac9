using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary>What the live page shows of an application beside its Akka cluster: its users, its verdicts, and the lab's warnings.</summary>
internal sealed class AppFrame(Supervisor supervisor, Func<string, NodeWatch> watchOf, AgentReports reports, LiveApp users, LiveLab live)
    : FrameSource
{
    private readonly int _firstNodes = supervisor.Names.Count;

    /// <summary>The nodes from <c>node add</c>. A frame comes with those that the lab began with.</summary>
    private readonly List<NodeWatch> _added = [];

    public override Func<Task<bool>> OwnLoad => users.Operate;

    public override IEnumerable<Task> Ask(CancellationToken stopped)
    {
        _added.AddRange(supervisor.Names.Skip(_firstNodes + _added.Count).Select(watchOf));
        return [.. _added.Select(node => node.Ask(stopped))];
    }

    public override Frame Complete(Frame frame, IReadOnlyList<NodeWatch> nodes, OutputWriter news)
    {
        foreach (var node in _added)
        {
            node.Collect();
        }

        foreach (var warning in reports.Warnings)
        {
            news.Line(warning, Tone.Warn);
        }

        string[] starved = [.. supervisor.Nodes.Where(node => node.IsStarved).Select(node => node.Name)];
        return frame with
        {
            Nodes = [.. frame.Nodes.UnionBy(_added.Select(node => node.Frame), node => node.Name)],
            Scenarios = [Scenario()],
            Akka = frame.Akka is AkkaFrame akka ? akka with { Starved = starved } : null,
            IsApplication = true,
        };
    }

    public override Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped) =>
        throw new CommandFailed("The lab cannot read the state of an application's actors.");

    public override Task<Picture> Draw(ScenarioPlan plan, string? property, CancellationToken stopped) =>
        throw new CommandFailed("An application has no diagram.");

    private ScenarioFrame Scenario() => new(
        users.Plan.Name, users.Plan.Parameters, "The members as each node sees them, and what lives on it.", Legend: "", HasLeaders: false,
        Parts: [], [.. users.Verdicts().Select(verdict => verdict.ToFrame())])
    {
        SuggestedRate = users.CanLoad ? LiveApp.UsualRate : null,
        Load = live.Loads.Of(users.Plan.Name) is { } load ? load with { Remark = users.Read(requests => requests.Summary) } : null,
        Operations = users.Read(requests => requests.Last),
        Periods = users.Read(requests => requests.Periods),
    };
}
