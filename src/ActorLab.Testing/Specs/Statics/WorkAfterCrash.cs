using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>
/// A real crash ends all work of a node. In a spec the process lives on: the node's actors run <c>PostStop</c>, its services are disposed
/// of, and its tasks, timers and threads go on. Skipping the first two would leave ports and files open, and nothing can stop the rest.
/// This finds such code that may store something.
/// </summary>
/// <param name="code">Follows calls.</param>
/// <param name="actors">The classes of the crashed node's actors.</param>
/// <param name="services">The classes of its services.</param>
/// <param name="methods">All that it may have run.</param>
internal sealed class WorkAfterCrash(
    ApplicationCode code, IEnumerable<Type> actors, IEnumerable<Type> services, IReadOnlyCollection<MethodBase> methods)
{
    private static readonly Type[] Timers = [typeof(System.Threading.Timer), typeof(System.Timers.Timer), typeof(PeriodicTimer)];

    public IEnumerable<LateWrite> Find() =>
    [
        .. MethodsNamed(actors, "PostStop").SelectMany(stop => WritesAtStop(stop, StoreCalls.MayStore)),
        .. MethodsNamed(services, "Dispose", "DisposeAsync").SelectMany(stop => WritesAtStop(stop, StoreCalls.WritesOutsideProcess)),
        .. methods.SelectMany(Instruction.AllOf).SelectMany(WritesInBackground),
    ];

    private static IEnumerable<MethodBase> MethodsNamed(IEnumerable<Type> types, params string[] names) =>
        from type in types.SelectMany(ApplicationCode.WithBases)
        from name in names
        select type.GetMethod(name, ApplicationCode.DeclaredInstance, []) into method
        where method is not null
        select method;

    /// <summary>Recognises a timer, a thread, an <c>async void</c> call, and a task that is neither awaited nor piped.</summary>
    private static bool StartsBackgroundWork(Instruction step) => step.Member switch
    {
        _ when !ApplicationCode.IsInProject(step.Method.DeclaringType) || ApplicationCode.IsTest(step.Method.DeclaringType!) => false,
        ConstructorInfo { DeclaringType: var type } => type == typeof(System.Threading.Timer) || type == typeof(Thread),
        MethodInfo { Name: "add_Elapsed" or "CreateTimer" or nameof(ThreadPool.QueueUserWorkItem) } => true,
        MethodInfo callee when callee.ReturnType == typeof(void) =>
            step.Is("call") && ApplicationCode.IsInProject(callee.DeclaringType) && callee.IsDefined(typeof(AsyncStateMachineAttribute)),
        MethodInfo { Name: not "PipeTo" } when step.LoadedType?.IsAssignableTo(typeof(Task)) == true =>
            step.Consumer()?.Step is { } next && (next.Is("pop")
                || (next.Is("stfld") && !next.Member!.DeclaringType!.IsDefined(typeof(CompilerGeneratedAttribute)))),
        _ => false,
    };

    private static bool EndsBackgroundWork(Instruction step) => step.Member is { DeclaringType: var type, Name: var name }
        && ((type == typeof(CancellationTokenSource) && name is "Cancel" or "CancelAsync")
            || (Timers.Contains(type) && name is "Dispose" or "DisposeAsync" or "Stop"));

    private IEnumerable<LateWrite> WritesAtStop(MethodBase stop, Func<Instruction, bool> stores) =>
        from step in StepsFrom([stop])
        where stores(step) || (StoreCalls.ClosesBuffer(step) && LeavesBufferUnflushed(stop.DeclaringType!))
        select new LateWrite(stop, step.Member!, IsInBackground: false);

    private bool LeavesBufferUnflushed(Type owner) => StepsOf(owner) is var steps
        && steps.Any(StoreCalls.FillsBuffer) && !steps.Any(StoreCalls.FlushesBuffer);

    /// <summary>Work that tells an actor when it is done is waited for, and work that its owner ends when it stops is over.</summary>
    private IEnumerable<LateWrite> WritesInBackground(Instruction start)
    {
        if (!StartsBackgroundWork(start))
        {
            return [];
        }

        var callee = (MethodBase)start.Member!;
        var takesFunction = callee.GetParameters().Any(parameter => parameter.ParameterType.IsSubclassOf(typeof(Delegate)));
        var functions = Instruction.AllOf(start.Method)[..start.Index].Where(step => takesFunction && step.Is("ldftn")).TakeLast(1);
        var work = StepsFrom([callee, .. functions.Select(step => step.Member).OfType<MethodBase>()]).Append(start).ToList();
        if (work.Any(step => step.Member?.Name is "Tell" or "PipeTo") || IsEndedAtStop(start.Method))
        {
            return [];
        }

        return work.Where(StoreCalls.WritesOutsideProcess).Select(step => new LateWrite(start.Method, step.Member!, IsInBackground: true));
    }

    private bool IsEndedAtStop(MethodBase starter)
    {
        var owner = starter.DeclaringType!;
        while (owner is { Name: ['<', ..], DeclaringType: { } outer })
        {
            owner = outer;
        }

        return StepsFrom(MethodsNamed([owner], "PostStop", "Dispose", "DisposeAsync")).Any(EndsBackgroundWork);
    }

    private List<Instruction> StepsOf(Type owner) => StepsFrom(owner.GetMembers(ApplicationCode.DeclaredInstance).OfType<MethodBase>());

    private List<Instruction> StepsFrom(IEnumerable<MethodBase> entries) => [.. code.ReachedFrom(entries).SelectMany(Instruction.AllOf)];

    /// <param name="Method">It runs after the crash, or has started work that does.</param>
    /// <param name="Store">The method or field that may store something.</param>
    /// <param name="IsInBackground">Whether a task, a timer or a thread does that.</param>
    internal sealed record LateWrite(MethodBase Method, MemberInfo Store, bool IsInBackground);
}
