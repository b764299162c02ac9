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
        Why = WhyOf,
        Rate = 1,
        Explain = CampProperties.Explain,
        JudgesFrom = _ => true, // a camp's disk holds nothing that the properties read
    };

    /// <summary>What a commander orders, and what a traitor chooses to say. A loyal lieutenant has no choice.</summary>
    private static string? WhyOf(Happening turn)
    {
        var receivers = turn.Effects.OfType<Effect.Send>().Where(send => send.Message is GeneralsMessage)
            .ToLookup(send => OrderIn((GeneralsMessage)send.Message), send => send.To.Node);
        var orders = string.Join(", and ", receivers.Select(same => $"{same.Key} to {string.Join(", ", same)}"));
        return (turn.Input, turn.After) switch
        {
            _ when receivers.Count == 0 => null,
            (Input.Boot, GeneralState.Loyal) => $"is the commander, and orders {receivers.First().Key}",
            (Input.Boot, GeneralState.Traitor) => $"is the commander and a traitor: he says {orders}",
            (_, GeneralState.Traitor) => $"says {orders}",
            _ => null,
        };
    }

    private static string OrderIn(GeneralsMessage message) =>
        message is GeneralsMessage.Signed signed && signed.Signatures.Count > signed.Path.Count
            ? $"{signed.Order} with a signature too many"
            : message.Saying.Order;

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
