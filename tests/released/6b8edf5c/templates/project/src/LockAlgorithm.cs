namespace Own.Algorithm1;

public static class LockAlgorithm
{
    /// <summary>Everything that the lab needs to know.</summary>
    public static readonly Algorithm Value = new(LockScenario.Family.Name, LockScenario.Family.Summary)
    {
        Families = [LockScenario.Family],
        Mutants = [Forgetful.Mutant],
        OnCluster = [LockScenario.Family.OnCluster()],
    };
}
