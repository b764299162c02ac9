using System.Diagnostics;
using Xunit.Sdk;

namespace ActorLab.Testing;

/// <summary>Inside a simulation, a simulated test is an ordinary one. Outside, it is a case that starts the simulation.</summary>
internal sealed class SimulatedDiscoverer(IMessageSink diagnostics) : IXunitTestCaseDiscoverer
{
    public IEnumerable<IXunitTestCase> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, ITestMethod testMethod, IAttributeInfo factAttribute)
    {
        if (!SimulatedTests.IsInSimulation)
        {
            return [new SimulatedCase(diagnostics, discoveryOptions, testMethod)];
        }

        return factAttribute is IReflectionAttributeInfo { Attribute: SimulatedTheoryAttribute }
            ? new TheoryDiscoverer(diagnostics).Discover(discoveryOptions, testMethod, factAttribute)
            : new FactDiscoverer(diagnostics).Discover(discoveryOptions, testMethod, factAttribute);
    }
}

/// <summary>Has <c>lab simulate --tests</c> run one test, and reports its verdict to xunit.</summary>
internal sealed class SimulatedCase : XunitTestCase
{
    [Obsolete("Only xunit calls it, to read a case back.")]
    public SimulatedCase()
    {
    }

    public SimulatedCase(IMessageSink diagnostics, ITestFrameworkDiscoveryOptions options, ITestMethod method)
        : base(diagnostics, options.MethodDisplayOrDefault(), options.MethodDisplayOptionsOrDefault(), method)
    {
    }

    public override async Task<RunSummary> RunAsync(
        IMessageSink diagnosticMessageSink, IMessageBus messageBus, object[] constructorArguments, ExceptionAggregator aggregator,
        CancellationTokenSource cancellationTokenSource)
    {
        if (!string.IsNullOrEmpty(SkipReason))
        {
            return await base.RunAsync(diagnosticMessageSink, messageBus, constructorArguments, aggregator, cancellationTokenSource)
                .ConfigureAwait(false);
        }

        var test = new XunitTest(this, DisplayName);
        messageBus.QueueMessage(new TestCaseStarting(this));
        messageBus.QueueMessage(new TestStarting(test));
        var watch = Stopwatch.StartNew();
        var output = "";
        var failures = new ExceptionAggregator(aggregator);
        await failures.RunAsync(async () => output = await Simulate().ConfigureAwait(false)).ConfigureAwait(false);
        var seconds = (decimal)watch.Elapsed.TotalSeconds;
        var failed = failures.HasExceptions ? 1 : 0;
        messageBus.QueueMessage(
            failures.HasExceptions ? new TestFailed(test, seconds, "", failures.ToException()) : new TestPassed(test, seconds, output));
        messageBus.QueueMessage(new TestFinished(test, seconds, output));
        messageBus.QueueMessage(new TestCaseFinished(this, seconds, testsRun: 1, failed, testsSkipped: 0));
        return new RunSummary { Total = 1, Failed = failed, Time = seconds };
    }

    private Task<string> Simulate() => SimulatedTests.Run(TestMethod.TestClass.Class.ToRuntimeType(), Method.ToRuntimeMethod());
}
