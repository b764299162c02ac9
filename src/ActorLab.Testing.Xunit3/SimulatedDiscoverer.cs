using System.Diagnostics;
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

        var details = TestIntrospectionHelper.GetTestCaseDetails(discoveryOptions, testMethod, factAttribute);
        return new([new SimulatedCase(details.ResolvedTestMethod, details.TestCaseDisplayName, details.UniqueID, factAttribute)]);
    }
}

/// <summary>Runs as xunit's own cases do, except that the test method runs in <c>lab simulate --tests</c>.</summary>
internal sealed class SimulatedCase : XunitTestCase, ISelfExecutingXunitTestCase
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

    public async ValueTask<RunSummary> Run(
        ExplicitOption explicitOption, IMessageBus messageBus, object?[] constructorArguments, ExceptionAggregator aggregator,
        CancellationTokenSource cancellationTokenSource) => await new CaseRunner().Run(
            this, await CreateTests(), messageBus, aggregator, cancellationTokenSource, TestCaseDisplayName, SkipReason, explicitOption,
            constructorArguments);

    private sealed class CaseRunner : XunitTestCaseRunner
    {
        protected override ValueTask<RunSummary> RunTest(XunitTestCaseRunnerContext ctxt, IXunitTest test) => new TestRunner().Run(
            test, ctxt.MessageBus, ctxt.ConstructorArguments, ctxt.ExplicitOption, ctxt.Aggregator.Clone(), ctxt.CancellationTokenSource,
            beforeAfterAttributes: []);
    }

    private sealed class TestRunner : XunitTestRunner
    {
        protected override async ValueTask<TimeSpan> RunTest(XunitTestRunnerContext ctxt)
        {
            var watch = Stopwatch.StartNew();
            await ctxt.Aggregator.RunAsync(async () =>
            {
                var output = await SimulatedTests.Run(ctxt.Test.TestCase.TestClass.Class, ctxt.Test.TestMethod.Method);
                TestContext.Current.TestOutputHelper?.WriteLine(output);
            });
            return watch.Elapsed;
        }
    }
}
