using System.Diagnostics;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>Where the copies of a traced program's assemblies get <see cref="Probes"/>.</summary>
/// <param name="Libraries">The names of the packages that get any.</param>
/// <param name="Entries">Their methods that report their start, as <c>Namespace.Type.Method</c>.</param>
/// <param name="IsProbedCall">Takes a type's name and a method's, and says whether the user's calls of it are reported.</param>
internal sealed record ProbePlan(IReadOnlyList<string> Libraries, IReadOnlyList<string> Entries, Func<string, string, bool> IsProbedCall)
{
    public bool AddToLibrary(ModuleDefinition module)
    {
        var report = module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.SetData)));
        var methods = from entry in Entries
                      let dot = entry.LastIndexOf('.')
                      from method in module.GetType(entry[..dot])?.Methods ?? []
                      where method.Name == entry[(dot + 1)..] && method is { HasBody: true, IsStatic: false }
                      select method;
        foreach (var method in methods)
        {
            List<Instruction> probe =
            [
                Instruction.Create(OpCodes.Ldstr, Probes.NameOf(method.Name, null)),
                Instruction.Create(OpCodes.Ldc_I4, method.Parameters.Count + 1),
                Instruction.Create(OpCodes.Newarr, module.TypeSystem.Object),
            ];
            foreach (var (place, argument) in method.Parameters.Prepend(method.Body.ThisParameter).Index())
            {
                probe.Add(Instruction.Create(OpCodes.Dup));
                probe.Add(Instruction.Create(OpCodes.Ldc_I4, place));
                probe.Add(Instruction.Create(OpCodes.Ldarg, argument));
                probe.Add(Instruction.Create(OpCodes.Box, argument.ParameterType)); // leaves a reference as it is
                probe.Add(Instruction.Create(OpCodes.Stelem_Ref));
            }

            probe.Add(Instruction.Create(OpCodes.Call, report));
            method.Body.SimplifyMacros();
            Insert(method.Body, method.Body.Instructions[0], _ => probe);
        }

        return true;
    }

    /// <returns>False for an assembly without line numbers.</returns>
    public bool AddToUsers(ModuleDefinition module)
    {
        var report = module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.GetData)));
        var stop = module.ImportReference(typeof(Debugger).GetMethod(nameof(Debugger.Break)));
        foreach (var method in module.GetTypes().SelectMany(type => type.MethodsWithCode()))
        {
            var sites = SitesOf(method);
            if (sites.Count > 0)
            {
                method.Body.SimplifyMacros();
            }

            foreach (var (site, name, isEntry) in sites)
            {
                Instruction[] asks = [Instruction.Create(OpCodes.Ldstr, name), Instruction.Create(OpCodes.Call, report)];
                Insert(method.Body, site, original => isEntry
                    ? [.. asks, Instruction.Create(OpCodes.Brfalse, original), Instruction.Create(OpCodes.Call, stop)]
                    : [.. asks, Instruction.Create(OpCodes.Pop)]);
            }
        }

        return module.HasSymbols;
    }

    /// <summary>The probe takes the instruction's place, so that jumps, handlers and line numbers lead to it.</summary>
    private static void Insert(MethodBody body, Instruction site, Func<Instruction, List<Instruction>> probeBefore)
    {
        var original = Instruction.Create(OpCodes.Nop);
        (original.OpCode, original.Operand) = (site.OpCode, site.Operand);
        (site.OpCode, site.Operand) = (OpCodes.Nop, null);
        var place = body.Instructions.IndexOf(site);
        foreach (var added in probeBefore(original).Append(original))
        {
            body.Instructions.Insert(++place, added);
        }
    }

    /// <summary>A lambda that returns a truth value only decides whether a handler applies.</summary>
    private static bool MayHandle(MethodDefinition method) => (method.HasParameters || method.Name == "MoveNext") && !method.IsSpecialName
        && !(method.Name.StartsWith('<') && method.ReturnType.MetadataType == MetadataType.Boolean);

    /// <summary>Such as <c>Props.Create&lt;Basket&gt;</c>.</summary>
    private static string NameOf(MethodReference called) => $"{called.DeclaringType.Name}.{called.Name}"
        + (called is GenericInstanceMethod { GenericArguments: [var first, ..] } ? $"<{first.Name}>" : "");

    private List<(Instruction Site, string Name, bool IsEntry)> SitesOf(MethodDefinition method)
    {
        var sites = new List<(Instruction, string, bool)>();
        var points = method.DebugInformation.GetSequencePointMapping();
        SourceLine? line = null;
        foreach (var one in method.Body.Instructions)
        {
            var isFirst = line is null;
            line = points.TryGetValue(one, out var point) && !point.IsHidden ? new(point.Document.Url, point.StartLine) : line;
            if (line is not null && isFirst && MayHandle(method))
            {
                sites.Add((one, Probes.NameOf("", line), true));
            }
            else if (line is not null && one.OpCode.Code is Code.Call or Code.Callvirt
                && one.Previous?.OpCode.OpCodeType != OpCodeType.Prefix
                && one.Operand is MethodReference called && IsProbedCall(called.DeclaringType.Name, called.Name))
            {
                sites.Add((one, Probes.NameOf(NameOf(called), line), false));
            }
        }

        return sites;
    }
}
