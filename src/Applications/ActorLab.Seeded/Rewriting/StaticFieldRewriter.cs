using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>
/// Gives each simulated process its own static fields, on one copy of the code. A type's fields move to its <see cref="Holder"/>, and
/// <c>Type.Field</c> becomes <c>Type.Holder.Current().Field</c>, here and in every assembly that uses it.
/// </summary>
/// <param name="module">What is rewritten.</param>
/// <param name="definitionOf">Finds a field of the program, and returns null for one of .NET or of a missing assembly.</param>
/// <param name="isShared">Whether all processes share the static fields of a type, in this module or another.</param>
/// <remarks>
/// The first lookup of a holder runs the static constructor, by .NET's rules. The old fields stay, unused, so that reflection finds them.
/// Code outside the simulation gets holders of its own, so neither a finalizer nor a <c>ToString</c> for a trace runs a constructor for a
/// process.
/// </remarks>
public sealed class StaticFieldRewriter(
    ModuleDefinition module, Func<FieldReference, FieldDefinition?> definitionOf, Func<TypeDefinition, bool> isShared)
{
    private readonly HolderWriter _holders = new(module);

    /// <summary>What <see cref="HasHolder"/> has said. Rewriting a type changes what the answer rests on.</summary>
    private readonly Dictionary<TypeDefinition, bool> _hasHolder = [];

    /// <summary>Whether the module needs rewriting to run at all.</summary>
    public bool UsesMovedFieldsOfOthers() =>
        module.GetMemberReferences().OfType<FieldReference>().Any(field => Moved(field) is { } moved && moved.Module != module);

    /// <returns>Whether it has changed anything.</returns>
    public bool Rewrite()
    {
        var types = module.GetTypes().Skip(1).ToList(); // the first is the module's own
        var owners = types.FindAll(HasHolder);
        var initializeModule = isShared(module.Types[0]) ? null : _holders.AddForModule();
        var needsConstructor = owners.Where(HasExplicitConstructor).ToHashSet();
        foreach (var owner in owners)
        {
            _holders.Add(owner, [.. owner.Fields.Where(CanMove)], initializeModule);
        }

        var hasAccessors = types.SelectMany(type => type.Methods).Count(ImplementAccessor) > 0;
        if (owners.Count == 0 && initializeModule is null && !UsesMovedFieldsOfOthers())
        {
            return hasAccessors;
        }

        foreach (var type in types.Prepend(module.Types[0]))
        {
            var first = needsConstructor.Contains(type)
                ? _holders.AccessorOf(_holders.HolderOf(HolderWriter.Self(type), type, Holder.OfProcess))
                : initializeModule;
            foreach (var method in type.MethodsWithCode())
            {
                Redirect(method.Body);
                if (first is not null && TriggersConstructor(method))
                {
                    method.Body.Instructions.Insert(0, Instruction.Create(OpCodes.Call, first));
                    method.Body.Instructions.Insert(1, Instruction.Create(OpCodes.Pop));
                }
            }
        }

        return true;
    }

    /// <summary>Constants, and arrays of bytes in the file, never change. A holder has no fixed address.</summary>
    private static bool CanMove(FieldDefinition field) =>
        field is { IsStatic: true, IsLiteral: false } && !field.Attributes.HasFlag(FieldAttributes.HasFieldRVA)
        && !field.CustomAttributes.Any(one => one.AttributeType.Name == nameof(FixedAddressValueTypeAttribute));

    private static bool HasConstructor(TypeDefinition type) =>
        type.Methods.Any(method => method is { IsConstructor: true, IsStatic: true });

    /// <summary>Such a constructor runs before any method of its type. Initializers of fields run at the first use of one.</summary>
    private static bool HasExplicitConstructor(TypeDefinition type) => !type.IsBeforeFieldInit && HasConstructor(type);

    /// <summary>A method of a class can only be called after one of its instance constructors.</summary>
    private static bool TriggersConstructor(MethodDefinition method) => !IsOfCompiler(method.DeclaringType)
        && (method.IsStatic || method.IsConstructor || method.DeclaringType.IsValueType || method.DeclaringType.IsInterface);

    /// <summary>The compiler's own classes only cache delegates, constant arrays and generated regular expressions.</summary>
    private static bool IsOfCompiler(TypeDefinition type) => type.Name.StartsWith("<>", StringComparison.Ordinal)
        || type.Name.StartsWith("<PrivateImplementationDetails>", StringComparison.Ordinal)
        || type.Name == "<Module>" || type.Namespace == "System.Text.RegularExpressions.Generated";

    /// <summary>A call of native code has no body in which the constructor could be run, so such a type is left as it is.</summary>
    private bool HasHolder(TypeDefinition type)
    {
        if (!_hasHolder.TryGetValue(type, out var has))
        {
            has = _hasHolder[type] = !IsOfCompiler(type) && !isShared(type) && (type.Fields.Any(CanMove) || HasConstructor(type))
                && !(HasExplicitConstructor(type) && type.Methods.Any(method => method.IsPInvokeImpl));
        }

        return has;
    }

    /// <returns>Null unless it is a static field that has moved.</returns>
    private FieldDefinition? Moved(FieldReference field) =>
        definitionOf(field) is { } definition && CanMove(definition) && HasHolder(definition.DeclaringType) ? definition : null;

    /// <returns>The method that gets the field's holder, and the field in that holder; null unless it has moved.</returns>
    private (MethodReference Accessor, FieldReference Field)? PlaceOf(FieldReference field)
    {
        if (Moved(field) is not { } definition)
        {
            return null;
        }

        var holder = _holders.HolderOf(field.DeclaringType, definition.DeclaringType, HolderWriter.NameFor(definition));
        var moved = holder is TypeDefinition own
            ? own.Fields.First(one => one.Name == field.Name && one.FieldType == definition.FieldType)
            : new FieldReference(field.Name, field.FieldType, holder);
        return (_holders.AccessorOf(holder), moved);
    }

    /// <summary>Each access begins at its old instruction, so that jumps, handlers and line numbers still lead to it.</summary>
    private void Redirect(MethodBody body)
    {
        var code = body.Instructions;
        var isChanged = false;
        VariableDefinition? ofReferences = null;
        for (var at = 0; at < code.Count; at++)
        {
            var access = code[at];
            if (access.OpCode.Code is not (Code.Ldsfld or Code.Ldsflda or Code.Stsfld)
                || PlaceOf((FieldReference)access.Operand) is not var (accessor, moved))
            {
                continue;
            }

            if (!isChanged)
            {
                body.SimplifyMacros(); // a short jump may no longer reach
                isChanged = true;
            }

            if (access.Previous?.OpCode.Code == Code.Volatile)
            {
                access.Previous.OpCode = OpCodes.Nop; // only one thread runs at a time
            }

            if (access.OpCode.Code == Code.Stsfld)
            {
                var value = LocalFor((FieldReference)access.Operand, body, ref ofReferences);
                (access.OpCode, access.Operand) = (OpCodes.Stloc, value);
                code.Insert(++at, Instruction.Create(OpCodes.Call, accessor));
                code.Insert(++at, Instruction.Create(OpCodes.Ldloc, value));
                code.Insert(++at, Instruction.Create(OpCodes.Stfld, moved));
            }
            else
            {
                code.Insert(++at, Instruction.Create(access.OpCode.Code == Code.Ldsfld ? OpCodes.Ldfld : OpCodes.Ldflda, moved));
                (access.OpCode, access.Operand) = (OpCodes.Call, accessor);
            }
        }

        if (isChanged)
        {
            body.OptimizeMacros();
        }
    }

    /// <summary>Keeps a value while its holder is fetched. One local serves all references, since a method may set thousands.</summary>
    private VariableDefinition LocalFor(FieldReference field, MethodBody body, ref VariableDefinition? ofReferences)
    {
        var type = field.FieldType.AsSeenIn(field);
        if (type is { IsValueType: false, IsGenericParameter: false, IsPointer: false, IsFunctionPointer: false })
        {
            return ofReferences ??= Add(module.TypeSystem.Object);
        }

        return Add(type.IsFunctionPointer ? module.TypeSystem.IntPtr : type);

        VariableDefinition Add(TypeReference local)
        {
            body.Variables.Add(new(local));
            return body.Variables[^1];
        }
    }

    /// <summary>.NET would make an <c>[UnsafeAccessor]</c> return the place where a field was, so it gets a body.</summary>
    /// <returns>Whether it is the accessor of a field that has moved.</returns>
    private bool ImplementAccessor(MethodDefinition method)
    {
        var attribute = method is { RVA: 0, IsStatic: true, Parameters.Count: 1, ReturnType: ByReferenceType }
            ? method.CustomAttributes.FirstOrDefault(one => one.AttributeType.Name == nameof(UnsafeAccessorAttribute))
            : null;
        if (attribute?.ConstructorArguments[0].Value is not (int)UnsafeAccessorKind.StaticField)
        {
            return false;
        }

        var name = attribute.Properties is [{ Argument.Value: string given }] ? given : method.Name;
        var field = new FieldReference(name, ((ByReferenceType)method.ReturnType).ElementType, method.Parameters[0].ParameterType);
        if (PlaceOf(field) is not var (accessor, moved))
        {
            return false;
        }

        method.CustomAttributes.Remove(attribute);
        method.Body = new MethodBody(method)
        {
            Instructions =
            {
                Instruction.Create(OpCodes.Call, accessor), Instruction.Create(OpCodes.Ldflda, moved), Instruction.Create(OpCodes.Ret),
            },
        };
        return true;
    }
}
