using System.Text.Json.Serialization;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What <c>lab status</c> shows and <c>GET /lab</c> answers.</summary>
public sealed record LabReport(
    LabState State,
    LabShape Shape,
    string Data,
    int Pid,
    int Port,
    DateTimeOffset Started,
    IReadOnlyList<ScenarioReport> Scenarios,
    IReadOnlyList<string> Cuts,
    IReadOnlyList<NodeReport> Nodes)
{
    /// <summary>How long it may take the lab's nodes to end.</summary>
    public double StopSeconds { get; init; }

    /// <summary>The version of ActorLab that the lab runs; null from one that is too old to say.</summary>
    public string? Version { get; init; }

    internal static async Task<LabReport> Of(RunningLab lab, CancellationToken stopped)
    {
        var leaders = lab.Parts.Survey.Leaders(stopped);
        var statuses = await lab.Parts.Survey.Statuses(stopped).ConfigureAwait(false);
        var run = lab.Parts.Folder.Run;
        return new LabReport(
            run.State, run.Shape, lab.Parts.Folder.Root, run.Pid, run.Port, run.Started,
            ScenariosOf(lab.Parts.Board, await leaders.ConfigureAwait(false)),
            [.. lab.Parts.Faults.Current.Cuts.Select(cut => cut.ToString())],
            [.. statuses.Select(status => new NodeReport(
                status.Node.Name, status.Node.Life, status.Node.Pid, status.Answer?.ClusterStatus,
                lab.UptimeSeconds(status.Node, status.Answer))
            {
                Trouble = status.Node.EndedBecause is { } because ? $"{because.Sentence}." : lab.TroubleOf(status.Node, status.Answer),
            })])
        {
            StopSeconds = lab.Parts.Supervisor.StopLimit.TotalSeconds,
            Version = LabVersion.Running,
        };
    }

    private static IReadOnlyList<ScenarioReport> ScenariosOf(
        ScenarioBoard board, IReadOnlyList<(string Scenario, LeaderInTerm? Leader)> leaders) =>
    [
        .. board.Current.Scenarios.Select(plan => new ScenarioReport(
            plan.Name, plan.Parameters, leaders.Any(known => known.Scenario == plan.Name),
            leaders.FirstOrDefault(known => known.Scenario == plan.Name).Leader?.Node)),
    ];
}

/// <param name="Name">Such as <c>raft</c>.</param>
/// <param name="Parameters">As it was started.</param>
/// <param name="HasLeaders">Whether its algorithm has any.</param>
/// <param name="Leader">The node that leads now; null while there is none.</param>
public sealed record ScenarioReport(string Name, IReadOnlyDictionary<string, int> Parameters, bool HasLeaders, string? Leader);

/// <param name="Name">Such as <c>n1</c>.</param>
/// <param name="Life">What its process is doing.</param>
/// <param name="Pid">Null where there is no process.</param>
/// <param name="Member">Its own view of its place in the Akka cluster; null when it does not answer.</param>
/// <param name="UptimeSeconds">Null when it does not answer.</param>
public sealed record NodeReport(string Name, NodeLife Life, int? Pid, string? Member, double? UptimeSeconds)
{
    /// <summary>Why the Akka cluster or the lab ended its process, or why a role there cannot work; null if neither is so.</summary>
    [JsonInclude]
    internal string? Trouble { get; init; }
}
