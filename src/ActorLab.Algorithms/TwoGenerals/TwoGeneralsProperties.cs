using ActorLab.Core;

namespace ActorLab.Algorithms.TwoGenerals;

/// <summary>The commander's latest battle, as both generals know it.</summary>
internal sealed record Camps(Battle Commander, Battle Ally)
{
    /// <summary>The number of the last messenger that arrived; -1 if none has.</summary>
    public int Arrived => Math.Max(Commander.Heard, Ally.Heard);

    public bool OneAttacks => Commander.Attacks == true || Ally.Attacks == true;

    public bool OneStays => Commander.Attacks == false || Ally.Attacks == false;

    public string Attacker => (Commander.Attacks == true ? General.Commander : General.Ally).Node.Name;

    /// <summary>An ally whom the order has not reached by the commander's dawn stays in his camp.</summary>
    public static Camps Of(Battle commander, Battle ally) => new(
        commander,
        ally.Number == commander.Number ? ally : commander with { Heard = -1, Attacks = commander.Attacks is null ? null : false });

    public static Camps In(IWorld world) =>
        Of(((GeneralState)world.StateAt(General.Commander)).Disk, ((GeneralState)world.StateAt(General.Ally)).Disk);

    public static string NameOf(int messenger) => messenger == 0 ? "the order" : $"acknowledgement {messenger}";
}

/// <summary>No protocol has both Agreement and Validity. This one has Validity, and confines the risk to one messenger.</summary>
internal static class TwoGeneralsProperties
{
    public static Property.Always Agreement { get; } = Always(
        "Agreement", "Both generals attack, or neither does.",
        camps => !(camps.OneAttacks && camps.OneStays),
        camps => $"{camps.Attacker} attacks alone: he cannot tell that {Camps.NameOf(camps.Arrived + 1)} never arrived") with
    {
        Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
    };

    public static Property.Always Validity { get; } = Always(
        "Validity", "If every messenger arrives, both attack.",
        camps => camps.Arrived < camps.Commander.Acks || !camps.OneStays,
        _ => "every messenger arrived, and yet a general stays in his camp");

    public static Property.Always OneRisk { get; } = Always(
        "One Risk", "A general attacks only if every messenger before the last has arrived.",
        camps => !camps.OneAttacks || camps.Arrived >= camps.Commander.Acks - 1,
        camps => $"{camps.Attacker} attacks without {Camps.NameOf(camps.Arrived + 1)}, which is not the last messenger");

    public static Property BothAttack { get; } = new Property.Sometimes(
        "Both Attack", "There is a run in which both attack.",
        world => Camps.In(world) is { Commander.Attacks: true, Ally.Attacks: true });

    private static Property.Always Always(string name, string claim, Func<Camps, bool> holds, Func<Camps, string> explain) =>
        new(name, claim, world => holds(Camps.In(world)))
        {
            Covers = Coverage.Answers,
            Assumes = Premise.CrashFaults,
            Explain = world => explain(Camps.In(world)),
        };
}
