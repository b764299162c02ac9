using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.TwoGenerals;

/// <summary>The messengers of the latest battle, going back and forth.</summary>
internal static class TwoGeneralsFigures
{
    private const int MaxMessengers = 6;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = state => state is GeneralState general ? Cards.OfFacts(FactsOf(state)) with { Face = FaceOf(general.Disk) } : null,
        Figures = run => [Messengers(run)],
        Label = message => message switch
        {
            Messenger.Order => LabelOf(0),
            Messenger.Ack ack => LabelOf(ack.Number),
            _ => null,
        },
    };

    private static string LabelOf(int messenger) => messenger == 0 ? "attack at dawn" : $"ack {messenger}";

    private static Timeline Messengers(RunSoFar run)
    {
        const string Title = "Messengers";
        if (run.All<GeneralState>() is not [(_, { Disk.Number: > 0 } commander), (_, var ally)])
        {
            return new Timeline(Title, "The commander has given no order yet.", [], []);
        }

        var camps = Camps.Of(commander.Disk, ally.Disk);
        Seq<string> lanes = [General.Commander.Node.Name, General.Ally.Node.Name];
        var last = Math.Min(camps.Arrived + 1, camps.Commander.Acks);
        var (spots, arrows) = (new List<Spot>(), new List<Arrow>());
        for (var number = Math.Max(0, last + 1 - MaxMessengers); number <= last; number++)
        {
            spots.Add(new Spot($"{number}", lanes[number % 2], number, number == 0 ? "orders" : ""));
            arrows.Add(number <= camps.Arrived
                ? new Arrow($"{number}", $"{number + 1}", new Box(LabelOf(number), Ink.Blue))
                : new Arrow($"{number}", lanes[(number + 1) % 2], new Box(LabelOf(number), Ink.Warn, IsDashed: true)));
        }

        if (last == camps.Arrived)
        {
            spots.Add(new Spot($"{last + 1}", lanes[(last + 1) % 2], last + 1, ""));
        }

        foreach (var (lane, battle) in lanes.Zip([camps.Commander, camps.Ally]))
        {
            if (battle.Attacks is { } attacks)
            {
                var dawn = attacks ? new Box("attacks", camps.OneStays ? Ink.Bad : Ink.Blue) : new Box("stays in camp");
                spots.Add(new Spot($"dawn {lane}", lane, last + 2, dawn));
            }
        }

        return new Timeline(Title, Story(camps), lanes, [.. spots]) { Arrows = [.. arrows] };
    }

    private static string Story(Camps camps)
    {
        const string Rule = "A general attacks at dawn if he has missed no messenger.";
        return camps is { OneAttacks: true, OneStays: true }
            ? $"{Rule} {camps.Attacker} attacks alone: he would have seen the same if {Camps.NameOf(camps.Arrived + 1)} had arrived."
            : $"{Rule} The sender of the last one never learns whether it arrived.";
    }

    private static Box FaceOf(Battle battle) => battle.Attacks switch
    {
        true => new Box("attack", Ink.Orange),
        false => new Box("stay", Ink.Blue),
        null => new Box(""),
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        GeneralState { Disk: { Heard: >= 0 } battle } => [$"has received {Camps.NameOf(battle.Heard)} of battle {battle.Number}"],
        _ => [],
    };
}
