using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>Writes copies of .NET's own assemblies in which each hooked method first asks whether its thread belongs to a run.</summary>
public static class Patcher
{
    /// <param name="from">The folder of the installed runtime, which is only read.</param>
    /// <param name="to">Gets the changed assemblies.</param>
    /// <param name="hooks">The methods to divert.</param>
    /// <param name="willBePrecompiled">Whether to mark the <see cref="RareCode"/>.</param>
    /// <exception cref="MissingMethodException">The runtime lacks a method. The message is its name.</exception>
    public static void Patch(string from, string to, IReadOnlyList<HookSite> hooks, bool willBePrecompiled = false)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(from);
        var modules = hooks.Select(one => one.Target.Assembly).Prepend(RuntimeMember.CoreLibrary).Distinct().ToDictionary(
            name => name,
            name => ModuleDefinition.ReadModule(Path.Combine(from, $"{name}.dll"), new ReaderParameters { AssemblyResolver = resolver }));
        try
        {
            var core = modules[RuntimeMember.CoreLibrary];
            var table = new TypeDefinition(
                "System", HookSwitch.AddedClass["System.".Length..],
                TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed, core.TypeSystem.Object);
            core.Types.Add(table);
            var isOn = AddField(table, nameof(HookSwitch.IsOn), core.TypeSystem.Boolean);
            isOn.CustomAttributes.Add(new CustomAttribute(Find(core, new RuntimeMember("System.ThreadStaticAttribute", ".ctor()"))));
            foreach (var hook in hooks)
            {
                var pointer = AddField(table, hook.Name, core.TypeSystem.IntPtr);
                var method = Find(modules[hook.Target.Assembly], hook.Target);
                RequireFit(method, hook);
                if (hook.IsAfter)
                {
                    Append(method, isOn, pointer);
                }
                else
                {
                    Divert(method, isOn, pointer, hook);
                }
            }

            // The order of immutable sets and maps follows these.
            Fix(Find(core, DotNetInternals.Member(DotNetInternals.StringHashSeed)), Instruction.Create(OpCodes.Ldc_I8, 0x5EED5EED5EEDL));
            Fix(Find(core, DotNetInternals.Member(DotNetInternals.HashCodeSeed)), Instruction.Create(OpCodes.Ldc_I4, 0x5EED));

            // Otherwise a seed would depend on whether the real machine has IPv6. A browser has no sockets to patch.
            var families = new[] { DotNetInternals.SocketsHaveFamily, DotNetInternals.NamesHaveFamily }.Select(DotNetInternals.Member);
            foreach (var row in families.Where(row => modules.ContainsKey(row.Assembly)))
            {
                Fix(Find(modules[row.Assembly], row), Instruction.Create(OpCodes.Ldc_I4_1));
            }

            if (willBePrecompiled)
            {
                RareCode.MarkIn(core);
            }

            foreach (var (name, module) in modules)
            {
                // This drops the precompiled code, which would bypass the hooks.
                module.Attributes = ModuleAttributes.ILOnly;
                module.Architecture = TargetArchitecture.I386;
                module.Write(Path.Combine(to, $"{name}.dll"));
            }
        }
        finally
        {
            foreach (var module in modules.Values)
            {
                module.Dispose();
            }
        }
    }

    private static FieldDefinition AddField(TypeDefinition table, string name, TypeReference type)
    {
        table.Fields.Add(new FieldDefinition(name, FieldAttributes.Public | FieldAttributes.Static, type));
        return table.Fields[^1];
    }

    private static MethodDefinition Find(ModuleDefinition module, RuntimeMember wanted) =>
        module.GetType(wanted.Type.Replace('+', '/'))?.Methods.FirstOrDefault(method => method.HasBody
            && $"{method.Name}({string.Join(',', method.Parameters.Select(one => one.ParameterType.Name))})" == wanted.Name)
        ?? throw new MissingMethodException($"{wanted}");

    /// <summary>A method may be static on only some systems. A hook that got the wrong arguments would corrupt the heap.</summary>
    private static void RequireFit(MethodDefinition method, HookSite hook)
    {
        var passesResult = hook.IsAfter && method.ReturnType.MetadataType != MetadataType.Void;
        var passed = method.Parameters.Count + (method.HasThis ? 1 : 0) + (passesResult ? 1 : 0);
        if (hook.ParameterCount is { } expected && passed != expected)
        {
            throw new MissingMethodException($"{hook.Target} in the form that {hook.Name} expects");
        }
    }

    private static void Fix(MethodDefinition method, Instruction value) =>
        method.Body = new MethodBody(method) { Instructions = { value, Instruction.Create(OpCodes.Ret) } };

    /// <summary>Turns each <c>return result</c> into <c>return IsOn ? pointer(result, this, arguments) : result</c>.</summary>
    private static void Append(MethodDefinition method, FieldReference isOn, FieldReference pointer)
    {
        var il = method.Body.GetILProcessor();
        var module = method.Module;
        var site = new CallSite(method.ReturnType);
        var test = il.Create(OpCodes.Ldsfld, module.ImportReference(isOn));
        var end = il.Create(OpCodes.Ret);
        method.Body.SimplifyMacros(); // a short jump may no longer reach
        foreach (var exit in method.Body.Instructions.Where(one => one.OpCode == OpCodes.Ret))
        {
            exit.OpCode = OpCodes.Br;
            exit.Operand = test;
        }

        il.Append(test);
        il.Emit(OpCodes.Brfalse, end);
        if (method.ReturnType.MetadataType != MetadataType.Void)
        {
            site.Parameters.Add(new(method.ReturnType));
        }

        foreach (var parameter in method.HasThis ? method.Parameters.Prepend(method.Body.ThisParameter) : method.Parameters)
        {
            il.Emit(OpCodes.Ldarg, parameter);
            site.Parameters.Add(new(parameter.ParameterType));
        }

        il.Emit(OpCodes.Ldsfld, module.ImportReference(pointer));
        il.Emit(OpCodes.Calli, site);
        il.Append(end);
    }

    /// <summary>
    /// Puts <c>if (IsOn) return pointer(this, arguments);</c> before the method's code, or for a hook that only runs before it,
    /// <c>if (IsOn) pointer(this, ref arguments);</c>.
    /// </summary>
    private static void Divert(MethodDefinition method, FieldReference isOn, FieldReference pointer, HookSite hook)
    {
        var isBefore = hook.IsBefore;
        var il = method.Body.GetILProcessor();
        var module = method.Module;
        var original = method.Body.Instructions[0];
        var site = new CallSite(hook.MaySkip ? module.TypeSystem.Boolean : isBefore ? module.TypeSystem.Void : method.ReturnType);
        List<Instruction> code = [il.Create(OpCodes.Ldsfld, module.ImportReference(isOn)), il.Create(OpCodes.Brfalse, original)];
        if (hook.ChangesThis)
        {
            code.Add(il.Create(OpCodes.Ldarga, method.Body.ThisParameter));
            site.Parameters.Add(new(new ByReferenceType(method.DeclaringType)));
        }
        else if (method.HasThis)
        {
            code.Add(il.Create(OpCodes.Ldarg_0));
            site.Parameters.Add(
                new(method.DeclaringType.IsValueType ? new ByReferenceType(method.DeclaringType) : module.TypeSystem.Object));
        }

        foreach (var parameter in method.Parameters)
        {
            var takesAddress = isBefore && !parameter.ParameterType.IsByReference;
            code.Add(il.Create(takesAddress ? OpCodes.Ldarga : OpCodes.Ldarg, parameter));
            site.Parameters.Add(new(takesAddress ? new ByReferenceType(parameter.ParameterType) : parameter.ParameterType));
        }

        code.AddRange([il.Create(OpCodes.Ldsfld, module.ImportReference(pointer)), il.Create(OpCodes.Calli, site)]);
        if (hook.MaySkip)
        {
            code.Add(il.Create(OpCodes.Brfalse, original));
        }

        if (hook.MaySkip || !isBefore)
        {
            code.Add(il.Create(OpCodes.Ret));
        }

        foreach (var instruction in code)
        {
            il.InsertBefore(original, instruction);
        }
    }
}
