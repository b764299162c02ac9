using Microsoft.Win32.SafeHandles;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>
/// Lets the simulation see a call of <c>fsync</c> through <c>DllImport</c>, which passes no hook. Otherwise a loss of power would take data
/// that the program has synced.
/// </summary>
internal static class NativeSyncs
{
    /// <summary>Puts a call of <see cref="Note"/> before each such call.</summary>
    /// <returns>Whether the module has any.</returns>
    public static bool AddNotes(ModuleDefinition module)
    {
        var methods = module.GetTypes().SelectMany(type => type.Methods);
        var syncs = methods.Where(method => method is { PInvokeInfo.EntryPoint: "fsync" or "fdatasync", Parameters.Count: 1 }).ToList();
        if (syncs.Count == 0)
        {
            return false;
        }

        var note = new MethodReference(nameof(Note), module.TypeSystem.Void, new HolderWriter(module).OfSeeded(typeof(NativeSyncs)))
        {
            Parameters = { new(module.TypeSystem.Object) },
        };
        foreach (var body in module.GetTypes().SelectMany(type => type.MethodsWithCode()).Select(method => method.Body))
        {
            foreach (var call in body.Instructions.Where(one => one.OpCode.Code == Code.Call && syncs.Contains(one.Operand)).ToList())
            {
                // The new code begins at the old instruction, so that jumps still lead to it.
                var sync = (MethodDefinition)call.Operand!;
                var next = body.Instructions.IndexOf(call) + 1;
                body.SimplifyMacros();
                call.OpCode = OpCodes.Dup;
                call.Operand = null;
                body.Instructions.Insert(next, Instruction.Create(OpCodes.Box, sync.Parameters[0].ParameterType));
                body.Instructions.Insert(next + 1, Instruction.Create(OpCodes.Call, note));
                body.Instructions.Insert(next + 2, Instruction.Create(OpCodes.Call, sync));
            }
        }

        return true;
    }

    /// <param name="file">A descriptor, as a number or a handle.</param>
    public static void Note(object file)
    {
        if (HookSwitch.IsOn && World.Current.Process.Disk?.Unsynced is { } unsynced)
        {
            using var borrowed = new SafeFileHandle(DescriptorOf(file), ownsHandle: false);
            unsynced.Synced(borrowed);
        }
    }

    private static nint DescriptorOf(object file) => file switch
    {
        System.Runtime.InteropServices.SafeHandle handle => handle.DangerousGetHandle(),
        nint descriptor => descriptor,
        _ => Convert.ToInt32(file, System.Globalization.CultureInfo.InvariantCulture),
    };
}
