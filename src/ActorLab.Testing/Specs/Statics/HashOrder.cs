using System.Collections.Immutable;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>
/// An immutable hash collection lists its items by their hash codes, and those of strings differ in every process. This follows such a
/// collection, and the queries and lists that are made from it, to a use whose result depends on that order. A use of a query or a list
/// that it does not know counts as one.
/// </summary>
internal sealed partial class HashOrder(FieldUses uses)
{
    private static readonly Type[] Collections =
    [
        typeof(ImmutableHashSet<>), typeof(ImmutableHashSet<>.Builder), typeof(IImmutableSet<>),
        typeof(ImmutableDictionary<,>), typeof(ImmutableDictionary<,>.Builder), typeof(IImmutableDictionary<,>),
    ];

    private static readonly string[] IgnoreOrder =
    [
        "Count", "LongCount", "get_Count", "get_Length", "get_IsEmpty", "Sum", "Average", "Min", "Max", "Any", "All", "Contains",
        "ContainsKey", "TryGetValue", "GetValueOrDefault", "Single", "SingleOrDefault", "Order", "OrderDescending",
        "Sort", "WhenAll", "Add", "Remove", "SetEquals", "IsSubsetOf", "IsSupersetOf", "Overlaps", "ExceptWith",
    ];

    private static readonly string[] KeepOrder =
    [
        "Where", "Select", "SelectMany", "Cast", "OfType", "AsEnumerable", "Distinct", "Concat", "Append",
        "Prepend", "Except", "Intersect", "Union", "Reverse", "GroupBy", "ToList", "ToArray", "ToHashSet", "ToDictionary",
        "ToImmutableList", "ToImmutableArray", "op_Implicit", ".ctor",
    ];

    private static readonly string[] SortByKey = ["OrderBy", "OrderByDescending", "ThenBy", "ThenByDescending"];

    private static readonly string[] Comparers =
        ["op_Equality", "op_Inequality", "Equals", "SequenceEqual", "HashData", "ComputeHash", "Hash", "HashToUInt32", "StringHash"];

    /// <summary>Whether the instruction pushes such a collection, and a result depends on its order.</summary>
    public bool Matters(Instruction step) =>
        (IsByHash(step.LoadedType) && Follow(step, isOriginal: true, [])) || ComparesSerialized(step);

    /// <summary>Recognises a checksum of a serialized value that has such a collection. Sending the value is harmless.</summary>
    private bool ComparesSerialized(Instruction load) =>
        load.Consumer()?.Step is { Member.Name: var name } serializer
        && (name.StartsWith("Serialize", StringComparison.Ordinal) || name == "ToBinary")
        && HasHashCollection(load.LoadedType, [])
        && uses.Of(load.Method).Append(serializer).SelectMany(call => Instruction.AllOf(call.Method)[call.Index..])
            .Any(step => Comparers.Contains(step.Member?.Name));

    private static bool HasHashCollection(Type? type, HashSet<Type> seen) => type is not null && seen.Add(type)
        && (IsByHash(type) || type.GenericTypeArguments.Concat(FieldContents.FieldsOf(type).Select(field => field.FieldType))
            .Append(type.GetElementType()).Any(part => HasHashCollection(part, seen)));

    private static bool IsByHash(Type? type) => type is { IsGenericType: true, GenericTypeArguments: [var key, ..] }
        && Collections.Contains(type.GetGenericTypeDefinition()) && HasText(key, []);

    /// <summary>A record or a tuple makes its hash code from those of its fields.</summary>
    private static bool HasText(Type type, HashSet<Type> seen) => type == typeof(string)
        || (seen.Add(type) && type.GetMethod(nameof(GetHashCode), [])?.DeclaringType is { } owner && owner != typeof(object)
            && (type.IsAssignableTo(typeof(ITuple)) ? type.GenericTypeArguments : FieldContents.FieldsOf(type).Select(f => f.FieldType))
            .Any(part => HasText(part, seen)));

    /// <summary>Whether it is a collection that keeps no order of insertion, or the class that makes one.</summary>
    private static bool ForgetsOrder(Type type) => type.Namespace is "System.Collections.Immutable" or "System.Collections.Generic"
        && (type.DeclaringType ?? type).Name is var name
        && (name.Contains("Sorted", StringComparison.Ordinal) || name.Split('`')[0]
            is "ImmutableHashSet" or "ImmutableDictionary" or "IImmutableSet" or "IImmutableDictionary");

    private static IEnumerable<Instruction> LoadsOf(Instruction local) =>
        Instruction.AllOf(local.Method).Where(load => load.Is("ldloc") && load.Number == local.Number);

    /// <summary>The code behind an interface or a delegate is checked by itself, if its parameter has the collection's own type.</summary>
    private static bool IsUnknownCode(MethodBase callee) => !callee.IsConstructor
        && ((callee.IsAbstract && ApplicationCode.Owns(callee.DeclaringType)) || callee.DeclaringType!.IsSubclassOf(typeof(Delegate)));

    /// <summary>Recognises <c>First(item => item == wanted)</c>, which only one item can satisfy.</summary>
    private static bool LooksUpOneItem(Instruction call, MethodBase callee) =>
        callee.Name is "First" or "FirstOrDefault" && callee.GetParameters() is [_, { Name: "predicate" }]
        && Instruction.AllOf(call.Method)[..call.Index].LastOrDefault(step => step.Is("ldftn"))?.Member is MethodBase predicate
        && Instruction.AllOf(predicate) is var body && !body.Any(step => step.Is("ceq"))
        && body.Select(step => step.Member).OfType<MethodBase>().Select(used => used.Name).ToList()
            is ["op_Equality"] or ["get_Key", "op_Equality"];

