using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>Recognises what starts and ends work outside an actor's turns, and what such work does when it is ended.</summary>
internal static class BackgroundWork
{
    private static readonly Type[] Timers = [typeof(System.Threading.Timer), typeof(System.Timers.Timer), typeof(PeriodicTimer)];

    private static readonly string[] Waits = ["Delay", "Sleep", "Wait", "ReadAsync", "ReadAllAsync", "Take", "GetConsuming"];

    /// <summary>These call a function before they return, in an actor's turn, or while a host is built.</summary>
    private static readonly string[] NamespacesThatCallAtOnce =
    [
        "Akka", "Polly", "LanguageExt", "System.Linq", "System.Collections", "System.Text", "System.Runtime", "System.Threading",
        "Microsoft.Extensions.DependencyInjection", "Microsoft.Extensions.Logging", "Microsoft.Extensions.Options",
    ];

    /// <summary>Recognises a timer, a library's callback, a thread, <c>async void</c>, and a task that no answer waits for.</summary>
    public static bool IsStartedBy(Instruction step) => SetsCallback(step) || IsCallbackAtStop(step) || step.Member switch
    {
        ConstructorInfo { DeclaringType: var type } => type == typeof(Thread),
        MethodInfo { Name: nameof(ThreadPool.QueueUserWorkItem) or nameof(ThreadPool.UnsafeQueueUserWorkItem) } => true,
        MethodInfo callee when callee.ReturnType == typeof(void) => ApplicationCode.IsInProject(callee.DeclaringType)
            && callee.IsDefined(typeof(AsyncStateMachineAttribute)),
        MethodInfo { Name: not "PipeTo" } => IsTask(step.LoadedType) && IsLetGo(step),
        _ => false,
    };

    /// <summary>Whether it gives a library a function to call later. Any library may do that, unless it is known not to.</summary>
    public static bool SetsCallback(Instruction step)
    {
        if (step.Member is not MethodBase { DeclaringType: { Namespace: { } space } type } callee || ApplicationCode.Owns(type)
            || step.Code.FlowControl != FlowControl.Call || CountFunctionsOf(callee) == 0)
        {
            return false;
        }

        var callsAtOnce = space == "System" || IsTask(step.LoadedType) || callee.Name.StartsWith("GetOr", StringComparison.Ordinal)
            || NamespacesThatCallAtOnce.Any(start => space.StartsWith(start, StringComparison.Ordinal));
        return !callsAtOnce || Timers.Contains(type) || space == "System.Threading.Tasks.Dataflow"
            || callee.Name is "CreateTimer" or "Subscribe" || callee.Name.StartsWith("Schedule", StringComparison.Ordinal);
    }

    /// <summary>The instructions that name the functions which a call is given.</summary>
    public static IEnumerable<Instruction> FunctionsOf(Instruction call) => Instruction.AllOf(call.Method)[..call.Index]
        .Where(step => step.Is("ldftn", "ldvirtftn")).TakeLast(CountFunctionsOf((MethodBase)call.Member!));

    /// <summary>Recognises a callback that runs because a token is cancelled, or because the actor system ends.</summary>
    public static bool IsCallbackAtStop(Instruction step) => step.Member?.Name is "RegisterOnTermination" or "RegisterOnMemberRemoved"
        || (step.Member is { Name: nameof(CancellationToken.Register) } && step.Member.DeclaringType == typeof(CancellationToken));

    public static bool IsEndedBy(Instruction step) => step.Member is { DeclaringType: var type, Name: var name }
        && ((type == typeof(CancellationTokenSource) && name is "Cancel" or "CancelAsync")
            || (type == typeof(ICancelable) && name == nameof(ICancelable.Cancel)) || name == "CancelIfNotNull"
            || (Timers.Contains(type) && name is "Dispose" or "DisposeAsync" or "Stop"));

