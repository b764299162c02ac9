using ActorLab.Core;

namespace ActorLab.Algorithms.Paxos;

/// <summary>Single-decree Paxos: one value is chosen, for good.</summary>
public static class PaxosAlgorithm
{
    public static Algorithm Value { get; } = new("paxos", "Single-decree Paxos: one value is chosen, for good.")
    {
        Aliases = ["single-decree-paxos", "synod", "single-decree"],
        Families = [PaxosScenario.Family, PaxosDuel.Family],
        Lessons = Lesson.Embedded(typeof(PaxosAlgorithm), "paxos"),
        Mutants = [.. PaxosMutants.All, .. PaxosDuel.Mutants, .. PaxosAttempts.All],
        OnCluster = [DecreeOnCluster.Form],
    };
}
