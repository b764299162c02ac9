using System.Reflection;
using System.Runtime.CompilerServices;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// Registers records with MemoryPack before anybody writes or reads them. Otherwise a record is registered as one thread makes the first of its
/// kind, and another thread that reads one just then finds no formatter: MemoryPack throws a <see cref="NullReferenceException"/>, as if
/// what was stored were damaged. A <see cref="RoleBinding"/> does this for disks and messages; what a role packs into bytes by itself is its own
/// affair.
/// </summary>
public static class PackedTypes
{
    /// <summary>Registers these, and all that they may hold.</summary>
    public static void Prepare(params ReadOnlySpan<Type> types)
    {
        var seen = new SortedDictionary<string, Type>(StringComparer.Ordinal);
        foreach (var type in types)
        {
            Prepare(type, seen);
        }
    }

    private static void Prepare(Type type, SortedDictionary<string, Type> seen)
    {
        if (type.IsPrimitive || type.IsEnum || type.IsPointer || type.IsGenericParameter || !seen.TryAdd(type.AssemblyQualifiedName ?? type.Name, type))
        {
            return;
        }

        if (DerivedCodec.AppliesTo(type))
        {
            DerivedCodec.Register(type); // its formatter prepares what it holds
            return;
        }

        foreach (var part in PartsOf(type))
        {
            Prepare(part, seen);
        }

        if (type.IsAssignableTo(typeof(IMemoryPackFormatterRegister)) && !type.IsInterface)
        {
            RuntimeHelpers.RunClassConstructor(type.TypeHandle); // which registers a generated codec
        }
    }

    private static IEnumerable<Type> PartsOf(Type type)
    {
        if (type.HasElementType)
        {
            return [type.GetElementType()!];
        }

        var cases = type.GetCustomAttributes<MemoryPackUnionAttribute>(inherit: false)
            .Select(one => one.Type.IsGenericTypeDefinition ? one.Type.MakeGenericType(type.GetGenericArguments()) : one.Type);
        var fields = type.Namespace?.StartsWith(nameof(System), StringComparison.Ordinal) == true
            ? []
            : ShapeRules.FieldsOf(type).Select(field => field.FieldType).Concat(type.BaseType is { } parent ? [parent] : []);
        return type.GetGenericArguments().Concat(cases).Concat(fields);
    }
}