    /// <summary>Whether the instruction waits without a token, so that its work goes on after it was cancelled.</summary>
    public static bool IgnoresCancellation(Instruction step)
    {
        if (!IsWait(step))
        {
            return false;
        }

        // An omitted token is a variable that the compiler has just cleared.
        var before = Instruction.AllOf(step.Method)[..step.Index];
        return ((MethodInfo)step.Member!).GetParameters().LastOrDefault()?.ParameterType != typeof(CancellationToken)
            || before is [.., { Member.Name: "get_None" }] or [.., { Code.Name: "initobj" }, _];
    }

    /// <summary>
    /// Whether the instruction may run because its work was cancelled: in a <c>finally</c> block, in or after a <c>catch</c> block, or
    /// after a look at the token. The compiler puts a loop's condition after its body, so the body does not count.
    /// </summary>
    public static bool MayFollowCancellation(Instruction step) => IsInFinally(step)
        || HandlersOf(step).Any(handler => handler.Flags != ExceptionHandlingClauseOptions.Finally && step.Offset >= handler.HandlerOffset)
        || Instruction.AllOf(step.Method)[..step.Index]
            .Any(before => before.Member?.Name is "get_IsCancellationRequested" or nameof(PeriodicTimer.WaitForNextTickAsync));

    public static bool IsInFinally(Instruction step) => HandlersOf(step).Any(handler =>
        handler.Flags == ExceptionHandlingClauseOptions.Finally
        && step.Offset >= handler.HandlerOffset && step.Offset < handler.HandlerOffset + handler.HandlerLength);

    /// <summary>Whether the instruction waits inside a loop.</summary>
    public static bool Repeats(Instruction step) => step.Member?.Name is "ReadAllAsync" or "GetConsumingEnumerable"
        || (IsWait(step) && Instruction.AllOf(step.Method)[step.Index..].Any(after => after.IsJump && after.Number <= step.Offset));

    private static bool IsWait(Instruction step) => step.Member is MethodInfo { DeclaringType.Namespace: { } space } callee
        && (space.StartsWith("System.Threading", StringComparison.Ordinal) || space == "System.Collections.Concurrent")
        && Waits.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal));

    private static IList<ExceptionHandlingClause> HandlersOf(Instruction step) => step.Method.GetMethodBody()!.ExceptionHandlingClauses;

    private static int CountFunctionsOf(MethodBase callee) =>
        callee.GetParameters().Count(parameter => parameter.ParameterType.IsSubclassOf(typeof(Delegate)));

    /// <summary>Whether a message is told on the same path as the instruction, and so does not wait for its task.</summary>
    private static bool IsBesideTell(Instruction step)
    {
        var body = Instruction.AllOf(step.Method);
        return body[step.Index..].TakeWhile(GoesOn).Concat(Enumerable.Reverse(body[..step.Index]).TakeWhile(GoesOn))
            .Any(other => other.Member?.Name == "Tell");

        static bool GoesOn(Instruction other) => other.Code.FlowControl is not (FlowControl.Branch or FlowControl.Return);
    }

    private static bool IsTask(Type? type) => type is not null && (type.IsAssignableTo(typeof(Task)) || type == typeof(ValueTask));

    /// <summary>Whether the task is dropped, only kept in a field or a collection, or piped while the actor answers at once.</summary>
    private static bool IsLetGo(Instruction call) => call.Consumer()?.Step switch
    {
        { Member: FieldInfo { DeclaringType: { } owner } } => !owner.IsDefined(typeof(CompilerGeneratedAttribute)),
        { Member.Name: nameof(Task.ConfigureAwait) } configured => IsLetGo(configured),
        { Member.Name: "PipeTo" } piped => IsBesideTell(piped),
        { Member.Name: "Add" or "Enqueue" } => !Instruction.AllOf(call.Method).Any(step => step.Member?.Name == nameof(Task.WhenAll)),
        var next => next?.Is("pop") == true,
    };
}
