using System.Collections;
using System.Reflection;
using MemoryPack;

namespace ActorLab.Cluster;

/// <summary>
/// The form of a record as text: the names and types of its members in their order, down to the last one, for MemoryPack writes values alone. Two
/// types with one text read each other's bytes. A record goes without its own name, so that a copy under another one has the same text.
/// </summary>
/// <example><c>{CurrentTerm Int64, VotedFor {Name String}?, Added Seq&lt;{Index Int64}&gt;}</c>; a union is <c>(0 NoOp {} | 1 Put {Key String})</c>.</example>
internal static class FormText
{
    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    public static string Of(Type type) => Of(type, []);

    /// <param name="type">What to describe.</param>
    /// <param name="around">The records that it stands in, the outermost first: one may hold itself.</param>
    private static string Of(Type type, List<Type> around) => type switch
    {
        _ when Nullable.GetUnderlyingType(type) is { } value => $"{Of(value, around)}?",
        { IsEnum: true } => OfEnum(type),
        _ when around.Contains(type) => $"^{around.IndexOf(type)}",
        { IsArray: true } => $"Array<{Of(type.GetElementType()!, around)}>",
        { IsGenericType: true } when type.IsAssignableTo(typeof(IEnumerable)) => OfCollection(type, around),
        { IsPrimitive: true } or { Namespace: nameof(System), IsGenericType: false } => type.Name,
        _ => OfRecord(type, [.. around, type]),
    };

    private static string OfEnum(Type type)
    {
        var names = type.GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(field => $"{field.GetRawConstantValue()} {field.Name}");
        return $"{Enum.GetUnderlyingType(type).Name}[{string.Join(", ", names)}]";
    }

    private static string OfCollection(Type type, List<Type> around)
    {
        var arguments = type.GetGenericArguments().Select(argument => Of(argument, around));
        return $"{type.Name[..type.Name.IndexOf('`')]}<{string.Join(", ", arguments)}>";
    }

    private static string OfRecord(Type type, List<Type> around)
    {
        var isDerived = DerivedCodec.AppliesTo(type);
        var cases = isDerived
            ? DerivedCodec.CasesOf(type).ToList()
            : [.. type.GetCustomAttributes<MemoryPackUnionAttribute>(inherit: false).OrderBy(one => one.Tag).Select(one => ((int)one.Tag, one.Type))];
        if (cases.Count == 0)
        {
            var members = isDerived ? DerivedCodec.MembersOf(type) : MembersOf(type);
            return "{" + string.Join(", ", members.Select(member => $"{member.Name} {Of(member.Type, around)}")) + "}";
        }

        var texts = cases.Select(one =>
        {
            var closed = one.Type.IsGenericTypeDefinition ? one.Type.MakeGenericType(type.GetGenericArguments()) : one.Type;
            var isAmbiguous = isDerived && cases.Count(other => other.Type.Name == closed.Name) > 1;
            return $"{one.Tag} {(isAmbiguous ? closed.ToString() : closed.Name)} {Of(closed, around)}";
        });
        return $"({string.Join(" | ", texts)})";
    }

    /// <summary>What MemoryPack writes: public fields and properties, those of the base first, in the order of their declaration.</summary>
    private static IEnumerable<(string Name, Type Type)> MembersOf(Type type)
    {
        // A struct without a codec of its own is copied as it lies in memory, private fields included.
        var isCopied = type.IsValueType && !type.IsAssignableTo(typeof(IMemoryPackFormatterRegister));
        var properties = type.GetProperties(Own).OrderBy(property => property.MetadataToken).ToList();
        var stored = type.GetFields(Own).OrderBy(field => field.MetadataToken)
            .Select(field => (Field: field, Property: properties.Find(property => field.Name == $"<{property.Name}>k__BackingField")))
            .Select(pair => (Member: pair.Property ?? (MemberInfo)pair.Field, pair.Field.FieldType, IsPublic: isCopied || (pair.Property?.GetMethod?.IsPublic ?? pair.Field.IsPublic)))
            .ToList();

        // A property that is computed is written too, unless it says otherwise.
        var computed = properties
            .Where(property => property.GetMethod is not null && property.GetIndexParameters().Length == 0 && !stored.Exists(one => one.Member == property))
            .Select(property => (Member: (MemberInfo)property, FieldType: property.PropertyType, property.GetMethod!.IsPublic));
        return (type.BaseType is { } parent && parent != typeof(object) && parent != typeof(ValueType) ? MembersOf(parent) : [])
            .Concat(stored.Concat(computed)
                .Where(one => !one.Member.IsDefined(typeof(MemoryPackIgnoreAttribute)) && (one.IsPublic || one.Member.IsDefined(typeof(MemoryPackIncludeAttribute))))
                .Select(one => (one.Member.GetCustomAttribute<MemoryPackOrderAttribute>() is { } order ? $"{one.Member.Name}@{order.Order}" : one.Member.Name, one.FieldType)));
    }
}
