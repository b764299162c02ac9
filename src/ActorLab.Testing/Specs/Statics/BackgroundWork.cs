using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>Recognises what starts and ends work outside an actor's turns, and what such work does when it is ended.</summary>
internal static class BackgroundWork
{
    private static readonly Type[] Timers = [typeof(System.Threading.Timer), typeof(System.Timers.Timer), typeof(PeriodicTimer)];

    private static readonly string[] Waits = ["Delay", "Sleep", "Wait", "ReadAsync", "ReadAllAsync", "Take", "GetConsuming"];

    /// <summary>Recognises a timer, a thread, <c>async void</c>, and a task that is neither awaited nor piped.</summary>
    public static bool IsStartedBy(Instruction step) => IsTimer(step) || IsCallbackAtStop(step) || step.Member switch
    {
        ConstructorInfo { DeclaringType: var type } => type == typeof(Thread),
        MethodInfo { Name: nameof(ThreadPool.QueueUserWorkItem) or nameof(ThreadPool.UnsafeQueueUserWorkItem) } => true,
        MethodInfo callee when callee.ReturnType == typeof(void) => ApplicationCode.IsInProject(callee.DeclaringType)
            && callee.IsDefined(typeof(AsyncStateMachineAttribute)),
        MethodInfo { Name: not "PipeTo" } => IsTask(step.LoadedType) && IsLetGo(step),
        _ => false,
    };

    public static bool IsTimer(Instruction step) => step.Member is { Name: "add_Elapsed" or "CreateTimer" }
        || (step.Member is ConstructorInfo { DeclaringType: var type } && type == typeof(System.Threading.Timer));

    /// <summary>Recognises a callback that runs because a token is cancelled, or because the actor system ends.</summary>
    public static bool IsCallbackAtStop(Instruction step) => step.Member?.Name is "RegisterOnTermination" or "RegisterOnMemberRemoved"
        || (step.Member is { Name: nameof(CancellationToken.Register) } && step.Member.DeclaringType == typeof(CancellationToken));

    public static bool IsEndedBy(Instruction step) => step.Member is { DeclaringType: var type, Name: var name }
        && ((type == typeof(CancellationTokenSource) && name is "Cancel" or "CancelAsync")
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

    private static bool IsTask(Type? type) => type is not null && (type.IsAssignableTo(typeof(Task)) || type == typeof(ValueTask));

    /// <summary>Whether the task is dropped, or only kept in a field or a collection.</summary>
    private static bool IsLetGo(Instruction call) => call.Consumer()?.Step switch
    {
        { Member: FieldInfo { DeclaringType: { } owner } } => !owner.IsDefined(typeof(CompilerGeneratedAttribute)),
        { Member.Name: nameof(Task.ConfigureAwait) } configured => IsLetGo(configured),
        { Member.Name: "Add" or "Enqueue" } => !Instruction.AllOf(call.Method).Any(step => step.Member?.Name == nameof(Task.WhenAll)),
        var next => next?.Is("pop") == true,
    };
}
