using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>What camps promise: the paper's conditions, and no more rounds than there were. Too many traitors break the conditions.</summary>
public static class CampProperties
{
    /// <summary>How often each condition was found to hold, and how many battles broke the assumptions about messages.</summary>
    private static readonly Observer<Battles> Fought = new("battles", new Battles(0, 0, 0), (battles, turn) =>
        turn is { Before: CampState before, After: CampState { Last: { } report } } && !ReferenceEquals(before.Last, report) ? battles.After(report) : battles);

    private static readonly Premise WithinBound = new(
        "a battle has no more traitors than its generals and rounds tolerate",
        (world, _) => LastReports(world).Where(report => report.Ic1 == BattleVerdict.Broken || report.Ic2 == BattleVerdict.Broken)
            .Select(report => GeneralsPremises.Breach(report.Plan.Council, report.Plan.IsSigned, report.Plan.Traitors.Count))
            .FirstOrDefault());

    public static Seq<Property> All { get; } =
    [
        new Property.Always(
            "IC1", "All loyal lieutenants obey the same order, provided no message was late or lost.",
            world => LastReports(world).All(report => report.Ic1 != BattleVerdict.Broken))
        {
            Covers = Ended("complete battle", report => report.Ic1 == BattleVerdict.Holds),
            Assumes = [WithinBound],
        },
        new Property.Always(
            "IC2", "And if the commander is loyal, it is the order that he sends.",
            world => LastReports(world).All(report => report.Ic2 != BattleVerdict.Broken))
        {
            Covers = Ended("loyal commander's battle", report => report.Ic2 == BattleVerdict.Holds),
            Assumes = [WithinBound],
        },
        new Property.Always(
            "Rounds Are Kept", "A message that arrives after its round is ignored.",
            world => world.All<CampState>().All(camp => camp.State.Battles.Values.All(battle =>
                battle.Received.All(received => received.Round <= received.Path.Count))))
        {
            Covers = Ended("battle with a late or lost message", report => !report.Violations.IsEmpty),
            Assumes = [Premise.DurableDisks],
        },
        new Property.Temporal(
            "Every Order Is Answered", "A user who gives an order eventually learns its outcome.",
            Formula.AlwaysEventually(new Formula.Now(
                "no running commander is waiting", world => world.Running<CampState>().All(camp => camp.State.Gatherings.IsEmpty))))
        {
            Covers = Coverage.Waiting,
            Assumes = [Premise.DurableDisks],
        },
    ];

    /// <summary>For a cluster, where the verdict says how many battles it rests on.</summary>
    internal static Scenario Counting(Scenario scenario) => scenario with
    {
        Observers = scenario.Observers.Add(Fought),
        Properties = [.. scenario.Properties.Select(property => property switch
        {
            Property.Always { Name: "IC1" } ic1 => ic1 with { Covers = Covering("complete battle", battles => battles.Ic1) },
            Property.Always { Name: "IC2" } ic2 => ic2 with { Covers = Covering("loyal commander's battle", battles => battles.Ic2) },
            _ => property,
        })],
    };

    /// <summary>For <see cref="LiveForm.Explain"/>.</summary>
    internal static string? Explain(string property, IWorld world) =>
        LastReports(world).FirstOrDefault(report => (property, report) is ("IC1", { Ic1: BattleVerdict.Broken }) or ("IC2", { Ic2: BattleVerdict.Broken })) is { } lost
            ? $"{Deeds(lost)} in battle {lost.Battle}{(lost.Plan.IsWithinBound ? "" : ", beyond the bound")}. {lost.Plan.Promise.TrimEnd('.')}"
            : null;

    private static string Deeds(BattleReport report)
    {
        var commander = report.Plan.Commander;
        var deeds = string.Join(" and ", report.Generals.Where(one => one.Key != commander && one.Value.Decision is not null)
            .Select(one => $"{one.Key} obeyed {one.Value.Decision}"));
        return report.Plan.Traitors.ContainsKey(commander) ? deeds : $"{deeds}, although the loyal {commander} ordered {report.Plan.Order}";
    }

    private static Coverage Ended(string noun, Func<BattleReport, bool> isOne) =>
        Coverage.When(noun, world => LastReports(world).Any(isOne));

    private static Coverage Covering(string noun, Func<Battles, long> count) => new(noun, world => count(world.Observed(Fought)))
    {
        LeftOut = world => world.Observed(Fought).Disturbed is > 0 and var disturbed
            ? $"Not checked: {Counted.Of(disturbed, "battle")} with late or lost messages."
            : null,
    };

    private static IEnumerable<BattleReport> LastReports(IWorld world) => world.All<CampState>().Select(camp => camp.State.Last).OfType<BattleReport>();

    internal sealed record Battles(long Ic1, long Ic2, long Disturbed)
    {
        public Battles After(BattleReport report) => new(
            Ic1 + (report.Ic1 == BattleVerdict.Holds ? 1 : 0), Ic2 + (report.Ic2 == BattleVerdict.Holds ? 1 : 0), Disturbed + (report.Violations.IsEmpty ? 0 : 1));
    }
}
