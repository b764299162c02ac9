using ActorLab.Algorithms.BenOr;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Meetings;

/// <summary>What the protocols that run in meetings have in common on a cluster: placements, properties and answers.</summary>
public static class MeetingForm
{
    public const string MemberRole = "process";

    public static readonly Address ConvenerAddress = Address.Parse("n1/convener");

    public static Seq<OperationParameter> Parameters { get; } =
    [
        new("inputs", "0 or 1 for n1, n2 and so on, separated by commas", 64, Example: "0,1,1,0"),
        new("tolerate", "how many may be faulty; by default just under a third", 8, Optional: true) { Range = (0, 3) },
    ];

    public static (string Role, Inspector Inspect) ConvenerInspector { get; } = (ConvenerAddress.Role, state =>
        [new("runs", ((ConvenerState)state).Disk.Number), new("last run", ((ConvenerState)state).Minutes?.ToString())]);

    private static Premise WithinBound { get; } = new(
        "a run has no more traitors than it tolerates, and fewer than a third",
        (world, faults) => ConvenerIn(world).Minutes?.Tally.Plan is { Traitors.IsEmpty: false } plan
            ? Premise.TooManyFaulty(plan.Traitors.Count, plan.Nodes.Count, "nodes", plan.T)
                ?? Premises.EnoughNodes(plan.Nodes.Count, 3, plan.T).Breach(world, faults)
            : null);

    public static Address MemberAt(NodeId node) => new(node, MemberRole);

    /// <summary>A member on each node, and the convener on the first.</summary>
    public static Scenario ScenarioOf<TState, TMessage>(
        string name, Set<NodeId> nodes, Member<TState, TMessage> member, Func<Decide, TimeSpan> patience, Func<Minutes, bool> isJudged)
        where TState : class, IOnDisk<Consensus.ConsensusDisk>
        where TMessage : class
    {
        return new Scenario
        {
            Name = name,
            Placements =
            [
                new Placement(ConvenerAddress, RoleBinding.Of(new Convener<TMessage>(nodes, patience, isJudged))),
                .. nodes.Select(node => new Placement(MemberAt(node), RoleBinding.Of(member))),
            ],
            Properties =
            [
                Always("Agreement", "No two loyal nodes decide on different values.", tally => tally.HasAgreement, ""),
                Always(
                    "Validity", "The decision is the input of a loyal node.", tally => tally.HasValidity,
                    ", which no loyal node began with"),
            ],
        };

        Property.Always Always(string property, string claim, Func<Tally, bool> holds, string fault) =>
            new(property, claim, world => ConvenerIn(world).Minutes is not { } minutes || !isJudged(minutes) || holds(minutes.Tally))
            {
                Covers = new Coverage("run", world => ConvenerIn(world).Judged),
                Assumes = [WithinBound, Premise.DurableDisks],
                Explain = world => $"{ConvenerIn(world).Minutes}{fault}",
            };
    }

    /// <summary>Meetings of all nodes, with random inputs.</summary>
    public static ClientLoad LoadOf(Scenario scenario, Func<IChoices, Map<NodeId, string>> traitors) => new(
        [ConvenerAddress],
        (dice, _, number) => new Invoke(
            number, new Decide([.. scenario.Nodes.Select(_ => dice.Next(2))], (scenario.Nodes.Count - 1) / 3, false, traitors(dice))))
    {
        Think = Wait.Millis(50, 200),
    };

    /// <summary>A process's own state, whether or not a member runs it.</summary>
    public static TState? ProcessIn<TState>(object? state)
        where TState : class => state as TState ?? (state as MemberState<TState>)?.Process;

    /// <summary>The processes of a run. On a cluster, they are those of the latest meeting.</summary>
    public static List<(NodeId Node, TState State)> ProcessesIn<TState>(RunSoFar run)
        where TState : class
    {
        var members = run.All<MemberState<TState>>().Where(one => one.State.Process is not null && IsLatest<TState>(run, one.State));
        return [.. run.All<TState>(), .. members.Select(one => (one.Node, one.State.Process!))];
    }

    /// <summary>The turns of those processes, with their own states.</summary>
    public static IEnumerable<(NodeId Node, TState Before, TState After)> TurnsIn<TState>(RunSoFar run)
        where TState : class =>
        from turn in run.Turns
        let before = ProcessIn<TState>(turn.Before)
        where before is not null && IsLatest<TState>(run, turn.Before!)
        select (turn.Where.Node, before, ProcessIn<TState>(turn.After)!);

    /// <summary>What those processes have said to each other.</summary>
    public static IEnumerable<(PastMessage Sent, TMessage Said)> MessagesIn<TState, TMessage>(RunSoFar run)
        where TState : class
        where TMessage : class =>
        from sent in run.Messages
        let said = sent.Message as TMessage ?? (sent.Message as Letter<TMessage>)?.Said
        where said is not null && IsLatest<TState>(run, run.Turns[sent.SentIn].After)
        select (sent, said);

    public static string? LabelOf<TMessage>(object message, Func<TMessage, string?> label)
        where TMessage : class => message switch
        {
            TMessage own => label(own),
            Letter<TMessage> { Said: { } said } => label(said),
            Letter<TMessage> { Conclusion: { } conclusion } => $"decided {conclusion.Decision.Value}",
            Letter<TMessage> call => $"begin run {call.Meeting.Number}",
            _ => null,
        };

    public static string? Describe(object value) => value switch
    {
        Decide plan => $"decide {string.Join(",", plan.Inputs)}",
        Minutes minutes => $"{minutes}",
        _ => null,
    };

    private static bool IsLatest<TState>(RunSoFar run, object state)
        where TState : class =>
        state is not MemberState<TState> member || run.All<MemberState<TState>>().All(one => one.State.Disk.Number <= member.Disk.Number);

    private static ConvenerState ConvenerIn(IWorld world) => (ConvenerState)ReliableLinks.RoleState(world.StateAt(ConvenerAddress));
}
