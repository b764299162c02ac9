using Xunit.Sdk;

namespace ActorLab.Testing;

/// <summary>
/// Takes the place of xunit 2's <c>[Fact]</c>. Under <c>dotnet test</c> and in an editor, the test then runs in virtual time under many
/// schedules, as with <c>lab simulate --tests</c>. It fails unless it is stable, and its message says why.
/// </summary>
/// <param name="runs">How many schedules.</param>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer("ActorLab.Testing.SimulatedDiscoverer", "ActorLab.Testing")]
public sealed class SimulatedFactAttribute(int runs = 100) : FactAttribute, ISimulatedTest
{
    /// <summary>How many schedules.</summary>
    public int Runs => runs;
}

/// <summary>Like <see cref="SimulatedFactAttribute"/>, for a <c>[Theory]</c>. All rows are one test in the editor's list.</summary>
/// <param name="runs">How many schedules each row gets.</param>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer("ActorLab.Testing.SimulatedDiscoverer", "ActorLab.Testing")]
public sealed class SimulatedTheoryAttribute(int runs = 100) : TheoryAttribute, ISimulatedTest
{
    /// <summary>How many schedules each row gets.</summary>
    public int Runs => runs;
}
