using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Playground;

/// <summary>Adds calls to compiled code, each of which names its place in the source.</summary>
internal static class Rewriting
{
    /// <summary>Changes an assembly that has its symbols embedded, and returns it without them.</summary>
    public static byte[] Apply(byte[] assembly, Func<string, byte[]> read, Action<ModuleDefinition> change)
    {
        using var resolver = new Resolver(read);
        using var module = ModuleDefinition.ReadModule(new MemoryStream(assembly), new ReaderParameters
        {
            SymbolReaderProvider = new EmbeddedPortablePdbReaderProvider(),
            AssemblyResolver = resolver,
        });
        change(module);
        using var rewritten = new MemoryStream();
        module.Write(rewritten);
        return rewritten.ToArray();
    }

    /// <summary>Calls a static method that takes a file and a line. The body must have no short jumps.</summary>
    public static void CallBefore(ILProcessor code, Instruction instruction, MethodReference called, string file, int line)
    {
        PutBefore(code, instruction, OpCodes.Ldstr, file);
        code.InsertAfter(instruction, code.Create(OpCodes.Call, called));
        code.InsertAfter(instruction, code.Create(OpCodes.Ldc_I4, line));
    }

    /// <summary>Calls a static method without parameters. The body must have no short jumps.</summary>
    public static void CallBefore(ILProcessor code, Instruction instruction, MethodReference called) =>
        PutBefore(code, instruction, OpCodes.Call, called);

    /// <summary>Stores a text in a static field. The body must have no short jumps.</summary>
    public static void StoreBefore(ILProcessor code, Instruction instruction, FieldReference field, string text)
    {
        PutBefore(code, instruction, OpCodes.Ldstr, text);
        code.InsertAfter(instruction, code.Create(OpCodes.Stsfld, field));
    }

    /// <summary>Jumps lead to the instruction, so it becomes the new one, and a copy of it follows.</summary>
    private static void PutBefore(ILProcessor code, Instruction instruction, OpCode added, object operand)
    {
        var copy = code.Create(OpCodes.Nop);
        copy.OpCode = instruction.OpCode;
        copy.Operand = instruction.Operand;
        instruction.OpCode = added;
        instruction.Operand = operand;
        code.InsertAfter(instruction, copy);
    }

    /// <summary>Cecil reads other assemblies for the types of enums in constants and attributes.</summary>
    private sealed class Resolver(Func<string, byte[]> read) : IAssemblyResolver
    {
        private readonly Dictionary<string, AssemblyDefinition> _known = [];

        public AssemblyDefinition Resolve(AssemblyNameReference name)
        {
            if (!_known.TryGetValue(name.Name, out var assembly))
            {
                assembly =
                    AssemblyDefinition.ReadAssembly(new MemoryStream(read(name.Name)), new ReaderParameters { AssemblyResolver = this });
                _known[name.Name] = assembly;
            }

            return assembly;
        }

        public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

        public void Dispose()
        {
            foreach (var assembly in _known.Values)
            {
                assembly.Dispose();
            }
        }
    }
}
