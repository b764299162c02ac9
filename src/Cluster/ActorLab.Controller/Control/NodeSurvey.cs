using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Asks the nodes of a lab how they are: which run, what their roles hold, which one leads.</summary>
public sealed class NodeSurvey(Supervisor supervisor, NodeClient nodes, ScenarioBoard board, FaultPlans faults)
{
    /// <summary>Where operations go.</summary>
    public KnownLeaders KnownLeaders { get; } = new();

    /// <summary>All nodes, running or not.</summary>
    public Set<NodeId> Ids => supervisor.Names.Select(name => new NodeId(name)).ToSet();

    /// <summary>The nodes that run and are not paused.</summary>
    public IReadOnlyList<string> Running => [.. supervisor.Nodes.Where(node => node.Life == NodeLife.Running).Select(node => node.Name)];

    /// <summary>Asks all running nodes at one time; null for a node that is not running or does not answer.</summary>
    /// <returns>In the order of the nodes.</returns>
    public async Task<IReadOnlyList<(NodeInfo Node, T? Answer)>> AskAll<T>(
        Func<string, CancellationToken, Task<T>> ask, CancellationToken stopped)
        where T : class =>
        await Task.WhenAll(supervisor.Nodes.Select(async node => (node, await AskOne(node, ask, stopped).ConfigureAwait(false))))
            .ConfigureAwait(false);

    public Task<IReadOnlyList<(NodeInfo Node, NodeStatus? Answer)>> Statuses(CancellationToken stopped) =>
        AskAll(nodes.Status, stopped);

    /// <summary>What the scenario's inspector says of a role, on each node.</summary>
    public Task<IReadOnlyList<(NodeInfo Node, RoleState? Answer)>> States(string scenario, string role, CancellationToken stopped) =>
        AskAll((node, token) => nodes.State(node, scenario, role, token), stopped);

    /// <summary>What is known of each node and some roles on it, for people.</summary>
    public async Task<Seq<RoleReport>> Reports(string scenario, Seq<string> roles, CancellationToken stopped)
    {
        var asked = Statuses(stopped); // all at one time
        var states = await Task.WhenAll(roles.Select(role => States(scenario, role, stopped))).ConfigureAwait(false);
        var statuses = await asked.ConfigureAwait(false);
        return [.. statuses.Select((status, i) =>
        {
            var facts = roles.Select((role, j) => (role, Facts: FactsOf(states[j][i].Answer))).Where(one => one.Facts is not null)
                .ToMap(one => one.role, one => one.Facts!);
            return new RoleReport(
                status.Node.Name,
                LifeOf(status.Node),
                status.Node.Life == NodeLife.Running,
                facts.FindOr(roles[0], null!),
                status.Answer is { } node ? HaltOf(node, scenario) : null)
            {
                Roles = facts,
            };
        })];
    }

    private static JsonObject? FactsOf(RoleState? state) =>
        state is null ? null : JsonSerializer.SerializeToNode(state.Facts, NodeJson.Options) as JsonObject;

    /// <summary>The reason of the first of a scenario's roles that halted, such as a disk that is full; null where none did.</summary>
    public static string? HaltOf(NodeStatus status, string scenario) =>
        status.Roles.FirstOrDefault(role => role.Halted && role.Scenario == scenario) is { } halted
            ? halted.HaltReason ?? $"{halted.Address} is halted."
            : null;

    /// <summary>The lab as commands left it.</summary>
    public LabMark Mark => new(
        faults.Current.Version, board.Current.Version, [.. supervisor.Nodes.Select(node => (node.Starts, node.Life))]);

    /// <summary>The node that leads the algorithm, as far as the running nodes know; null while there is none.</summary>
    public async Task<LeaderInTerm?> Leader(string scenario, CancellationToken stopped)
    {
        if (board.LeadingOf(scenario) is not { } leading)
        {
            return null;
        }

        var (mark, plan) = (Mark, faults.Current);
        var leader = (from state in await States(scenario, leading.Role, stopped).ConfigureAwait(false)
                      where $"{state.Answer?.Facts.GetValueOrDefault(leading.Fact)}" == leading.Is
                      select new LeaderInTerm(state.Node.Name, long.Parse($"{state.Answer!.Facts[leading.Term]}", CultureInfo.InvariantCulture)))
            .MaxBy(leader => leader.Term);
        if (leader is not null && plan is { Cuts.IsEmpty: true, Messages.IsEmpty: true, Links.IsEmpty: true })
        {
            KnownLeaders.Learn(scenario, leader.Node, mark); // one that is cut off takes itself for the leader for a while
        }

        return leader;
    }

    /// <summary>Who leads which of the scenarios that run and have leaders.</summary>
    public async Task<IReadOnlyList<(string Scenario, LeaderInTerm? Leader)>> Leaders(CancellationToken stopped) =>
        await Task.WhenAll(board.Current.Scenarios.Where(plan => board.LeadingOf(plan.Name) is not null)
            .Select(async plan => (plan.Name, await Leader(plan.Name, stopped).ConfigureAwait(false)))).ConfigureAwait(false);

    /// <summary>The node that a user named, or the first that runs.</summary>
    /// <exception cref="CommandFailed">The named node does not run, or none does.</exception>
    public string Asked(string? named)
    {
        if (named is null)
        {
            return Running.FirstOrDefault() ?? throw new CommandFailed("No node is running: node start starts one, node list lists them.");
        }

        RequireRunning(named);
        return named;
    }

    /// <exception cref="CommandFailed">The node is down or paused.</exception>
    public void RequireRunning(string node)
    {
        switch (supervisor[node].Life)
        {
            case NodeLife.Paused:
                throw new CommandFailed($"{node} is paused: node resume {node} resumes it.");
            case NodeLife.Stopped or NodeLife.Failed:
                throw new CommandFailed($"{node} is down: node start {node} starts it.");
            case NodeLife.Unreachable:
                throw new CommandFailed($"{node} is on a machine that is unreachable: node list shows which.");
            case NodeLife.Running:
                break;
        }
    }

    /// <summary>A node that falls silent under a write may have passed it on: that must not read like a refusal.</summary>
    /// <exception cref="CommandFailed">It was a write, and the node did not answer.</exception>
    public static async Task<T> Awaited<T>(Task<T> answer, bool writes)
    {
        try
        {
            return await answer.ConfigureAwait(false);
        }
        catch (NodeSilent e) when (writes && !e.NeverAsked)
        {
            throw new CommandFailed($"{e.Message} It is unknown whether this took effect.");
        }
    }

    public static Cell LifeOf(NodeInfo node) => node.Life switch
    {
        NodeLife.Running when node.IsStarved => Cell.Warn("starved"),
        NodeLife.Running => Cell.Good("running"),
        NodeLife.Paused => Cell.Warn("paused"),
        NodeLife.Stopped => Cell.Dim("down"),
        NodeLife.Unreachable => Cell.Bad("unreachable"),
        _ => Cell.Bad("ended"),
    };

    private static async Task<T?> AskOne<T>(NodeInfo node, Func<string, CancellationToken, Task<T>> ask, CancellationToken stopped)
        where T : class
    {
        if (node.Life != NodeLife.Running)
        {
            return null;
        }

        try
        {
            return await ask(node.Name, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent)
        {
            return null;
        }
    }
}
