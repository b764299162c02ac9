using System.Reflection;

namespace ActorLab.Testing;

/// <summary>An attribute that has its test simulated.</summary>
internal interface ISimulatedTest
{
    int Runs { get; }
}

/// <summary>What a simulated test does under both versions of xunit.</summary>
internal static class SimulatedTests
{
    public static bool IsInSimulation => AppContext.TryGetSwitch("ActorLab.IsSimulated", out _);

    /// <summary>Has <c>lab simulate --tests</c> run all rows of a test, and returns its output.</summary>
    /// <exception cref="SpecFailure">The test is not stable.</exception>
    public static async Task<string> Run(Type tests, MethodInfo method)
    {
        var runs = method.GetCustomAttributes().OfType<ISimulatedTest>().First().Runs;
        var result = await LabTest.SimulateTest(tests, method.Name, runs).ConfigureAwait(false);
        result.RequireHolds();
        return result.Output;
    }
}
