using System.Diagnostics;
using Akka.Actor;
using Akka.TestKit;

namespace ActorLab.Testing;

// The assertions of Akka's TestKit, under Akka's names, each on the node that runs the script.
public abstract partial class MultiNodeLabSpec
{
    /// <summary>When the innermost <see cref="WithinAsync"/> ends, as a <see cref="Stopwatch"/> timestamp.</summary>
    private static readonly AsyncLocal<long?> WithinEnds = new();

    /// <summary>Akka's test kit on this node, for the assertions that the spec does not have itself, such as <c>EventFilter</c>.</summary>
    protected TestKitBase Kit => Current.Node.Kit;

    /// <summary>This node's test actor. Pass it to <c>Tell</c>, unless the spec has <see cref="SpecOptions.ImplicitSender"/>.</summary>
    protected IActorRef TestActor => Kit.TestActor;

    /// <summary>The time that is left in <see cref="WithinAsync"/>; null outside it.</summary>
    private static TimeSpan? TimeLeft =>
        WithinEnds.Value is { } end ? Stopwatch.GetElapsedTime(Math.Min(Stopwatch.GetTimestamp(), end - 1), end) : null;

    /// <summary>Retries an assertion until it passes: by default for 15 seconds, or until <see cref="WithinAsync"/> ends.</summary>
    protected static Task AwaitAssertAsync(Action assertion, TimeSpan? duration = null) =>
        Patience.AwaitAssert(assertion, duration ?? TimeLeft);

    /// <inheritdoc cref="AwaitAssertAsync(Action, TimeSpan?)"/>
    protected static Task AwaitAssertAsync(Func<Task> assertion, TimeSpan? duration = null) =>
        Patience.AwaitAssert(assertion, duration ?? TimeLeft);

    /// <summary>Waits until a condition is true, for as long as <see cref="AwaitAssertAsync(Action, TimeSpan?)"/> would.</summary>
    protected static Task AwaitConditionAsync(Func<bool> condition, TimeSpan? max = null) =>
        AwaitAssertAsync(() => Assert.True(condition(), "The condition is false."), max);

    /// <summary>Runs steps that must end in this time. A wait inside them that has no limit gets the time that is left.</summary>
    /// <exception cref="SpecFailure">They took longer.</exception>
    protected static async Task WithinAsync(TimeSpan max, Func<Task> action)
    {
        var end = Stopwatch.GetTimestamp() + (long)(max.TotalSeconds * Stopwatch.Frequency);
        WithinEnds.Value = Math.Min(end, WithinEnds.Value ?? end);
        await Patience.Within(max, action);
    }

    /// <summary>Creates one of Akka's test probes on this node.</summary>
    protected TestProbe CreateTestProbe()
    {
        // A new probe installs a context of its own, which would keep the implicit sender of a node that has since restarted.
        var context = SynchronizationContext.Current;
        var probe = Kit.CreateTestProbe();
        SynchronizationContext.SetSynchronizationContext(context);
        return probe;
    }

    /// <summary>Expects a message of this type at <see cref="TestActor"/> within 20 seconds, and returns it.</summary>
    protected async Task<T> ExpectMsgAsync<T>() => await Kit.ExpectMsgAsync<T>(TimeLeft);

    /// <summary>Expects this message at <see cref="TestActor"/> within 20 seconds.</summary>
    protected async Task<T> ExpectMsgAsync<T>(T message) => await Kit.ExpectMsgAsync(message, TimeLeft);

    /// <summary>Expects a message of this type that satisfies a condition at <see cref="TestActor"/> within 20 seconds.</summary>
    protected async Task<T> ExpectMsgAsync<T>(Predicate<T> isMessage) => await Kit.ExpectMsgAsync(isMessage, TimeLeft);

    /// <summary>Expects a message of this type at <see cref="TestActor"/> within this time, and returns it.</summary>
    protected async Task<T> ExpectMsgAsync<T>(TimeSpan? duration) => await Kit.ExpectMsgAsync<T>(duration ?? TimeLeft);

    /// <summary>Expects this message at <see cref="TestActor"/> within this time.</summary>
    protected async Task<T> ExpectMsgAsync<T>(T message, TimeSpan timeout) => await Kit.ExpectMsgAsync(message, timeout);

    /// <summary>Expects a message of this type that satisfies a condition at <see cref="TestActor"/> within this time.</summary>
    protected async Task<T> ExpectMsgAsync<T>(Predicate<T> isMessage, TimeSpan timeout) => await Kit.ExpectMsgAsync(isMessage, timeout);

    /// <summary>Expects that nothing arrives at <see cref="TestActor"/> for this long.</summary>
    protected async Task ExpectNoMsgAsync(TimeSpan duration) => await Kit.ExpectNoMsgAsync(duration);

    /// <summary>Makes <see cref="TestActor"/> watch an actor, and returns that actor.</summary>
    protected Task<IActorRef> WatchAsync(IActorRef actor) => Kit.WatchAsync(actor);

    /// <summary>Expects the end of a watched actor, by default within 20 seconds.</summary>
    protected async Task<Terminated> ExpectTerminatedAsync(IActorRef target, TimeSpan? timeout = null) =>
        await Kit.ExpectTerminatedAsync(target, timeout ?? TimeLeft);
}
