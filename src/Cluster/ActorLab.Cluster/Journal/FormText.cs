using System.Collections;
using System.Reflection;
using System.Text;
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

    public static string Of(Type type)
    {
        var text = new StringBuilder();
        Write(text, type, []);
        return text.ToString();
    }

    /// <param name="text">Gets it.</param>
    /// <param name="type">What to describe.</param>
    /// <param name="around">The records that it stands in, the outermost first: one may hold itself.</param>
    private static void Write(StringBuilder text, Type type, List<Type> around)
    {
        if (Nullable.GetUnderlyingType(type) is { } value)
        {
            Write(text, value, around);
            text.Append('?');
        }
        else if (type.IsEnum)
        {
            var names = type.GetFields(BindingFlags.Public | BindingFlags.Static).Select(field => $"{field.GetRawConstantValue()} {field.Name}");
            text.Append(Enum.GetUnderlyingType(type).Name).Append('[').AppendJoin(", ", names).Append(']');
        }
        else if (around.IndexOf(type) is >= 0 and var depth)
        {
            text.Append('^').Append(depth);
        }
        else if (type.IsArray || (type.IsGenericType && type.IsAssignableTo(typeof(IEnumerable))))
        {
            text.Append(type.IsArray ? "Array" : type.Name[..type.Name.IndexOf('`')]).Append('<');
            WriteAll(text, type.IsArray ? [type.GetElementType()!] : type.GetGenericArguments(), ", ", one => Write(text, one, around));
            text.Append('>');
        }
        else if (type.IsPrimitive || (type.Namespace == nameof(System) && !type.IsGenericType))
        {
            text.Append(type.Name);
        }
        else
        {
            WriteRecord(text, type, [.. around, type]);
        }
    }

    private static void WriteRecord(StringBuilder text, Type type, List<Type> around)
    {
        var isDerived = DerivedCodec.AppliesTo(type);
        var cases = isDerived
            ? DerivedCodec.CasesOf(type).ToList()
            : [.. type.GetCustomAttributes<MemoryPackUnionAttribute>(inherit: false).OrderBy(one => one.Tag).Select(one => ((int)one.Tag, one.Type))];
        text.Append(cases.Count > 0 ? '(' : '{');
        WriteAll(text, cases, " | ", one =>
        {
            var closed = one.Type.IsGenericTypeDefinition ? one.Type.MakeGenericType(type.GetGenericArguments()) : one.Type;
            var isAmbiguous = isDerived && cases.Count(other => other.Type.Name == closed.Name) > 1;
            text.Append(one.Tag).Append(' ').Append(isAmbiguous ? closed.ToString() : closed.Name).Append(' ');
            Write(text, closed, around);
        });
        WriteAll(text, cases.Count > 0 ? [] : isDerived ? DerivedCodec.MembersOf(type) : MembersOf(type), ", ", member =>
        {
            text.Append(member.Name).Append(' ');
            Write(text, member.Type, around);
        });
        text.Append(cases.Count > 0 ? ')' : '}');
    }

    private static void WriteAll<T>(StringBuilder text, IEnumerable<T> all, string between, Action<T> write)
    {
        var first = true;
        foreach (var one in all)
        {
            text.Append(first ? "" : between);
            first = false;
            write(one);
        }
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
