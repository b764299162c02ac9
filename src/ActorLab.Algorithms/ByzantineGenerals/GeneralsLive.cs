using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>The generals on the live page: what each heard in the last battle, and what he did.</summary>
internal static class GeneralsLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "The orders that each general heard in the last battle, each with the generals who passed it on. "
            + "Too many traitors can break IC1 and IC2. A battle with lost messages is not checked.",
        Rows = state => LastOf(state) is { } battle ? [OrdersOf(battle, (CampState)state)] : [],
        Caption = state => LastOf(state) is { } battle ? PartIn(battle) : null,
        IsTraitor = state => LastOf(state) is { General: not GeneralState.Loyal },
        Describe = value => value switch
        {
            GeneralsCommand.Give give => $"order {give.Order}{string.Concat(give.Traitors.Select(traitor => $", {traitor.Key} {traitor.Value}"))}",
            BattleReport report => VerdictOf(report),
            _ => null,
        },
        Rate = 1,
        Explain = CampProperties.Explain,
        JudgesFrom = _ => true, // a camp's disk holds nothing that the properties read
    };

    private static Battle? LastOf(object state) => state is CampState { Over.IsEmpty: false } camp ? camp.Battles[camp.Over.Last] : null;

    private static string PartIn(Battle battle) => battle.General is GeneralState.Loyal ? "loyal" : "traitor";

    /// <summary>Only a battle's commander has its report.</summary>
    private static StateRow OrdersOf(Battle battle, CampState camp) => new(
        "orders",
        camp.Last is { } report && report.Battle == camp.Over.Last
            ? [new StateCell($"commanded {battle.Plan.Order}", GroupOf(battle.Plan.Order)), new StateCell(VerdictOf(report))]
            : [.. battle.Received.Select(heard => new StateCell($"{heard.Order} {heard.Path}", GroupOf(heard.Order)))])
    {
        Note = battle.General is GeneralState.Loyal loyal ? $"obeys: {loyal.Decision}" : "traitor",
    };

    private static int GroupOf(string order) => order == "attack" ? 1 : 0;

    private static string VerdictOf(BattleReport report) =>
        $"IC1 {$"{report.Ic1}".ToLowerInvariant()}, IC2 {$"{report.Ic2}".ToLowerInvariant()}{(report.Plan.IsWithinBound ? "" : " (beyond the bound)")}";
}
