using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The last race that has ended, as a bar for each side.</summary>
internal static class RaceFigures
{
    private const string Title = "Last race";

    public static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var last = run.Turns.Select(turn => (turn.After as RacerState)?.Last).LastOrDefault(race => race is not null);
        return last switch
        {
            null => [new Timeline(Title, "No race has ended yet.", [], [])],
            { Attack: not DoubleSpend } =>
                [Bars("The blocks of each side that are in the chain.", "others", last.Height - last.Won, "pool", last.Won)],
            { IsReversed: true } => [Bars(
                "The secret branch lacks the payment, and has replaced the public one.", "public", last.Outrun, "secret", last.Won)],
            _ => [Bars("The public branch has the payment, and stays.", "public", last.Height, "secret", last.Mined - last.Height)],
        };
    }

    private static Timeline Bars(string says, string honest, int ofHonest, string attacker, int ofAttacker) =>
        new(Title, says, [honest, attacker], [BarOf(honest, ofHonest, Ink.Blue), BarOf(attacker, ofAttacker, Ink.Pink)]);

    private static Spot BarOf(string lane, int blocks, Ink ink) =>
        new(lane, lane, 0, new Box(Counted.Of(blocks, "block"), ink)) { Until = blocks };
}
