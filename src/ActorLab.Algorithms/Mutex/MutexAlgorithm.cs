using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>One process at a time in the critical section, with nobody in charge.</summary>
public static class MutexAlgorithm
{
    public static Algorithm Value { get; } = new("mutex", "One process at a time in the critical section, with nobody in charge.")
    {
        Aliases = ["ricart-agrawala"],
        Families = [MutexScenario.Family, LamportScenario.Family, MaekawaScenario.Family],
        Mutants = [.. MutexMutants.All, .. LamportMutants.All, .. MaekawaMutants.All],
        OnCluster = [MutexScenario.Form, LamportScenario.Form, MaekawaScenario.Form],
    };
}
