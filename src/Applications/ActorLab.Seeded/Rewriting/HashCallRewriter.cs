using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>
/// Gives each simulated process its own string hashes, as a real process has. A module's calls of <c>GetHashCode</c> and of
/// <see cref="HashCode"/> go through <see cref="ProcessHashes"/>.
/// </summary>
public sealed class HashCallRewriter(ModuleDefinition module)
{
    private readonly HolderWriter _references = new(module);

    private TypeReference Hashes => field ??= _references.OfSeeded(typeof(ProcessHashes));

    /// <returns>Whether it has changed anything.</returns>
    public bool Rewrite()
    {
        var hasChanged = false;
        foreach (var method in module.GetTypes().SelectMany(type => type.MethodsWithCode()))
        {
            var calls = method.Body.Instructions.Where(one => one is
            {
                OpCode.Code: Code.Call or Code.Callvirt,
                Operand: MethodReference { Name: nameof(GetHashCode) or nameof(HashCode.Combine) or nameof(HashCode.ToHashCode) },
            });
            foreach (var call in calls.ToList())
            {
                hasChanged |= Rewrite(method.Body, call, (MethodReference)call.Operand);
            }
        }

        return hasChanged;
    }

    private static bool IsTuple(TypeReference type) =>
        type is GenericInstanceType { Namespace: "System", GenericArguments.Count: > 1 }
        && type.Name.StartsWith(nameof(ValueTuple), StringComparison.Ordinal);

    private static bool IsAlwaysRandomized(TypeReference type) => type.FullName is "System.String" or "System.HashCode" || IsTuple(type);

    /// <summary>Any other struct has a hash code that is the same in every process, or computes it in code that is rewritten.</summary>
    private static bool MayBeRandomized(TypeReference type) =>
        type is GenericParameter ? type.CanBeBoxed() : !type.IsValueType || IsTuple(type);

    /// <returns>The type that the comparer of such a call hashes; null if it is not a call of a comparer.</returns>
    private static TypeReference? HashedByComparer(MethodReference called) => called.DeclaringType switch
    {
        GenericInstanceType { Namespace: "System.Collections.Generic", Name: "IEqualityComparer`1" or "EqualityComparer`1" } comparer =>
            comparer.GenericArguments[0],
        { FullName: "System.StringComparer" } when called.Parameters[0].ParameterType is { MetadataType: MetadataType.String } text => text,
        _ => null,
    };

    private bool Rewrite(MethodBody body, Instruction call, MethodReference called)
    {
        var prefix = call.Previous?.OpCode.OpCodeType == OpCodeType.Prefix ? call.Previous : null;
        var constraint = prefix?.Operand as TypeReference;
        var isOfObject = called.DeclaringType.FullName == "System.Object";
        if (IsAlwaysRandomized(called.DeclaringType) || (isOfObject && constraint is not null && IsAlwaysRandomized(constraint)))
        {
            if (prefix?.OpCode.Code == Code.Tail)
            {
                prefix.OpCode = OpCodes.Nop;
            }

            body.SimplifyMacros(); // a short jump may no longer reach
            var salt = Method(nameof(ProcessHashes.Salt), module.TypeSystem.Int32);
            body.GetILProcessor().InsertAfter(call, Instruction.Create(OpCodes.Call, salt));
            return true;
        }

        // A call that is not virtual is one of a base class, which the replacement would call again.
        if (call.OpCode.Code != Code.Callvirt || Replacement(called, isOfObject, constraint) is not { } replacement)
        {
            return false;
        }

        if (constraint is not null)
        {
            prefix!.OpCode = OpCodes.Nop;
            prefix.Operand = null;
        }

        call.OpCode = OpCodes.Call;
        call.Operand = replacement;
        return true;
    }

    /// <returns>A method that takes the same stack as the call; null if the call can stay.</returns>
    private MethodReference? Replacement(MethodReference called, bool isOfObject, TypeReference? constraint)
    {
        if (isOfObject && constraint is null)
        {
            return Method(nameof(ProcessHashes.Of), module.TypeSystem.Object);
        }

        if (isOfObject && MayBeRandomized(constraint!))
        {
            return Generic(nameof(ProcessHashes.OfVariable), constraint!, parameter => [new ByReferenceType(parameter)]);
        }

        return constraint is null && called.Parameters.Count == 1 && HashedByComparer(called) is { } hashed && MayBeRandomized(hashed)
            ? Generic(nameof(ProcessHashes.ByComparer), hashed, parameter => [module.TypeSystem.Object, parameter])
            : null;
    }

    private MethodReference Method(string name, TypeReference parameter) =>
        new(name, module.TypeSystem.Int32, Hashes) { Parameters = { new(parameter) } };

    private GenericInstanceMethod Generic(string name, TypeReference argument, Func<GenericParameter, TypeReference[]> parameters)
    {
        var open = new MethodReference(name, module.TypeSystem.Int32, Hashes);
        open.GenericParameters.Add(new GenericParameter("T", open));
        foreach (var parameter in parameters(open.GenericParameters[0]))
        {
            open.Parameters.Add(new(parameter));
        }

        return new GenericInstanceMethod(open) { GenericArguments = { argument } };
    }
}
