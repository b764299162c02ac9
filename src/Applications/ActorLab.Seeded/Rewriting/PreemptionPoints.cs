using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>
/// Lets a thread lose its turn before each lock, atomic operation and call of a concurrent collection in the user's own code. The JIT
/// compiler turns most of those into instructions, which no hook sees, so a copy of the assembly gets a call before each. A package gets
/// them only on request: most of its locks guard caches, and would crowd out the places that matter.
/// </summary>
internal static class PreemptionPoints
{
    /// <returns>Whether it has any such place.</returns>
    public static bool Add(ModuleDefinition module)
    {
        if (!module.GetMemberReferences().OfType<MethodReference>().Any(Synchronizes))
        {
            return false;
        }

        var point = module.ImportReference(typeof(Thread).GetMethod(nameof(Thread.SpinWait)));
        var places = 0;
        foreach (var method in module.GetTypes().SelectMany(type => type.MethodsWithCode()))
        {
            Insert(method.Body, point, ref places);
        }

        return true;
    }

    /// <summary>The call is <c>Thread.SpinWait(-place)</c>: see <see cref="ThreadHooks.Spin"/>.</summary>
    private static void Insert(MethodBody body, MethodReference point, ref int places)
    {
        var calls = body.Instructions.Where(one => one.OpCode.Code is Code.Call or Code.Callvirt
            && Synchronizes((MethodReference)one.Operand) && one.Previous?.OpCode.OpCodeType != OpCodeType.Prefix).ToList();
        if (calls.Count == 0)
        {
            return;
        }

        Mono.Cecil.Rocks.MethodBodyRocks.SimplifyMacros(body); // a short jump may no longer reach
        var code = body.GetILProcessor();
        foreach (var call in calls)
        {
            code.InsertBefore(call, code.Create(OpCodes.Ldc_I4, -++places));
            code.InsertBefore(call, code.Create(OpCodes.Call, point));
        }
    }

    private static bool Synchronizes(MethodReference method) => (method.DeclaringType.Namespace, method.DeclaringType.Name) switch
    {
        ("System.Threading", "Monitor" or "Lock") => method.Name.Contains("Enter", StringComparison.Ordinal),
        ("System.Threading", "Interlocked" or "Volatile") => true,
        ("System.Collections.Concurrent", _) => method.Name != ".ctor",
        _ => false,
    };
}
