using Mono.Cecil;

namespace ActorLab.Seeded;

/// <summary>What added code must know of the types that it handles.</summary>
internal static class Signatures
{
    /// <summary>Marks a type parameter that is declared with <c>allows ref struct</c>.</summary>
    private const GenericParameterAttributes AllowsRefStruct = (GenericParameterAttributes)0x20;

    /// <summary>A type in a member's signature, with the type arguments that one use of that member gives.</summary>
    public static TypeReference AsSeenIn(this TypeReference type, MemberReference use) => type switch
    {
        GenericParameter { Type: GenericParameterType.Method } own => ((GenericInstanceMethod)use).GenericArguments[own.Position],
        GenericParameter ofType => ((GenericInstanceType)use.DeclaringType).GenericArguments[ofType.Position],
        IModifierType modified => modified.ElementType.AsSeenIn(use),
        ByReferenceType reference => new ByReferenceType(reference.ElementType.AsSeenIn(use)),
        PointerType pointer => new PointerType(pointer.ElementType.AsSeenIn(use)),
        ArrayType array => new ArrayType(array.ElementType.AsSeenIn(use), array.Rank),
        GenericInstanceType generic => generic.ElementType.WithArguments(generic.GenericArguments.Select(one => one.AsSeenIn(use))),
        _ => type,
    };

    /// <summary>False for <c>void</c>, references, pointers, and structs that live only on the stack or cannot be found.</summary>
    public static bool CanBeBoxed(this TypeReference type) => type switch
    {
        IModifierType or ByReferenceType or PointerType or FunctionPointerType => false,
        { MetadataType: MetadataType.Void or MetadataType.TypedByReference } => false,
        GenericParameter parameter => !parameter.Attributes.HasFlag(AllowsRefStruct),
        { IsValueType: true, IsPrimitive: false } => type.Resolve() is { Module: not null } found
            && !found.CustomAttributes.Any(attribute => attribute.AttributeType.Name == "IsByRefLikeAttribute"),
        _ => true,
    };

    /// <summary>The field as the code of its own type names it.</summary>
    public static FieldReference OfThis(this FieldDefinition field) => field.DeclaringType.HasGenericParameters
        ? new FieldReference(field.Name, field.FieldType, field.DeclaringType.WithArguments(field.DeclaringType.GenericParameters))
        : field;

    /// <returns>The type itself if there are no arguments.</returns>
    public static TypeReference WithArguments(this TypeReference type, IEnumerable<TypeReference> arguments)
    {
        var generic = new GenericInstanceType(type);
        foreach (var argument in arguments)
        {
            generic.GenericArguments.Add(argument);
        }

        return generic.HasGenericArguments ? generic : type;
    }
}
