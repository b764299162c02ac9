using Mono.Cecil;
using Mono.Cecil.Rocks;

namespace ActorLab.Seeded;

/// <summary>A method that the user's code calls.</summary>
/// <param name="Namespace">That of its type.</param>
/// <param name="Type">The name of its type.</param>
/// <param name="Name">Its own.</param>
/// <param name="IsAsynchronous">Whether it returns a task, or a call of gRPC.</param>
/// <param name="IsBoundary">Whether the call leaves the code at hand: for another assembly, through an interface, or by gRPC.</param>
public sealed record Callee(string Namespace, string Type, string Name, bool IsAsynchronous, bool IsBoundary);

/// <summary>Where the copies of a traced program's assemblies get <see cref="Probes"/>.</summary>
/// <param name="Libraries">The names of the packages that get any.</param>
/// <param name="Entries">Their methods that report their start, as <c>Namespace.Type.Method</c>.</param>
/// <param name="Exits">Those that report their return.</param>
/// <param name="IsProbedCall">Whether the user's calls of a method are reported.</param>
public sealed record ProbePlan(
    IReadOnlyList<string> Libraries, IReadOnlyList<string> Entries, IReadOnlyList<string> Exits, Func<Callee, bool> IsProbedCall)
{
    public bool AddToLibrary(ModuleDefinition module)
    {
        var code = new ProbeCode(module);
        foreach (var method in MethodsIn(module, Entries))
        {
            method.Body.SimplifyMacros();
            code.AddEntry(method);
        }

        foreach (var method in MethodsIn(module, Exits))
        {
            method.Body.SimplifyMacros();
            code.AddExits(method);
        }

        return true;
    }

    /// <returns>False for an assembly without line numbers.</returns>
    public bool AddToUsers(ModuleDefinition module)
    {
        var code = new ProbeCode(module);
        var callLines = new CallLines();
        foreach (var method in module.GetTypes().SelectMany(type => type.MethodsWithCode()))
        {
            var sites = new ProbeSites(method, IsProbedCall, callLines).All();
            if (sites.Count > 0)
            {
                method.Body.SimplifyMacros();
                code.AddToUsers(method, sites);
            }
        }

        return module.HasSymbols;
    }

    private static IEnumerable<MethodDefinition> MethodsIn(ModuleDefinition module, IEnumerable<string> names) =>
        from name in names
        let dot = name.LastIndexOf('.')
        from method in module.GetType(name[..dot])?.Methods ?? []
        where method.Name == name[(dot + 1)..] && method is { HasBody: true, IsStatic: false }
        select method;
}
