using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Wrong variants of a camp, and of generals in a right one.</summary>
public static class CampMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of((seat, drill) => new TakesHisWord(seat, drill), "OM(m), step 2: a lieutenant passes the order on and hears what the others got.", "IC1"),
        Of((seat, drill) => new ThinksOtherwise(seat, drill), "OM(m), step 3: a lieutenant obeys the majority.", "IC2"),
        Of((seat, drill) => new UsesWhatComesLate(seat, drill), "A3: a message that has not arrived in its round is known to be absent.", "Rounds Are Kept") with
        {
            Simulate = Campaign("orders=14 round=20"),
        },
        Of((seat, drill) => new WaitsForAllAccounts(seat, drill), "An order is answered even if some generals do not report.", "Every Order Is Answered"),
    ];

    private static Mutant Of<T>(Func<Seat, Drill, T> camp, string givesUp, string breaks)
        where T : Camp => Mutant.Of<T>(CampScenario.Family, givesUp, [breaks], given => CampScenario.With(given, camp)) with
        {
            Check = null, // In any timing rounds are rarely kept.
            Simulate = Campaign("orders=14"),
        };

    private static SimulatorSetting Campaign(string values) => new(values, FaultMixes.Unpunctual, time: 40, quiet: 20);

    private sealed class TakesHisWord(Seat seat, Drill drill) : Camp(seat, drill, (plan, own, keys, battle, remembered) =>
        (plan.Traitors.ContainsKey(own.General) ? plan : plan with { M = 0 }).RoleOf(own, keys, battle, remembered));

    private sealed class ThinksOtherwise(Seat seat, Drill drill) : Camp(seat, drill, (plan, own, keys, battle, remembered) =>
        plan.Traitors.ContainsKey(own.General) ? plan.RoleOf(own, keys, battle, remembered) : new Timid(plan.Council));

    private sealed class Timid(Council council) : General(council)
    {
        protected override string Conclude(Map<NodeId, string> orders, NodeId self) =>
            Council.Commanders.Contains(self) ? base.Conclude(orders, self) : BattlePlan.Retreat;
    }

    private sealed class UsesWhatComesLate(Seat seat, Drill drill) : Camp(seat, drill)
    {
        protected override bool IsInTime(int length, int round) => true;
    }

    private sealed class WaitsForAllAccounts(Seat seat, Drill drill) : Camp(seat, drill)
    {
        protected override bool WaitsForAll => true;
    }
}
