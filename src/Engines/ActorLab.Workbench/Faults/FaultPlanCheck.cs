using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Checks that a fault plan names only what exists, and what its host can strike. Other faults would silently do nothing.</summary>
/// <param name="nodes">All there are.</param>
/// <param name="whose">Whose nodes they are, for sentences.</param>
/// <param name="find">A scenario by its name; throws <see cref="BadInput"/> for an unknown one.</param>
/// <param name="usual">The scenarios that are meant where a rule names none.</param>
public sealed class FaultPlanCheck(
    Set<NodeId> nodes, string whose, Func<string, Scenario> find, Func<IReadOnlyList<Scenario>> usual)
{
    /// <summary>Where the plan is to be played.</summary>
    public required FaultHosts Host { get; init; }

    /// <exception cref="BadInput">The plan names a node, a scenario or a type of messages that there is not: says where.</exception>
    public void Require(FaultPlan plan)
    {
        foreach (var (place, node) in NodesOf(plan))
        {
            if (!nodes.Contains(node))
            {
                throw new BadInput($"The fault plan names {SafeText.Shorten(node.ToString(), 60)}, and {whose} has no such node ({place}). It has: {string.Join(", ", nodes)}.");
            }
        }

        foreach (var (i, (_, action)) in plan.Schedule.Index())
        {
            if (FaultTable.All.FirstOrDefault(fault => fault.Owns(action)) is { } owner && !owner.Hosts.HasFlag(Host))
            {
                var kin = action is FaultAction.Repair ? $"A repair ends the fault {owner.Name}. " : "";
                throw new BadInput($"The fault plan cannot be run: {At("schedule", i)}: {kin}{owner.RefusalBy(Host)}");
            }
        }

        foreach (var (place, rule) in RulesOf(plan))
        {
            Require(rule, sentence => new BadInput($"The fault plan is invalid: {place}: {sentence}"));
        }
    }

    /// <exception cref="BadInput">The rule names a scenario or a type of messages that there is not.</exception>
    public void Require(LinkRule rule, Func<string, BadInput> say)
    {
        // Nobody knows a program's types of messages beforehand.
        if (Host == FaultHosts.ProgramProcesses)
        {
            if (rule.Scenario is not null)
            {
                throw say("a program has no scenarios: leave the scenario out.");
            }

            return;
        }

        Scenario? only = null;
        if (rule.Scenario is { } name)
        {
            try
            {
                only = find(name);
            }
            catch (BadInput e)
            {
                throw say(e.Message);
            }

            if (MessageNames.Of(only).IsEmpty)
            {
                throw say($"{name} sends no messages between roles of its own, so link rules have no effect: partition cuts its links.");
            }
        }

        if (rule.Message is { } message)
        {
            var known = (only is null ? usual() : [only]).SelectMany(scenario => MessageNames.Of(scenario)).ToSet();
            if (!known.Contains(message))
            {
                throw say(Suggest.Unknown("message type", message, known));
            }
        }
    }

    private static string At(string list, int place) => string.Create(CultureInfo.InvariantCulture, $"{list}[{place}]");

    private static IEnumerable<(string Place, NodeId Node)> NodesOf(FaultPlan plan) =>
        plan.Cuts.SelectMany((link, i) => Both(At("cuts", i), link))
            .Concat(plan.Messages.SelectMany((rule, i) => Ends(At("messages", i), rule.From, rule.To)))
            .Concat(plan.Links.SelectMany((rule, i) => Ends(At("links", i), rule.From, rule.To)))
            .Concat(plan.Schedule.SelectMany((fault, i) => NodesOf(At("schedule", i), fault.Action)));

    private static IEnumerable<(string Place, LinkRule Rule)> RulesOf(FaultPlan plan) =>
        plan.Links.Select((rule, i) => (At("links", i), rule)).Concat(plan.Schedule.SelectMany((fault, i) =>
            fault.Action is FaultAction.SetLinks links ? links.Rules.Select((rule, n) => (At($"{At("schedule", i)}.action.rules", n), rule)) : []));

    private static IEnumerable<(string Place, NodeId Node)> Both(string place, Link link) => [(place, link.From), (place, link.To)];

    private static IEnumerable<(string Place, NodeId Node)> Ends(string place, NodeId? from, NodeId? to) =>
        new[] { from, to }.OfType<NodeId>().Select(node => (place, node));

    private static IEnumerable<(string Place, NodeId Node)> NodesOf(string place, FaultAction action) => action switch
    {
        FaultAction.Crash crash => [(place, crash.Node), .. crash.Losses.Select(loss => (place, loss.Role.Node))],
        FaultAction.PowerCut cut => cut.Losses.Select(loss => (place, loss.Role.Node)),
        FaultAction.Cut cut => cut.Links.SelectMany(link => Both(place, link)),
        FaultAction.Flap flap => flap.Links.SelectMany(link => Both(place, link)),
        FaultAction.Messages messages => messages.Rules.SelectMany((rule, i) => Ends(At($"{place}.action.rules", i), rule.From, rule.To)),
        FaultAction.SetLinks links => links.Rules.SelectMany((rule, i) => Ends(At($"{place}.action.rules", i), rule.From, rule.To)),
        FaultAction.Database database => Ends(place, database.Node, null),
        IOfNode fault => [(place, fault.Node)],
        _ => [],
    };
}
