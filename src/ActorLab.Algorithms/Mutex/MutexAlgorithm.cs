using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>One process at a time in the critical section, with nobody in charge.</summary>
public static class MutexAlgorithm
{
    public static Algorithm Value { get; } = new("mutex", "One process at a time in the critical section, with nobody in charge.")
    {
        Aliases = ["ricart-agrawala"],
        Families = [MutexScenario.Family, LamportScenario.Family, MaekawaScenario.Family],
        Lessons = Lesson.Embedded(typeof(MutexAlgorithm), "logical-clocks", "permission-locks"),
        Mutants = [.. MutexMutants.All, .. LamportMutants.All, .. MaekawaMutants.All],
        OnCluster =
        [
            Offering(MutexScenario.Form, MutexMutants.All, "replies-at-once"),
            Offering(LamportScenario.Form, LamportMutants.All, "trusts-its-queue"),
            Offering(MaekawaScenario.Form, MaekawaMutants.All, "leaves-itself-out"),
        ],
    };

    /// <summary>Adds a mutant to the live page. Slow messages make the requests overlap.</summary>
    private static ClusterForm Offering(ClusterForm form, Seq<Mutant> mutants, string name)
    {
        var live = new LiveMutant(
            mutants.Single(mutant => mutant.Name == name), nodes => $"nodes={nodes} lossy=1", new LinkRule.Delay { By = TimeSpan.FromMilliseconds(150) });
        return form with { Live = form.Live with { Mutants = [live] } };
    }
}
