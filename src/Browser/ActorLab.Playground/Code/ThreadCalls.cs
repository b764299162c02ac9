using ActorLab.Seeded;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Playground;

/// <summary>
/// Rewrites a reader's code where it depends on its thread, so that it calls the cluster's <c>ThreadBound</c> and <c>ThreadReturns</c>.
/// </summary>
internal static class ThreadCalls
{
    private const string Threading = "System.Threading";

    /// <returns>The method of <c>ThreadReturns</c> to call before an instruction; null for none.</returns>
    public static string? ReturnCheckFor(Instruction instruction, MethodDefinition method) => instruction.Operand switch
    {
        MethodReference { Name: "GetResult", DeclaringType.Name: "BlockedCall`1" } => "ReturnToCaller",
        MethodReference { Name: "SetResult" or "SetException", DeclaringType.Namespace: "System.Runtime.CompilerServices" }
            when method.DeclaringType.Name.Contains(Waits.TwinSuffix, StringComparison.Ordinal) && !IsOnlyInsideTwin(method) =>
            "EndTwin",
        _ => null,
    };

    /// <summary>Whether an instruction takes or leaves a lock of .NET, or asks about it. The lock is the first argument.</summary>
    public static bool UsesLock(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference method }
        && instruction.Previous?.OpCode.OpCodeType != OpCodeType.Prefix
        && (method.DeclaringType.FullName, method.Name)
            is ($"{Threading}.ReaderWriterLockSlim", not (".ctor" or "Dispose"))
            or ($"{Threading}.WaitHandle", "WaitOne")
            or ($"{Threading}.Mutex", "ReleaseMutex")
            or (_, nameof(Waits.WaitOneYielding));

    /// <summary>To be called after the static fields have got their holders.</summary>
    public static void Redirect(ModuleDefinition module, AssemblyNameReference cluster)
    {
        var owner = new TypeReference(cluster.Name, "ThreadBound", module, cluster);
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody))
        {
            foreach (var call in method.Body.Instructions.Where(IsPlainCall).ToList())
            {
                Redirect(method.Body, call, owner);
            }
        }
    }

    /// <summary>The class of an async lambda or local function has the name of the method around it too.</summary>
    private static bool IsOnlyInsideTwin(MethodDefinition method) => method.DeclaringType.Name.Split(">g__") is [_, var local]
        ? !local.Contains(Waits.TwinSuffix, StringComparison.Ordinal)
        : method.DeclaringType.Name.Contains(">b__", StringComparison.Ordinal);

    private static bool IsPlainCall(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call or Code.Callvirt } && instruction.Previous?.OpCode.OpCodeType != OpCodeType.Prefix;

    private static void Redirect(MethodBody body, Instruction call, TypeReference owner)
    {
        var called = (MethodReference)call.Operand;
        switch (called.DeclaringType.GetElementType().FullName, called.Name)
        {
            case ("ActorLab.Seeded.StaticFields", nameof(StaticFields.Create) or nameof(StaticFields.CreateOfThread)):
                call.Operand = ReplacedCalls.ReplacementOf(called, owner);
                break;
            case ("System.Lazy`1", "get_Value"):
                (call.OpCode, call.Operand) = (OpCodes.Call, Generic("ValueOf", called, owner, (_, item) => item));
                break;
            case ($"{Threading}.ThreadLocal`1", "get_Values"):
                var list = called.ReturnType.GetElementType();
                call.Operand = Generic("ValuesOf", called, owner, (_, item) => list.MakeGenericInstanceType(item));
                call.OpCode = OpCodes.Call;
                break;
            case ($"{Threading}.ThreadLocal`1", "get_Value" or "set_Value" or "get_IsValueCreated"):
                PassFirstArgument(body, call, Instruction.Create(OpCodes.Call, Generic("LocalOf", called, owner, (self, _) => self)));
                break;
            case var _ when UsesLock(call):
                var types = owner.Module.TypeSystem;
                var use = new MethodReference("Use", types.Void, owner) { Parameters = { new(types.Object) } };
                PassFirstArgument(body, call, Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Call, use));
                break;
            default:
                break;
        }
    }

    /// <summary>A static method that takes the receiver of a generic class's method, with the same type argument.</summary>
    private static GenericInstanceMethod Generic(
        string name, MethodReference called, TypeReference owner, Func<TypeReference, TypeReference, TypeReference> returnTypeOf)
    {
        var receiver = (GenericInstanceType)called.DeclaringType;
        var method = new MethodReference(name, owner.Module.TypeSystem.Void, owner);
        var item = new GenericParameter("T", method);
        method.GenericParameters.Add(item);
        method.Parameters.Add(new(receiver.ElementType.MakeGenericInstanceType(item)));
        method.ReturnType = returnTypeOf(method.Parameters[0].ParameterType, item);
        return new GenericInstanceMethod(method) { GenericArguments = { receiver.GenericArguments[0] } };
    }

    /// <summary>Runs code on the first argument of a call. The other arguments wait in new variables meanwhile.</summary>
    private static void PassFirstArgument(MethodBody body, Instruction call, params Instruction[] code)
    {
        var called = (MethodReference)call.Operand;
        var later = called.Parameters.Skip(called.HasThis ? 0 : 1)
            .Select(parameter => new VariableDefinition(parameter.ParameterType is GenericParameter
                ? ((GenericInstanceType)called.DeclaringType).GenericArguments[0]
                : parameter.ParameterType))
            .ToList();
        later.ForEach(body.Variables.Add);
        Instruction[] added =
        [
            .. Enumerable.Reverse(later).Select(variable => Instruction.Create(OpCodes.Stloc, variable)), .. code,
            .. later.Select(variable => Instruction.Create(OpCodes.Ldloc, variable)), Instruction.Create(call.OpCode, called),
        ];

        // Jumps lead to the call, so it stays the first of these.
        body.SimplifyMacros();
        (call.OpCode, call.Operand) = (OpCodes.Nop, null);
        foreach (var instruction in Enumerable.Reverse(added))
        {
            body.GetILProcessor().InsertAfter(call, instruction);
        }
    }
}
