using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace ActorLab.Testing;

/// <summary>Inside a simulation, a simulated test is an ordinary one. Outside, it is a case that starts the simulation.</summary>
internal sealed class SimulatedDiscoverer : IXunitTestCaseDiscoverer
{
    public ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute)
    {
        if (SimulatedTests.IsInSimulation)
        {
            return factAttribute is ITheoryAttribute
                ? new TheoryDiscoverer().Discover(discoveryOptions, testMethod, factAttribute)
                : new FactDiscoverer().Discover(discoveryOptions, testMethod, factAttribute);
        }

        var name = factAttribute.DisplayName ?? $"{testMethod.TestClass.TestClassName}.{testMethod.MethodName}";
        return new([new SimulatedCase(testMethod, name, UniqueIDGenerator.ForTestCase(testMethod.UniqueID, null, null), factAttribute)]);
    }
}

/// <summary>Runs as xunit's own cases do, except that the test method runs in <c>lab simulate --tests</c>.</summary>
/// <remarks>The runners of xunit.v3 differ between its versions 3 and 4, so this only gives them another method to call.</remarks>
internal sealed class SimulatedCase : XunitTestCase
{
    [Obsolete("Only xunit calls it, to read a case back.")]
    public SimulatedCase()
    {
    }

    public SimulatedCase(IXunitTestMethod method, string displayName, string id, IFactAttribute fact)
        : base(
            method, displayName, id, fact.Explicit, fact.SkipExceptions, fact.Skip, fact.SkipType, fact.SkipUnless, fact.SkipWhen,
            method.Traits.ToDictionary(trait => trait.Key, trait => trait.Value.ToHashSet(), StringComparer.OrdinalIgnoreCase),
            testMethodArguments: null, fact.SourceFilePath, fact.SourceLineNumber)
    {
    }

    /// <summary>It is static, so the test's class is created only in the simulation.</summary>
    public static async Task Simulate(Type tests, MethodInfo method)
    {
        var output = await SimulatedTests.Run(tests, method);
        TestContext.Current.TestOutputHelper?.WriteLine(output);
    }

    public override ValueTask<IReadOnlyCollection<IXunitTest>> CreateTests()
    {
        var simulate = new XunitTestMethod(TestClass, typeof(SimulatedCase).GetMethod(nameof(Simulate))!, [], TestMethod.UniqueID);
        var traits = Traits.ToDictionary(trait => trait.Key, IReadOnlyCollection<string> (trait) => trait.Value);
        var test = new XunitTest(
            this, simulate, Explicit, SkipReason, SkipType, SkipUnless, SkipWhen, TestCaseDisplayName, testIndex: 0, traits, timeout: null,
            [((XunitTestClass)TestClass).Class, ((XunitTestMethod)TestMethod).Method]); // xunit.v3 4 has moved these between interfaces
        return new([test]);
    }
}
