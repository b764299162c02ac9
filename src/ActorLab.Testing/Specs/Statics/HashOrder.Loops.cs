using System.Reflection;
using System.Reflection.Emit;
using System.Text;
using Akka.Actor;

namespace ActorLab.Testing;

// Most loops over a collection do the same to each item, and need no order. These rules find the others.
internal sealed partial class HashOrder
{
    private static readonly string[] Appenders = ["Add", "AddRange", "AddLast", "Enqueue", "Push", "Insert", "Append", "AppendLine"];

    private static bool IsOrdered(Type? type) => type is not null && (type.IsArray || type == typeof(StringBuilder)
        || (type.DeclaringType ?? type).Name.Split('`')[0] is "List" or "IList" or "ICollection" or "LinkedList" or "Queue" or "Stack"
            or "ConcurrentQueue" or "ImmutableList" or "IImmutableList" or "ImmutableArray" or "ImmutableQueue" or "ImmutableStack");

    /// <summary>
    /// Whether the <c>foreach</c> that begins here leaves early, fills an ordered collection, remembers one item, numbers its items, or
    /// sends them to an actor that keeps them in their order.
    /// </summary>
    private bool LoopNeedsOrder(Instruction start, HashSet<(Instruction, int)> seen)
    {
        var all = Instruction.AllOf(start.Method);
        var current = all[start.Index..].FirstOrDefault(step => step.Member?.Name == "get_Current");
        var repeat = all[start.Index..].FirstOrDefault(step => step.IsJump && all[step.Index - 1].Member?.Name == "MoveNext"
            && step.Number > start.Offset && step.Number < current?.Offset);
        if (repeat is null)
        {
            return true; // The code moves the enumerator itself.
        }

        var body = all[current!.Index..repeat.Index];
        var helpers = body.Select(step => step.Member).OfType<MethodInfo>().Where(callee => ApplicationCode.Owns(callee.DeclaringType));
        return body.Any(step => Leaves(step) || Remembers(step) || NumbersItems(step, body) || (Appends(step) && IsListUsedInOrder(step)))
            || SendsInOrder(body, current.LoadedType)
            || helpers.SelectMany(Instruction.AllOf).Any(step => !step.Is("ldloc") && Appends(step));

        // An await leaves the method too, but comes back.
        bool Leaves(Instruction step) => step.IsJump && (step.Number > repeat.Offset || step.Number < start.Offset)
            && all[..step.Index].Last(before => !before.Is("nop")).Member?.Name is not ("AwaitUnsafeOnCompleted" or "AwaitOnCompleted");

        bool Remembers(Instruction store) => store.Is("stloc")
            ? LoadsOf(store).Any(load => load.Index > repeat.Index && IsItem(load.LoadedType))
            : store.Is("stfld") && store.Member is FieldInfo field && field.DeclaringType == start.Method.DeclaringType
                && !field.Name.Contains(">5__", StringComparison.Ordinal) && IsItem(field.FieldType);

        bool IsItem(Type? type) => type is { IsPrimitive: false } && (type == typeof(string) || type == current.LoadedType);

        bool IsListUsedInOrder(Instruction load) => !load.Is("ldloc") || !IsOrdered(load.LoadedType)
            || FollowVariable(LoadsOf(load).Where(later => later.Index > repeat.Index), isOriginal: false, seen);
    }

    /// <summary>Recognises <c>workers[next++ % 3]</c>: the loop changes a number, and uses it for more than its next value.</summary>
    private bool NumbersItems(Instruction store, Instruction[] body)
    {
        if (!store.Is("stloc", "stfld", "stsfld"))
        {
            return false;
        }

        // A variable of one pass is written before it is read.
        var loads = Array.FindAll(body, load => load.Is("ldloc", "ldfld", "ldsfld") && IsSameVariable(load, store));
        return loads is [{ LoadedType.IsPrimitive: true } first, ..] && first.Index < store.Index && first.LoadedType != typeof(bool)
            && body.First(step => IsSameVariable(step, store)) == first && store.Member?.Name != "<>1__state"
            && loads.Any(load => !OnlyAccumulates(load, store));
    }

    private static bool IsSameVariable(Instruction one, Instruction other) =>
        other.Member is null ? one.Is("ldloc", "stloc") && one.Number == other.Number : one.Member == other.Member;

    /// <summary>Whether the number goes only into a log, or into its own sum or maximum, which are the same in every order.</summary>
    private bool OnlyAccumulates(Instruction source, Instruction store) => uses.IsOnlyLogged(source) || source.Consumer()?.Step switch
    {
        { } step when step.Is("st") && IsSameVariable(step, store) => true,
        { } step when step.Is("stelem") || step.Member?.DeclaringType?.Name == typeof(Span<>).Name => true, // see Appends
        { } step when step.Is("add", "sub", "conv", "or", "xor", "and") || step.Member?.DeclaringType == typeof(Math) =>
            OnlyAccumulates(step, store),

        // Code that is not optimised passes the old value of "count++" through a variable.
        { } step when step.Is("stloc") => LoadsOf(step).Where(load => load.Index > step.Index).Take(1).All(load =>
            load.Index <= step.Index + 2 && OnlyAccumulates(load, store)),
        _ => false,
    };

    /// <summary>Whether the loop sends one actor messages whose handler adds to a list, or keeps the last of them.</summary>
    private bool SendsInOrder(Instruction[] body, Type? item)
    {
        if (!body.Any(step => step.Member?.Name is "Tell" or "Forward") || body.Any(ChoosesRecipient))
        {
            return false;
        }

        var messages = body.Where(step => step.Code == OpCodes.Newobj).Select(step => step.Member?.DeclaringType)
            .Where(ApplicationCode.Owns).DefaultIfEmpty(item).ToHashSet();
        return uses.Methods.Where(method => Handles(method, messages)).SelectMany(Instruction.AllOf)
            .Any(step => (step.Is("ldfld") && Appends(step)) || IsKept(step));

        bool IsKept(Instruction load) => (messages.Contains(load.LoadedType) || messages.Contains(load.Member?.DeclaringType))
            && load.Consumer() is (var store, false) && store.Is("stfld") && store.Member!.DeclaringType!.IsAssignableTo(typeof(ActorBase));

        static bool ChoosesRecipient(Instruction step) => step.Member is MethodInfo callee
            && callee.Name is not ("get_Sender" or "get_Self" or "get_Parent")
            && (callee.ReturnType.IsAssignableTo(typeof(ICanTell)) || callee.GetParameters().Any(IsOutActor));

        static bool IsOutActor(ParameterInfo part) => part.ParameterType.GetElementType() == typeof(IActorRef);
    }

    /// <summary>A handler has its message as an argument, or in the variable of a pattern.</summary>
    private static bool Handles(MethodBase method, HashSet<Type?> messages) =>
        !method.IsConstructor && (method.DeclaringType!.IsAssignableTo(typeof(ActorBase)) || messages.All(ApplicationCode.Owns))
        && Instruction.AllOf(method).Any(step => step.Is("ldarg", "ldloc") && messages.Contains(step.LoadedType));

    /// <summary>The compiler fills the list of <c>[.. items]</c> through a span.</summary>
    private static bool Appends(Instruction load) => load.Consumer() is (var step, true) && (IsOrdered(load.LoadedType)
        ? step.Is("stelem") || Appenders.Contains(step.Member?.Name)
        : load.LoadedType?.Name == typeof(Span<>).Name && step.Member?.Name == "get_Item");
}
