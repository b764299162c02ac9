using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Testing;

/// <summary>
/// A real crash ends all work of a node. In a spec the process lives on: the node's actors run <c>PostStop</c>, its services are disposed
/// of, and its tasks, timers and threads go on. Skipping the first two would leave ports and files open, and nothing can stop the rest.
/// This finds such code that may store something.
/// </summary>
/// <param name="code">Follows calls.</param>
/// <param name="services">The classes and interfaces of the services that the crashed node's host has made.</param>
/// <param name="methods">All that the node may have run.</param>
/// <param name="doubles">The classes of the objects that the spec gives to all nodes.</param>
internal sealed class WorkAfterCrash(
    ApplicationCode code, IEnumerable<Type> services, IReadOnlyCollection<MethodBase> methods, IReadOnlyCollection<Type> doubles)
{
    /// <summary>After a graceful stop, only the work that nothing ends is late.</summary>
    public IEnumerable<LateWrite> FindAfterStop() => methods.SelectMany(Instruction.AllOf)
        .Where(step => BackgroundWork.IsStartedBy(step) && !BackgroundWork.IsCallbackAtStop(step) && !IsEndedAtStop(step.Method))
        .SelectMany(WritesInBackground);

    public IEnumerable<LateWrite> Find() =>
    [
        .. Named("PostStop", "AroundPostStop").SelectMany(stop => WritesAtStop(stop, StoreCalls.MayStore)),
        .. Disposals().Where(IsOfService).SelectMany(stop => WritesAtStop(stop, WritesOutsideNode)),
        .. Named("ExecuteAsync").Where(run => run.DeclaringType!.IsAssignableTo(typeof(BackgroundService))).SelectMany(WritesOfService),
        .. methods.SelectMany(Instruction.AllOf).Where(BackgroundWork.IsStartedBy).SelectMany(WritesInBackground),
        .. methods.SelectMany(Instruction.AllOf).Where(StoreCalls.MakesBufferedSink)
            .Select(step => new LateWrite(step.Method, step.Member!, IsInBackground: true)),
    ];

    /// <summary>Whether a service's <c>StopAsync</c> does no more than a real crash: it closes files and ports, and ends work.</summary>
    public bool OnlyClosesAtStop(Type service) => MethodsOf(service, nameof(IHostedService.StopAsync)).FirstOrDefault() is { } stop
        && StepsFrom([stop]) is var steps
        && steps.Any(step => StoreCalls.Closes(step) || BackgroundWork.IsEndedBy(step))
        && !steps.Any(step => step.Member?.DeclaringType?.Namespace?.Split('.')[0] == "Akka")
        && !WritesAtStop(stop, WritesOutsideNode).Any();

    private static IEnumerable<MethodBase> MethodsOf(Type owner, params string[] names) =>
        ApplicationCode.WithBases(owner).SelectMany(type => type.GetMethods(ApplicationCode.DeclaredInstance))
            .Where(method => names.Contains(method.Name));

    private IEnumerable<MethodBase> Named(params string[] names) => methods.Where(method => names.Contains(method.Name.Split('.')[^1]));

    private IEnumerable<MethodBase> Disposals() => Named("Dispose", "DisposeAsync")
        .Where(method => method.DeclaringType is { } type
            && !type.IsDefined(typeof(CompilerGeneratedAttribute)) && !ApplicationCode.IsTest(type));

    private bool IsOfService(MethodBase method) =>
        services.Any(service => service.IsAssignableTo(method.DeclaringType) || service.IsAssignableFrom(method.DeclaringType));

    private bool WritesOutsideNode(Instruction step) => StoreCalls.WritesOutsideProcess(step) || StoreCalls.WritesTo(doubles, step);

    private IEnumerable<LateWrite> WritesAtStop(MethodBase stop, Func<Instruction, bool> stores)
    {
        var steps = StepsFrom([stop]);
        var writes = steps.Where(step => stores(step) || (StoreCalls.ClosesBuffer(step) && WritesByClosing(stop.DeclaringType!)));

        // A call through IDisposable does not say whose Dispose it runs. One in a finally block belongs to foreach or using.
        if (steps.Any(step => StoreCalls.Closes(step) && step.Member!.DeclaringType!.IsInterface && !BackgroundWork.IsInFinally(step)))
        {
            writes = writes.Concat(StepsFrom(Disposals()).Where(WritesOutsideNode));
        }

        return writes.Select(step => new LateWrite(stop, step.Member!, IsInBackground: false));
    }

    private bool WritesByClosing(Type owner)
    {
        var steps = StepsFrom(owner.GetMembers(ApplicationCode.DeclaredInstance).OfType<MethodBase>());
        return (steps.Any(StoreCalls.FillsBuffer) && !steps.Any(StoreCalls.FlushesBuffer)) || steps.Any(StoreCalls.AsksToDeleteOnClose);
    }

    /// <summary>Disposing of a <see cref="BackgroundService"/> cancels its token.</summary>
    private IEnumerable<LateWrite> WritesOfService(MethodBase run) =>
        WritesAfterCancellation(StepsFrom([run])).Select(step => new LateWrite(run, step.Member!, IsInBackground: true));

    private IEnumerable<LateWrite> WritesInBackground(Instruction start)
    {
        var owner = start.Method.DeclaringType!;
        if (!ApplicationCode.IsInProject(owner) || ApplicationCode.IsTest(owner))
        {
            return [];
        }

        // The call that hands a callback to a library runs at once, so it is not part of the later work.
        List<Instruction> entries = [.. BackgroundWork.FunctionsOf(start), .. BackgroundWork.SetsCallback(start) ? [] : new[] { start }];
        var work = StepsFrom(entries.Select(step => step.Member).OfType<MethodBase>()).Concat(entries).ToList();
        return LateWritesOf(start, work).Select(step => new LateWrite(start.Method, step.Member!, IsInBackground: true));
    }

    private IEnumerable<Instruction> LateWritesOf(Instruction start, List<Instruction> work)
    {
        if (BackgroundWork.IsCallbackAtStop(start))
        {
            return work.Where(WritesOutsideNode);
        }

        if (IsEndedAtStop(start.Method))
        {
            return BackgroundWork.SetsCallback(start) ? [] : WritesAfterCancellation(work);
        }

        // Work that runs once, and tells an actor when it is done, is waited for.
        var runsOnce = !BackgroundWork.SetsCallback(start) && !work.Any(BackgroundWork.Repeats);
        var lastReport = work.FindLastIndex(step => step.Member?.Name is "Tell" or "PipeTo");
        return runsOnce && lastReport >= 0
            ? work.Skip(lastReport).TakeWhile(step => step.Method == work[lastReport].Method).Where(LeadsToWrite)
            : work.Where(WritesOutsideNode);
    }

    /// <summary>A write that is under way when its work is cancelled could also have ended just before a real crash.</summary>
    private IEnumerable<Instruction> WritesAfterCancellation(List<Instruction> work) => work.Any(BackgroundWork.IgnoresCancellation)
        ? work.Where(WritesOutsideNode)
        : work.Where(step => step.Member is MethodInfo && BackgroundWork.MayFollowCancellation(step) && LeadsToWrite(step));

    private bool LeadsToWrite(Instruction step) =>
        WritesOutsideNode(step) || (step.Member is MethodInfo callee && StepsFrom([callee]).Any(WritesOutsideNode));

    private bool IsEndedAtStop(MethodBase starter)
    {
        var owner = starter.DeclaringType!;
        while (owner is { Name: ['<', ..], DeclaringType: { } outer })
        {
            owner = outer;
        }

        var stops = MethodsOf(owner, "PostStop", "Dispose", "DisposeAsync");
        if (owner.IsAssignableTo(typeof(IHostedService)) && OnlyClosesAtStop(owner))
        {
            stops = stops.Concat(MethodsOf(owner, nameof(IHostedService.StopAsync)));
        }

        return owner.IsAssignableTo(typeof(BackgroundService)) || StepsFrom(stops).Any(BackgroundWork.IsEndedBy);
    }

    private List<Instruction> StepsFrom(IEnumerable<MethodBase> entries) => [.. code.ReachedFrom(entries).SelectMany(Instruction.AllOf)];

    /// <param name="Method">It runs after the crash, or has started work that does.</param>
    /// <param name="Store">The method or field that may store something.</param>
    /// <param name="IsInBackground">Whether a task, a timer or a thread does that.</param>
    internal sealed record LateWrite(MethodBase Method, MemberInfo Store, bool IsInBackground);
}
