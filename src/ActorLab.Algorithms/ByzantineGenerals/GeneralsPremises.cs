using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>What the theorems assume: few enough faulty generals, and that every message is delivered (A1).</summary>
internal static class GeneralsPremises
{
    /// <summary>A general who has crashed or was paused has not followed the algorithm, so he counts like a traitor.</summary>
    public static Seq<Premise> Of(Council council, bool isSigned) =>
    [
        new(
            $"at most {Counted.Of(council.M, "general is", "generals are")} faulty{(isSigned ? "" : ", and fewer than a third")}",
            (world, faults) => Breach(council, isSigned, world.All<GeneralState>()
                .Count(general => general.State is not GeneralState.Loyal || faults.Stopped.Contains(general.Address.Node)))),
        Premise.ReliableNetwork,
    ];

    public static string? Breach(Council council, bool isSigned, int faulty)
    {
        var generals = council.Generals.Count;
        var isTooSmall = !isSigned && faulty > 0 && generals <= 3 * council.M;
        return Premise.TooManyFaulty(faulty, generals, "generals", council.M)
            ?? (isTooSmall ? $"OM({council.M}) needs {(3 * council.M) + 1} generals, and there are {generals}" : null);
    }
}
