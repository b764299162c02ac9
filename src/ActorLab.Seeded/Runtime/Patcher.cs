using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Writes copies of .NET's own assemblies in which each hooked method first asks whether its thread belongs to a run.</summary>
internal static class Patcher
{
    /// <param name="from">The folder of the installed runtime, which is only read.</param>
    /// <param name="to">Gets the changed assemblies.</param>
    /// <param name="hooks">Each with the name of its pointer.</param>
    /// <exception cref="MissingMethodException">The runtime lacks a method. The message is its name.</exception>
    public static void Patch(string from, string to, IReadOnlyList<(string Name, HookAttribute Hook)> hooks)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(from);
        var modules = hooks.Select(one => one.Hook.Assembly).Prepend(HookAttribute.CoreLibrary).Distinct().ToDictionary(
            name => name,
            name => ModuleDefinition.ReadModule(Path.Combine(from, $"{name}.dll"), new ReaderParameters { AssemblyResolver = resolver }));
        try
        {
            var core = modules[HookAttribute.CoreLibrary];
            var table = new TypeDefinition(
                "System", HookAttribute.Table["System.".Length..],
                TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed, core.TypeSystem.Object);
            core.Types.Add(table);
            var isOn = AddField(table, "IsOn", core.TypeSystem.Boolean);
            isOn.CustomAttributes.Add(new CustomAttribute(Find(core, "System.ThreadStaticAttribute", ".ctor()")));
            foreach (var (name, hook) in hooks)
            {
                Divert(Find(modules[hook.Assembly], hook.Type, hook.Method), isOn, AddField(table, name, core.TypeSystem.IntPtr));
            }

            // The order of immutable sets and maps follows these.
            Fix(Find(core, "System.Marvin", "GenerateSeed()"), Instruction.Create(OpCodes.Ldc_I8, 0x5EED5EED5EEDL));
            Fix(Find(core, "System.HashCode", "GenerateGlobalSeed()"), Instruction.Create(OpCodes.Ldc_I4, 0x5EED));
            foreach (var (name, module) in modules)
            {
                // This drops the precompiled code, which would bypass the hooks.
                (module.Attributes, module.Architecture) = (ModuleAttributes.ILOnly, TargetArchitecture.I386);
                module.Write(Path.Combine(to, $"{name}.dll"));
            }
        }
        finally
        {
            modules.Values.ToList().ForEach(module => module.Dispose());
        }
    }

    private static FieldDefinition AddField(TypeDefinition table, string name, TypeReference type)
    {
        table.Fields.Add(new FieldDefinition(name, FieldAttributes.Public | FieldAttributes.Static, type));
        return table.Fields[^1];
    }

    private static MethodDefinition Find(ModuleDefinition module, string type, string signature) =>
        module.GetType(type)?.Methods.FirstOrDefault(method =>
            $"{method.Name}({string.Join(',', method.Parameters.Select(one => one.ParameterType.Name))})" == signature && method.HasBody)
        ?? throw new MissingMethodException($"{type}.{signature}");

    private static void Fix(MethodDefinition method, Instruction value) =>
        method.Body = new MethodBody(method) { Instructions = { value, Instruction.Create(OpCodes.Ret) } };

    /// <summary>Puts <c>if (IsOn) return pointer(this, arguments);</c> before the method's code.</summary>
    private static void Divert(MethodDefinition method, FieldReference isOn, FieldReference pointer)
    {
        var (il, module, original) = (method.Body.GetILProcessor(), method.Module, method.Body.Instructions[0]);
        var site = new CallSite(method.ReturnType);
        List<Instruction> code = [il.Create(OpCodes.Ldsfld, module.ImportReference(isOn)), il.Create(OpCodes.Brfalse, original)];
        if (method.HasThis)
        {
            code.Add(il.Create(OpCodes.Ldarg_0));
            site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Object));
        }

        foreach (var parameter in method.Parameters)
        {
            code.Add(il.Create(OpCodes.Ldarg, parameter));
            site.Parameters.Add(new ParameterDefinition(parameter.ParameterType));
        }

        code.AddRange([il.Create(OpCodes.Ldsfld, module.ImportReference(pointer)), il.Create(OpCodes.Calli, site), il.Create(OpCodes.Ret)]);
        code.ForEach(instruction => il.InsertBefore(original, instruction));
    }
}
