using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Text;
using Akka.Actor;
using Akka.Event;
using Akka.Util.Internal;
using Microsoft.Extensions.Caching.Memory;

namespace ActorLab.Testing;

// The uses of a field that give a node the same results whether it shares the field or not. Each rule is narrow, because a use that
// no rule recognises only leaves a spec undecided, while a rule that is too wide lets a wrong program pass.
internal sealed partial class FieldUses
{
    private static readonly string[] SourcesOfChance =
        ["NewGuid", "CreateVersion7", "Next", "get_Now", "get_UtcNow", "GetUtcNow", "get_Self", "get_Sender", "get_Context", "Increment"];

    /// <summary>Whether the value that an instruction pushes goes only into the text of a log.</summary>
    public bool IsOnlyLogged(Instruction source) =>
        source.Consumer()?.Step is { } step && step.Member?.Name != "ActorOf" && LabelsMadeBy(step)?.All(IsOnlyLogged) == true;

    private static bool IsChance(Instruction step) => step.Member is MethodInfo callee && IsNamed(callee, SourcesOfChance);

    private static bool IsNumber(FieldInfo field) => field.FieldType.IsPrimitive || field.FieldType == typeof(AtomicCounter);

    private static bool IsReadOnly(Type type) => type.Namespace is "System.Collections.Immutable" or "System.Collections.Frozen"
        || type.Name.Contains("ReadOnly", StringComparison.Ordinal) || FieldContents.IsLazy(type);

    private static bool IsLogCall(Instruction? step) => step?.Member is MethodInfo { DeclaringType: { } type } callee
        && callee.ReturnType == typeof(void)
        && (type == typeof(ILoggingAdapter) || type == typeof(LoggingExtensions)
            || type.Namespace is "Microsoft.Extensions.Logging" or "Serilog");

    /// <summary>Recognises <c>new T { X = x }</c>, and <c>X ??= value</c> where the value depends on no argument and no chance.</summary>
    private static bool IsInitialization(Instruction store)
    {
        var before = Instruction.AllOf(store.Method)[..store.Index];
        if (store.Is("stfld") && before.Any(step => step.Code == OpCodes.Newobj && IsInitializedBy(step, store)))
        {
            return true;
        }

        var test = Array.FindLastIndex(before, step => step.Member == store.Member && !IsStore(step));
        return test >= 0
            && before[(test + 1)..] is [var next, .. var rest]
            && next.Is("dup", "brtrue", "ldnull")
            && !((FieldInfo)store.Member!).FieldType.IsValueType
            && rest.Prepend(next).Any(step => step.Code.FlowControl == FlowControl.Cond_Branch && step.Number > store.Offset)
            && !rest.Any(step => step.Is("ldarg") || IsChance(step));
    }

    /// <summary>A new object or array stays on the stack, and each member of its initializer takes a copy.</summary>
    private static bool IsInitializedBy(Instruction source, Instruction store, int above = 0) =>
        source.Consumer(above) is var (copy, _) && copy.Is("dup") && copy.Index > source.Index
        && (copy.Consumer()?.Step == store || IsInitializedBy(copy, store, above: 1));

    /// <summary>The instruction that takes a new array after its initializer.</summary>
    private static Instruction? ReceiverOf(Instruction source, int above = 0)
    {
        var step = source.Consumer(above)?.Step;
        return step?.Is("dup") == true && step.Index > source.Index ? ReceiverOf(step, above: 1) : step;
    }

    /// <summary>
    /// Recognises <c>GetOrAdd</c> or <c>GetOrCreate</c> with a function that sees only the key, and a function of one key that stores its
    /// result only if it has found none. A dictionary of collections or locks is no cache, because its values can change.
    /// </summary>
    private bool FillsCache(Instruction call, MethodBase callee, FieldInfo field)
    {
        var body = Instruction.AllOf(call.Method);
        if (callee.DeclaringType == typeof(CacheExtensions) && callee.Name == "GetOrCreate")
        {
            return IsFixed(callee.GetGenericArguments()[0]) && SeesOnlyKey();
        }

        if (callee.DeclaringType!.GenericTypeArguments is not [var key, var value] || !IsFixed(value))
        {
            return false;
        }

        if (callee.Name == "GetOrAdd")
        {
            return callee.GetParameters() is [_, var factory] && factory.ParameterType != value && SeesOnlyKey();
        }

        var calls = Array.FindAll(body, step => step.Member?.DeclaringType == callee.DeclaringType);
        return calls.LastOrDefault(step => step.Index < call.Index) is { Member.Name: "TryGetValue" or "ContainsKey" } lookUp
            && call.RunsOnlyIfFalse(lookUp) && UsesWhatItFinds(lookUp) && !body[call.Index - 1].Is("ldc")
            && _uses[field].All(IsInThisMethod)
            && call.Method is MethodInfo method && method.ReturnType == value
            && method.GetParameters() is [var parameter] && parameter.ParameterType == key
            && (method.IsStatic || !body.Any(step => step.Is("ldarg.0")))
            && calls.Count(step => IsNamed(step.Member!, Writers)) == 1
            && calls.All(step => step == call || step.Member!.Name is "TryGetValue" or "ContainsKey" or "get_Item")
            && !body.Any(IsChance);

        static bool IsFixed(Type type) => (!FieldContents.IsContainer(type) || type.IsArray || IsReadOnly(type) || ListsMembers(type))
            && type != typeof(SemaphoreSlim) && type != typeof(Lock) && type != typeof(StringBuilder);

        static bool ListsMembers(Type type) => type.GenericTypeArguments is [.., var item] && item.IsAssignableTo(typeof(MemberInfo));

        // A method that only asks whether the key is there finds duplicates, and caches nothing.
        bool UsesWhatItFinds(Instruction lookUp) => lookUp.Member!.Name == "ContainsKey"
            ? calls.Any(step => step.Member!.Name == "get_Item")
            : body.Any(step => step.Is("ldloc") && !step.Is("ldloca") && step.Number == body[lookUp.Index - 1].Number);

        // Any other reader could see which keys have been asked for. A property's field is used through its getter.
        bool IsInThisMethod(Instruction use) => use.Method == call.Method || use.Method.IsConstructor
            || (use.Method.IsSpecialName && _uses[use.Method].All(caller => caller.Method == call.Method));

        bool SeesOnlyKey() => body[..call.Index].LastOrDefault(step => step.Is("ldftn"))?.Member is MethodBase function
            && (function.IsStatic || !FieldContents.FieldsOf(function.DeclaringType!).Any())
            && !Instruction.AllOf(function).Any(IsChance);
    }

