using ActorLab.Seeded;
using Mono.Cecil;

namespace ActorLab.Playground;

/// <summary>Prepares a compiled assembly of a reader's program, so that several nodes can run it on the tab's one thread.</summary>
public static class ProgramAssembly
{
    /// <summary>Begins the name of a resource that is a file beside the program. The engine writes it to each node's folder.</summary>
    public const string FilePrefix = "ActorLab.Files/";

    /// <summary>The key of the metadata that names a referenced project. The compiler drops a reference that no code uses.</summary>
    public const string ReferenceKey = "ActorLab.Reference";

    /// <param name="image">With its symbols embedded.</param>
    /// <param name="read">Gives the bytes of a library, or of another project as it was compiled.</param>
    public static byte[] Prepare(byte[] image, Func<string, byte[]> read) => Rewriting.Apply(image, read, module =>
    {
        SkipBlockingEntryPoint(module);
        var cluster = GuardCalls.AddTo(module);
        new HashCallRewriter(module).Rewrite();
        new StaticFieldRewriter(module, DefinitionOf, isShared: _ => false).Rewrite();
        ThreadCalls.Redirect(module, cluster);
    });

    /// <summary>The entry point of an async <c>Main</c> only calls it and waits, which would hold up the whole tab.</summary>
    private static void SkipBlockingEntryPoint(ModuleDefinition module)
    {
        if (module.EntryPoint is { Name: "<Main>" } wrapper)
        {
            module.EntryPoint = wrapper.Body.Instructions.Select(instruction => instruction.Operand).OfType<MethodDefinition>().First();
        }
    }

    /// <returns>Null for a field of a library, which all nodes share.</returns>
    private static FieldDefinition? DefinitionOf(FieldReference field)
    {
        var scope = field.DeclaringType.GetElementType().Scope;
        return scope is ModuleDefinition || scope.Name.EndsWith(Compiler.Actors, StringComparison.Ordinal) ? field.Resolve() : null;
    }
}
