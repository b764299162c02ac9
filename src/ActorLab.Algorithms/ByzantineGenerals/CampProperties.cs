using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>What camps promise: the paper's conditions where its assumptions held, and no more rounds than there were.</summary>
public static class CampProperties
{
    public static Seq<Property> All { get; } =
    [
        new Property.Always(
            "IC1", "With enough generals, all loyal lieutenants obey the same order, provided no message was late or lost.",
            world => Promised(world).All(report => report.Ic1 != BattleVerdict.Broken)),
        new Property.Always(
            "IC2", "And if the commander is loyal, it is the order that he sends.",
            world => Promised(world).All(report => report.Ic2 != BattleVerdict.Broken)),
        new Property.Always(
            "Rounds Are Kept", "A message that arrives after its round is ignored.",
            world => world.All<CampState>().All(camp => camp.State.Battles.Values.All(battle =>
                battle.Received.All(received => received.Round <= received.Path.Count)))),
        new Property.Temporal(
            "Every Order Is Answered", "A user who gives an order eventually learns its outcome.",
            Formula.AlwaysEventually(new Formula.Now(
                "no running commander is waiting", world => world.Running<CampState>().All(camp => camp.State.Gatherings.IsEmpty)))),
    ];

    private static IEnumerable<BattleReport> Promised(IWorld world) =>
        world.All<CampState>().Select(camp => camp.State.Last).OfType<BattleReport>().Where(report => report.Plan.IsWithinBound);
}