    /// <summary>Recognises a method that takes a buffer from a bag, or makes one, and puts only that buffer back.</summary>
    private static bool UsesBufferPool(Instruction load)
    {
        var type = ((FieldInfo)load.Member!).FieldType;
        if ((type != typeof(ConcurrentBag<byte[]>) && type != typeof(ConcurrentBag<char[]>))
            || load.Consumer()?.Step.Member?.DeclaringType != type)
        {
            return false;
        }

        var body = Instruction.AllOf(load.Method);
        var calls = Array.FindAll(body, step => step.Member?.DeclaringType == type);
        return calls is [{ Member.Name: "TryTake" } take, { Member.Name: "Add" } add]
            && Before(take) is var buffer && buffer.Is("ldloca")
            && Before(add).Is("ldloc") && Before(add).Number == buffer.Number
            && Array.FindAll(body, step => step.Is("stloc") && step.Number == buffer.Number) is [var made]
            && Before(made).Is("newarr") && made.RunsOnlyIfFalse(take)
            && !body.Any(step => step.Is("ldelem"));

        Instruction Before(Instruction step) => body[step.Index - 1];
    }

    /// <summary>
    /// Recognises a static method without arguments or result that only fills collections, and has its own flag so that it does so once.
    /// </summary>
    private bool IsOneTimeSetUp(Instruction use)
    {
        if (use.Method is not MethodInfo { IsStatic: true } method || method.ReturnType != typeof(void) || method.GetParameters() is not [])
        {
            return false;
        }

        var body = Instruction.AllOf(method);
        return body.All(step => step.Member is not MethodBase callee || OnlyFills(callee)) && body.Any(Guards);

        static bool OnlyFills(MethodBase callee) => callee.DeclaringType is { } type
            && (type == typeof(Monitor) || type == typeof(Lock) || type == typeof(Lock.Scope) || type == typeof(Math)
                || (FieldContents.IsContainer(type) && (callee.IsConstructor || callee.Name is "Add" or "set_Item")));

        bool Guards(Instruction test) => test.Member is FieldInfo { IsStatic: true } flag && flag.FieldType == typeof(bool)
            && _uses[flag].ToList() is [var first, var store] && first == test
            && store.Method == method && IsStore(store) && store.RunsOnlyIfFalse(test)
            && (use.Member == flag || (FieldContents.IsContainer(((FieldInfo)use.Member!).FieldType) && use.RunsOnlyIfFalse(test)));
    }

    /// <summary>
    /// The instructions that push what a step has made of a number on its way to a log or an actor's name. Nothing comes back from a log,
    /// and a name comes back only in an actor's path.
    /// </summary>
    /// <returns>Null if the step does anything else with the number.</returns>
    private IEnumerable<Instruction>? LabelsMadeBy(Instruction step)
    {
        var body = Instruction.AllOf(step.Method);
        var type = step.Member?.DeclaringType;
        return step.Member?.Name switch
        {
            _ when IsLogCall(step) => [],
            _ when step.Is("stelem")
                && body.Any(made => made.Is("newarr") && IsInitializedBy(made, step) && IsLogCall(ReceiverOf(made))) => [],
            _ when step.Is("box") => [step],
            "ToString" when type!.IsPrimitive => [step],
            "Concat" or "Format" when type == typeof(string) => [step],
            "AppendFormatted" when type == typeof(DefaultInterpolatedStringHandler)
                && body[step.Index..].FirstOrDefault(next => next.Member?.Name == "ToStringAndClear") is { } text => [text],
            "ActorOf" when type!.Assembly == typeof(Props).Assembly =>
                _uses.Where(use => use.Key!.Name == "get_Path").SelectMany(use => use),
            _ => null,
        };
    }
}
