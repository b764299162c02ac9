using ActorLab.Agent;
using ActorLab.Seeded;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Applications;

/// <summary>Reads from compiled programs which messages their actors handle. An actor that runs does not tell.</summary>
internal static class HandledMessages
{
    private static readonly string[] Registrations = ["Receive", "ReceiveAsync", "Command", "CommandAsync"];

    /// <summary>A program also learns of the actors of the others, since it may have proxies for them.</summary>
    /// <param name="programs">The paths of their dlls.</param>
    public static Dictionary<string, GuessOrder> OrdersFor(IEnumerable<string> programs)
    {
        var own = programs.Distinct()
            .ToDictionary(path => path, path => ProgramFiles.Of(path).Projects.Order(StringComparer.Ordinal).ToArray());
        var handled = In(own.SelectMany(one => one.Value.Select(name => Path.Combine(Path.GetDirectoryName(one.Key)!, $"{name}.dll"))));
        return own.ToDictionary(one => one.Key, one => new GuessOrder(one.Value, handled));
    }

    /// <inheritdoc cref="GuessOrder.Handled"/>
    internal static Dictionary<string, string[]> In(IEnumerable<string> libraries)
    {
        var modules = libraries.Where(File.Exists).DistinctBy(Path.GetFileName).Select(path => ModuleDefinition.ReadModule(path)).ToList();
        try
        {
            var classes = modules.SelectMany(module => module.GetTypes()).Where(type => type.BaseType is not null).DistinctBy(NameOf)
                .ToDictionary(NameOf);
            return classes.Values.Select(type => Lineage(type, classes)).Where(lineage => IsOfActor(NameOf(lineage[^1].BaseType)))
                .ToDictionary(lineage => NameOf(lineage[0]), lineage => lineage.SelectMany(HandledBy).Distinct().ToArray());
        }
        finally
        {
            modules.ForEach(module => module.Dispose());
        }
    }

    /// <summary>The class, and those of its base classes that are the user's.</summary>
    private static List<TypeDefinition> Lineage(TypeDefinition type, Dictionary<string, TypeDefinition> classes) =>
        classes.TryGetValue(NameOf(type.BaseType.GetElementType()), out var parent) ? [type, .. Lineage(parent, classes)] : [type];

    private static bool IsOfActor(string baseClass) => baseClass.StartsWith("Akka.", StringComparison.Ordinal)
        && (baseClass.EndsWith("Actor", StringComparison.Ordinal) || baseClass == "Akka.Actor.ActorBase");

    /// <summary>The types that it registers handlers for, also in its lambdas, and those that it tests a message for.</summary>
    private static IEnumerable<string> HandledBy(TypeDefinition type) =>
        from method in type.Methods.Concat(type.NestedTypes.Where(one => one.Name.StartsWith('<')).SelectMany(one => one.Methods))
        where method.HasBody && !method.Name.Contains("Recover", StringComparison.Ordinal)
        let takesMessage = method.Parameters is [{ ParameterType.FullName: "System.Object" }]
        from instruction in method.Body.Instructions
        let handled = instruction.Operand switch
        {
            GenericInstanceMethod call when Registrations.Contains(call.Name) => call.GenericArguments[0],
            TypeReference tested when takesMessage && instruction.OpCode == OpCodes.Isinst => tested,
            _ => null,
        }
        where handled is not null
        select NameOf(handled);

    private static string NameOf(TypeReference type) => type.FullName.Replace('/', '+');
}