    /// <summary>Whether each item has its own key, as in <c>OrderBy(name => name)</c> or <c>OrderBy(pair => pair.Key)</c>.</summary>
    private static bool SortsByUniqueKey(Instruction call)
    {
        if (Instruction.AllOf(call.Method)[..call.Index].LastOrDefault(step => step.Is("ldftn"))?.Member is not MethodBase key)
        {
            return false;
        }

        var breaksTies = call.Member!.Name.StartsWith("ThenBy", StringComparison.Ordinal);
        return Instruction.AllOf(key).Where(step => !step.Is("nop", "ldarg", "ret", "constrained"))
            .All(step => step.Member?.Name is "get_Key" or "get_Id" or nameof(ToString) || (breaksTies && step.Member?.Name == "get_Name"));
    }

    /// <param name="source">Pushes the value.</param>
    /// <param name="isOriginal">Whether the value is the hash collection itself, which may be stored or sent anywhere.</param>
    /// <param name="seen">Ends circles.</param>
    /// <param name="above">How many values the source pushes above it.</param>
    private bool Follow(Instruction source, bool isOriginal, HashSet<(Instruction, int)> seen, int above = 0)
    {
        // A later load that has the collection's own type is checked by itself, so that the message names its method.
        var isCheckedElsewhere = seen.Count > 0 && IsByHash(source.LoadedType);
        if (isCheckedElsewhere || !seen.Add((source, above)) || uses.IsOnlyLogged(source) || source.Operand(above) is not var (step, place))
        {
            return false;
        }

        return step switch
        {
            _ when step.Is("pop", "brtrue", "brfalse", "ldlen") || (step.Is("stelem") && place == 0) => false,
            _ when step.Is("dup") => FollowAll([step]) || Follow(step, isOriginal, seen, above: 1),
            _ when step.Is("castclass", "isinst", "box") => FollowAll([step]),
            _ when step.Is("stloc") => FollowVariable(LoadsOf(step), isOriginal, seen),
            _ when step.Is("stfld", "stsfld") => FollowVariable(uses.Of(step.Member), isOriginal, seen),
            _ when step.Is("ret") => FollowAll(uses.Of(step.Method)) || (!isOriginal && uses.HasUnseenCallers(step.Method)),
            { Member: MethodBase callee } when ApplicationCode.Owns(callee.DeclaringType) && !callee.IsAbstract =>
                (!isOriginal && callee.IsConstructor) || FollowAll(Instruction.AllOf(callee)
                    .Where(load => load.Is("ldarg") && load.Number == place + (step.Is("newobj") ? 1 : 0))),
            { Member: MethodBase callee } when IsUnknownCode(callee) && place > 0 =>
                !IsByHash(callee.GetParameters()[place - 1].ParameterType),
            { Member: MethodBase callee } => FollowCall(step, callee, place == 0, isOriginal, seen)
                ?? (!isOriginal || callee.GetParameters().Any(parameter => parameter.ParameterType.Name == "IEnumerable`1")),
            _ => !isOriginal,
        };

        bool FollowAll(IEnumerable<Instruction> loads) => loads.Any(load => Follow(load, isOriginal, seen));
    }

    /// <summary>A list that is sorted in place has lost the order, unless a function compares its items and may find two equal.</summary>
    private bool FollowVariable(IEnumerable<Instruction> loads, bool isOriginal, HashSet<(Instruction, int)> seen) =>
        !loads.Any(load => load.Consumer()?.Step.Member is MethodBase { Name: "Sort" } sort
            && !sort.GetParameters().Any(parameter => parameter.Name == "comparison"))
        && loads.Any(load => Follow(load, isOriginal, seen));

    /// <returns>Null for a library's method that this does not know.</returns>
    private bool? FollowCall(Instruction call, MethodBase callee, bool isFirst, bool isOriginal, HashSet<(Instruction, int)> seen)
    {
        var passesIndex = callee.Name is "Select" or "Where" or "SelectMany"
            && callee.GetParameters() is [_, { ParameterType.GenericTypeArguments.Length: 3 }, ..];
        return callee.Name switch
        {
            "GetEnumerator" => LoopNeedsOrder(call, seen),
            "get_Keys" or "get_Values" => Follow(call, isOriginal: false, seen),
            "Join" or "Concat" when callee.DeclaringType == typeof(string) => !uses.IsOnlyLogged(call),
            _ when SortByKey.Contains(callee.Name) => !SortsByUniqueKey(call) && Follow(call, isOriginal: false, seen),
            "Add" or "SetItem" when !isFirst => !isOriginal,
            _ when ForgetsOrder(callee.DeclaringType!) || IgnoreOrder.Contains(callee.Name) || LooksUpOneItem(call, callee) => false,
            _ when isOriginal && callee.IsConstructor && !FieldContents.IsContainer(callee.DeclaringType!) => false,
            _ when KeepOrder.Contains(callee.Name) && !passesIndex => Follow(call, isOriginal: false, seen),
            _ => null,
        };
    }
}
