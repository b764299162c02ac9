namespace ActorLab.Testing;

/// <summary>Seeds for tests that run many simulations. Set <c>ACTORLAB_SEED=123</c> in the environment to run only that seed.</summary>
public static class Seeds
{
    private const string Variable = "ACTORLAB_SEED";

    /// <summary>The seeds from 1 to <paramref name="count"/>, or only the one in <c>ACTORLAB_SEED</c> if that is set.</summary>
    public static IEnumerable<long> Of(int count) =>
        Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } one
            ? [long.Parse(one, System.Globalization.CultureInfo.InvariantCulture)]
            : Enumerable.Range(1, count).Select(seed => (long)seed);

    /// <summary>True unless <c>ACTORLAB_SEED</c> selects a single seed. Check it before asserting on counts over all runs.</summary>
    public static bool All => string.IsNullOrEmpty(Environment.GetEnvironmentVariable(Variable));

    /// <summary>The command that reruns the named test with one seed, with <c>{seed}</c> as the placeholder.</summary>
    public static string Reproduce(string test) =>
        $"{Variable}={{seed}} dotnet test --filter FullyQualifiedName~{test}";
}
