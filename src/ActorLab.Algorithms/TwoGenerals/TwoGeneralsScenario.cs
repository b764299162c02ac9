using ActorLab.Core;
using static ActorLab.Algorithms.TwoGenerals.TwoGeneralsProperties;

namespace ActorLab.Algorithms.TwoGenerals;

/// <summary>Two generals, and an enemy who may capture a messenger.</summary>
internal static class TwoGeneralsScenario
{
    public const string Name = "two-generals";

    public static readonly ScenarioParameter ClaimsAgreement =
        ScenarioParameter.Switch("agreement", "also check Agreement, which one lost messenger breaks", isOn: true);

    public static readonly ScenarioFamily Family = new(
        Name, "Two generals: no number of acknowledgements lets them agree over a link that loses messages.",
        [new ScenarioParameter("acks", "how many acknowledgements follow the order", 2, 0, 1_000), ClaimsAgreement],
        given => With(given, new General()))
    {
        Paper = "Akkoyunlu, Ekanadham and Huber, Some Constraints and Tradeoffs in the Design of Network Communications, 1975",
        Load = LoadOf,
    };

    public static Scenario Of(General general, bool claimsAgreement) => new()
    {
        Name = Name,
        Illustration = TwoGeneralsFigures.Illustration,
        Placements = [new(General.Commander, RoleBinding.Of(general)), new(General.Ally, RoleBinding.Of(general))],
        Operations = [TwoGeneralsOnCluster.Operation],
        Properties = claimsAgreement ? [Agreement, Validity, OneRisk, BothAttack] : [Validity, OneRisk, BothAttack],
        ValidEnd = world => world.Running<GeneralState>().All(one => !one.State.Disk.IsOpen),
        Highlights = turn => turn is { Input: Input.Expire, After: GeneralState { Disk.Attacks: true } }
            ? Highlight.Decision("attacks")
            : null,
    };

    /// <summary>Dawn waits until every messenger has arrived or is lost, so the failure owes nothing to a slow one.</summary>
    public static Scenario With(ScenarioArguments given, General general) => Of(general, given.IsOn(ClaimsAgreement.Name)) with
    {
        Workload = [new PlannedOperation(General.Commander, new Invoke(1, new Attack(given["acks"])))],
        Timing = Timing.SynchronousRounds,
        Faults = new FaultBudget(Drops: 1),
    };

    /// <summary>One battle after another, each like the workload's.</summary>
    private static ClientLoad LoadOf(Scenario scenario)
    {
        var attack = scenario.Workload is [{ Message: Invoke first }] ? first.Command : new Attack(TwoGeneralsOnCluster.UsualAcks);
        return new([General.Commander], (_, _, number) => new Invoke(number, attack)) { FirstNumber = 2, Think = Wait.Millis(100, 200) };
    }
}
