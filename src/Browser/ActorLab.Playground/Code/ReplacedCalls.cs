using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Playground;

/// <summary>
/// Makes a reader's code call the cluster's classes in the place of some methods of .NET. A hook cannot replace those: they are native
/// code, or libraries need them as they are. A replacement is static, and takes the receiver as an object.
/// </summary>
internal static class ReplacedCalls
{
    /// <returns>The class with the replacement; null if the method stays.</returns>
    public static string? OwnerOf(MethodReference method) => (method.DeclaringType.FullName, method.Name) switch
    {
        ("System.Environment", "Exit" or "FailFast" or "GetCommandLineArgs") => "OwnEnvironment",
        ("System.Threading.Monitor", "Enter" or "TryEnter" or "Exit" or "IsEntered" or "Pulse" or "PulseAll") => "OwnLocks",
        ("System.Threading.Lock", "Enter" or "TryEnter" or "Exit" or "EnterScope" or "get_IsHeldByCurrentThread") => "OwnLocks",
        ("System.Threading.Lock/Scope", "Dispose") => "OwnLocks",
        ("System.Reflection.Assembly", "GetName" or "get_FullName") when !method.HasParameters => "OwnAssemblies",
        ("System.Type", "get_AssemblyQualifiedName") => "OwnAssemblies",
        _ => null,
    };

    public static void Redirect(ModuleDefinition module, AssemblyNameReference cluster)
    {
        var bodies = module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody).Select(method => method.Body);
        foreach (var call in bodies.SelectMany(body => body.Instructions))
        {
            if (call.Operand is MethodReference method && OwnerOf(method) is { } owner
                && (!method.HasThis || call is { OpCode.FlowControl: FlowControl.Call, Previous.OpCode.OpCodeType: not OpCodeType.Prefix }))
            {
                call.OpCode = method.HasThis ? OpCodes.Call : call.OpCode;
                call.Operand = ReplacementOf(method, new TypeReference(cluster.Name, owner, module, cluster));
            }
        }
    }

    public static MethodReference ReplacementOf(MethodReference method, TypeReference owner)
    {
        var replacement = new MethodReference(method.Name.Replace("get_", "", StringComparison.Ordinal), method.ReturnType, owner);
        if (method.HasThis)
        {
            var isScope = method.DeclaringType.IsNested;
            replacement.Parameters.Add(new(isScope ? new ByReferenceType(method.DeclaringType) : owner.Module.TypeSystem.Object));
        }

        foreach (var parameter in method.Parameters)
        {
            replacement.Parameters.Add(new(parameter.ParameterType));
        }

        return replacement;
    }
}
