using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Asks a node for the present state of one of its actors.</summary>
internal sealed class LiveActors(ScenarioBoard board, NodeSurvey survey, NodeClient nodes) : IActorHost
{
    public async Task<List<FieldRow>> FieldsOf(string actor, CommandContext c, CancellationToken cancellationToken)
    {
        var named = from plan in board.Current.Scenarios
                    from node in survey.Ids
                    from role in RolesOn(node, plan)
                    let address = new Address(node, role)
                    where FieldRow.Names(actor, address) && (actor != role || survey.Running.Contains(node.Name))
                    select (plan, address);
        var rows = new List<FieldRow>();
        foreach (var (plan, address) in named)
        {
            rows.AddRange(FieldRow.Of(address.Node, await Inspect(plan.Name, $"{address}", cancellationToken).ConfigureAwait(false)));
        }

        return rows;
    }

    /// <inheritdoc cref="FrameSource.Inspect"/>
    public async Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped)
    {
        if (actor.Split('/') is not [{ Length: > 0 } node, { Length: > 0 } role])
        {
            throw new BadInput($"\"{SafeText.Shorten(actor, 60)}\" is not an actor's address: give a node and a role, as in n1/server.");
        }

        var address = new Address(new NodeId(node), role);
        if (!survey.Ids.Contains(address.Node))
        {
            throw new BadInput(Suggest.Unknown("node", node, survey.Ids.Select(id => id.Name)));
        }

        var plan = PlanWith(address, scenario);
        survey.RequireRunning(node);
        try
        {
            var path = $"live/actor?scenario={Uri.EscapeDataString(plan.Label)}&role={Uri.EscapeDataString(role)}";
            var details = await nodes.Read<ActorDetails>(node, path, stopped).ConfigureAwait(false);
            var placed = board.Build(plan).Placements.FirstOrDefault(placement => placement.Address == address);
            return details with { Source = placed is null ? null : RoleSources.Of(placed.Role.RoleType) };
        }
        catch (NodeSilent silent)
        {
            throw new CommandFailed(silent.Message);
        }
    }

    private ScenarioPlan PlanWith(Address address, string? scenario)
    {
        List<ScenarioPlan> plans = string.IsNullOrEmpty(scenario)
            ? [.. board.Current.Scenarios]
            : [board.PlanOf(board.Runs(scenario) ? scenario : Aliases.Scenario(scenario))];
        var byRole = (from plan in plans
                      from role in RolesOn(address.Node, plan)
                      select (Role: role, Plan: plan)).ToLookup(hosted => hosted.Role, hosted => hosted.Plan);
        return byRole[address.Role].ToList() switch
        {
            [var only] => only,
            [] when byRole.Count == 0 => throw new CommandFailed($"{address.Node} has no such actor: scenario list shows what runs."),
            [] => throw new BadInput(Suggest.Unknown("actor", $"{address}", byRole.Select(same => $"{address.Node}/{same.Key}"))),
            var several => throw new BadInput(
                $"{address} is in {string.Join(" and ", several.Select(plan => plan.Name))}: choose one scenario."),
        };
    }

    private IEnumerable<string> RolesOn(NodeId node, ScenarioPlan plan) => AlgorithmIndex.Catalogue.Find(plan.Name).OwnActor is { } own
        ? [own.Role]
        : board.Build(plan).Placements.Where(placement => placement.Address.Node == node).Select(placement => placement.Address.Role);
}
