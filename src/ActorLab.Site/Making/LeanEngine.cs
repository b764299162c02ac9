using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Playground;

/// <summary>
/// Lessons and the compiler run with the whole pack. Without them, the trimmer can leave the lab's commands out of the lean one.
/// </summary>
internal static class LeanEngine
{
    /// <summary>No run needs these. Their methods are emptied, and their declarations stay for what refers to them.</summary>
    private static readonly Type[] OnlyInWhole =
    [
        typeof(LessonDesk), typeof(BrowserLessonHost), typeof(SimulatedLessonHost), typeof(SimulatedConsole), typeof(LabCommandRuns),
        typeof(ModelPalette), typeof(ModelSyntax), typeof(ModelWalk), typeof(RunCamera), typeof(RunSpec), typeof(SpecSources),
        typeof(Compiler), typeof(GuardCalls), typeof(LineMarks), typeof(Rewriting),
    ];

    /// <param name="folder">Has the engine's assembly, and those that it refers to.</param>
    public static void RemoveLessons(string folder)
    {
        var path = Path.Combine(folder, typeof(Engine).Module.Name);
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(folder);
        using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = resolver, InMemory = true });
        foreach (var type in OnlyInWhole)
        {
            Empty(module.GetType(type.FullName));
        }

        module.Write(path);
    }

    private static void Empty(TypeDefinition type)
    {
        foreach (var nested in type.NestedTypes)
        {
            Empty(nested);
        }

        foreach (var method in type.Methods.Where(method => method.HasBody))
        {
            method.Body = new MethodBody(method);
            method.Body.Instructions.Add(Instruction.Create(OpCodes.Ldnull));
            method.Body.Instructions.Add(Instruction.Create(OpCodes.Throw));
        }
    }
}
