using System.Reflection;
using System.Runtime.CompilerServices;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// The codec of records that have no serializer attributes. A record is written as its fields in order, an abstract record as a tag and
/// one of its cases. The cases come from the program's declarations, so bytes can choose among them but never name a type.
/// </summary>
/// <remarks>
/// Cases are numbered from 64, or from 160 for a shared protocol, of which a role can hear only one. Constructors do not run, so they
/// validate nothing. A source generator would need <c>partial</c> everywhere. The classics keep their attributes, for speed and fixed
/// tags.
/// </remarks>
public static class DerivedCodec
{
    /// <summary>How deeply records may nest in one value. Without a limit, a peer could overflow the reader's stack.</summary>
    public const int MaxDepth = 200;

    private const int MaxFields = 60;

    // The first byte tells a role's protocols apart. These ranges avoid each other, field counts, and the tags that the lab itself uses.
    private static readonly (int First, int Count) OwnTags = (64, 96);
    private static readonly (int First, int Count) SharedTags = (160, 32);

    /// <summary>Whether the lab derives the codec of this type. MemoryPack handles attributed types and structs of plain numbers itself.</summary>
    public static bool AppliesTo(Type type) =>
        !type.IsAssignableTo(typeof(IMemoryPackFormatterRegister)) && ShapeRules.IsRecord(type) && HoldsReferences(type);

    /// <summary>What is written of a record, in order.</summary>
    public static IEnumerable<(string Name, Type Type)> MembersOf(Type record) =>
        ShapeRules.FieldsOf(record).Select(field => (ShapeRules.NameOf(field) + TupleNamesOf(field), field.FieldType));

    /// <summary>The concrete records of the same assembly that derive from this one, in the order of their declaration.</summary>
    public static IEnumerable<(int Tag, Type Type)> CasesOf(Type union) => union.IsSealed
        ? []
        : union.Assembly.GetTypes().Where(type => !type.IsAbstract).OrderBy(type => type.MetadataToken)
            .Select(type => AsCaseOf(union, type)).OfType<Type>()
            .Select((type, i) => (TagsOf(union).First + i, type));

    /// <summary>Why values of this type cannot be written, as a sentence that names the member at fault; null if they can.</summary>
    public static string? WhyNot(Type type) =>
        Refusal(type, ShapeNames.Short(type), []) is { } reason ? $"No codec can be derived: {reason}" : null;

    /// <summary>Gives MemoryPack the formatter of a type that this codec <see cref="AppliesTo">applies to</see>.</summary>
    internal static void Register(Type type) => RuntimeHelpers.RunClassConstructor(typeof(Registration<>).MakeGenericType(type).TypeHandle);

    /// <summary>They belong to the member, not to its type: without them, <c>(From, To)</c> and <c>(To, From)</c> would have one form.</summary>
    private static string TupleNamesOf(FieldInfo field) =>
        field.GetCustomAttribute<TupleElementNamesAttribute>() is { } tuple ? $"({string.Join(", ", tuple.TransformNames)})" : "";

    private static string? Refusal(Type type, string path, List<Type> seen)
    {
        if (seen.Contains(type))
        {
            return null;
        }

        seen.Add(type);
        var isDerived = AppliesTo(type);
        var parts = !isDerived ? type.GetGenericArguments().Select(item => (Path: $"{path}[]", Type: item))
            : type.IsAbstract ? CasesOf(type).Select(one => (Path: $"{path}({ShapeNames.Short(one.Type)})", one.Type))
            : MembersOf(type).Select(member => (Path: $"{path}.{member.Name}", member.Type));
        return (isDerived ? RecordRefusal(type) : OtherRefusal(type)) is { } reason
            ? $"{path} is {reason}"
            : parts.Select(part => Refusal(part.Type, part.Path, seen)).FirstOrDefault(found => found is not null);
    }

    private static string? RecordRefusal(Type type) => (type.IsAbstract, CasesOf(type).Count()) switch
    {
        (true, 0) => $"{type}, an abstract record without cases: declare them in the same assembly.",
        (true, var cases) when cases > TagsOf(type).Count => $"{type}, which has {cases} cases: use at most {TagsOf(type).Count}.",
        (false, > 0) => $"{type}, from which other records derive: make it abstract.",
        _ when MembersOf(type).Count() > MaxFields => $"{type}, which has more than {MaxFields} fields: group them in records.",
        _ => null,
    };

    private static string? OtherRefusal(Type type) => type.IsAssignableTo(typeof(IMemoryPackFormatterRegister))
        ? null
        : ShapeRules.Refusal(type)
            ?? (ShapeRules.IsOpen(type) ? $"{type}, which could hold any type: use an abstract record with a case for each kind of value." : null);

    private static (int First, int Count) TagsOf(Type union) => union.IsAssignableTo(typeof(ISharedMessage)) ? (DeclaredTagOf(union) ?? SharedTags.First, SharedTags.Count) : OwnTags;

    /// <summary>The playground compiles without MemoryPack's generator. There, two shared protocols of a role keep their tags.</summary>
    private static int? DeclaredTagOf(Type union) => union.Assembly.FullName!.StartsWith("ActorLab.Edited", StringComparison.Ordinal)
        ? union.GetCustomAttributes<MemoryPackUnionAttribute>(inherit: false).Min(declared => (int?)declared.Tag)
        : null;

    /// <summary>A generic type is a case if it passes exactly its own type parameters on to the union.</summary>
    private static Type? AsCaseOf(Type union, Type type)
    {
        if (!type.IsGenericTypeDefinition)
        {
            return type.IsSubclassOf(union) ? type : null;
        }

        for (var parent = type.BaseType; parent is not null; parent = parent.BaseType)
        {
            if (parent.HasSameMetadataDefinitionAs(union) && parent.GetGenericArguments().SequenceEqual(type.GetGenericArguments()))
            {
                return type.MakeGenericType(union.GetGenericArguments());
            }
        }

        return null;
    }

    private static bool HoldsReferences(Type type) =>
        !type.IsValueType || (!type.IsPrimitive && ShapeRules.FieldsOf(type).Any(field => HoldsReferences(field.FieldType)));

    /// <summary>The runtime runs a static constructor once and makes other threads wait for it.</summary>
    private static class Registration<T>
    {
        static Registration()
        {
            if (!MemoryPackFormatterProvider.IsRegistered<T>()) // a formatter that the author registered wins
            {
                MemoryPackFormatterProvider.Register<T>(typeof(T).IsAbstract ? new UnionFormatter<T>() : new RecordFormatter<T>());
            }
        }
    }
}

/// <summary>A message or a disk holds something that cannot be written. The message names the member and what to use instead.</summary>
public sealed class NoCodecException(string sentence) : NotSupportedException(sentence);
