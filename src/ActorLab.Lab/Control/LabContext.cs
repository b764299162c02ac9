using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;
using Serilog;

namespace ActorLab.Lab;

/// <summary>
/// A running lab, as palettes and the launcher see it: its parts, its live page and its front door. Its end is the end of its nodes.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LabContext : IAsyncDisposable
{
    private LabContext(LabParts parts)
    {
        (Parts, Live, Front) = (parts, new LiveLab(parts), new FrontDoor(this));
    }

    public required DataFolder Folder { get; init; }

    /// <summary>What nodes read at their start.</summary>
    public required NodePreparation Setup { get; init; }

    public required UpOptions Options { get; init; }

    /// <summary>What the nodes run.</summary>
    public required ScenarioBoard Board { get; init; }

    public required Supervisor Supervisor { get; init; }

    public required NodeClient Nodes { get; init; }

    public required FaultPlans Faults { get; init; }

    /// <summary>Does what fault plans say.</summary>
    public required FaultStriker Striker { get; init; }

    public required FaultPlayer Player { get; init; }

    public required ILogger Log { get; init; }

    /// <summary>What the live page needs.</summary>
    internal LiveLab Live { get; }

    internal FrontDoor Front { get; }

    internal LabParts Parts { get; }

    /// <summary>Null unless the nodes run a user's application.</summary>
    internal AppNodes? App => Options.Programs as AppNodes;

    /// <summary>Null unless the nodes run a user's program, from <c>--bin</c>.</summary>
    internal LivePrograms? Bin => Options.Piped as LivePrograms;

    /// <inheritdoc cref="LabParts.HasRoles" />
    internal bool HasRoles => Parts.HasRoles;

    internal CentralLog Logs => Parts.Logs;

    /// <inheritdoc cref="LabParts.Limits" />
    internal NodeLimits Limits => Parts.Limits;

    /// <inheritdoc cref="LabParts.HasResolver" />
    internal bool HasResolver => Parts.HasResolver;

    internal LabMachines Machines => Parts.Machines;

    /// <inheritdoc cref="NodeSurvey.KnownLeaders" />
    internal KnownLeaders KnownLeaders => Parts.Survey.KnownLeaders;

    /// <inheritdoc cref="NodeSurvey.Mark" />
    internal LabMark Mark => Parts.Survey.Mark;

    /// <summary>Knows its nodes, and all that it can run.</summary>
    internal FaultPlanCheck PlanCheck => new(Ids, "the lab", Board.Build, () =>
    [
        .. Board.Current.Scenarios.Select(plan => plan.Name).Union(AlgorithmIndex.FormNames).Select(Board.BuildOrNull).OfType<Scenario>(),
    ])
    {
        Host = App is not null ? FaultHosts.ApplicationProcesses : Bin is not null ? FaultHosts.ProgramProcesses : FaultHosts.RoleProcesses,
    };

    /// <inheritdoc cref="NodeSurvey.Ids" />
    public Set<NodeId> Ids => Parts.Survey.Ids;

    /// <inheritdoc cref="NodeSurvey.Running" />
    public IReadOnlyList<string> Running => Parts.Survey.Running;

    /// <summary>Puts the parts together; nothing runs yet.</summary>
    /// <param name="options">What was asked for.</param>
    /// <param name="folder">The lab's, locked.</param>
    /// <param name="token">The lab's token, and the file that nodes read it from.</param>
    /// <param name="log">The lab's.</param>
    /// <exception cref="BadInput">A scenario cannot be built for these nodes, or its disks are of another shape.</exception>
    public static LabContext Assemble(UpOptions options, DataFolder folder, (string File, string Text) token, ILogger log) =>
        Over(new LabParts(AlgorithmIndex.Catalogue, options, folder, token, log));

    /// <summary>Adds what the console and the live page need to the parts of a lab.</summary>
    internal static LabContext Over(LabParts parts)
    {
        (parts.Options.Piped as LivePrograms)?.Join(parts);
        return new LabContext(parts)
        {
            Folder = parts.Folder,
            Setup = parts.Setup,
            Options = parts.Options,
            Board = parts.Board,
            Supervisor = parts.Supervisor,
            Nodes = parts.Nodes,
            Faults = parts.Faults,
            Striker = parts.Striker,
            Player = parts.Player,
            Log = parts.Log,
        };
    }

    public async ValueTask DisposeAsync()
    {
        await Live.DisposeAsync().ConfigureAwait(false);
        await Parts.DisposeAsync().ConfigureAwait(false);
        RecordingStories.Keep(AlgorithmIndex.Recorded, Folder.Root, Log);
    }

    /// <inheritdoc cref="NodeSurvey.AskAll" />
    public Task<IReadOnlyList<(NodeInfo Node, T? Answer)>> AskAll<T>(
        Func<string, CancellationToken, Task<T>> ask, CancellationToken stopped)
        where T : class => Parts.Survey.AskAll(ask, stopped);

    public Task<IReadOnlyList<(NodeInfo Node, NodeStatus? Answer)>> Statuses(CancellationToken stopped) => Parts.Survey.Statuses(stopped);

    /// <inheritdoc cref="NodeSurvey.States" />
    public Task<IReadOnlyList<(NodeInfo Node, RoleState? Answer)>> States(string scenario, string role, CancellationToken stopped) =>
        Parts.Survey.States(scenario, role, stopped);

    /// <inheritdoc cref="NodeSurvey.Reports" />
    public Task<Seq<RoleReport>> Reports(string scenario, Seq<string> roles, CancellationToken stopped) =>
        Parts.Survey.Reports(scenario, roles, stopped);

    /// <inheritdoc cref="NodeSurvey.Leader" />
    public Task<LeaderInTerm?> Leader(string scenario, CancellationToken stopped) => Parts.Survey.Leader(scenario, stopped);

    /// <inheritdoc cref="NodeSurvey.Leaders" />
    public Task<IReadOnlyList<(string Scenario, LeaderInTerm? Leader)>> Leaders(CancellationToken stopped) => Parts.Survey.Leaders(stopped);

    /// <inheritdoc cref="NodeSurvey.Asked" />
    internal string Asked(string? named) => Parts.Survey.Asked(named);

    /// <inheritdoc cref="NodeSurvey.RequireRunning" />
    internal void RequireRunning(string node) => Parts.Survey.RequireRunning(node);
}
