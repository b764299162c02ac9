using Mono.Cecil;
using Mono.Cecil.Rocks;

namespace ActorLab.Playground;

/// <summary>Rewrites an assembly so that its handlers tell <see cref="RanLines"/> each line that they run.</summary>
public static class LineMarks
{
    /// <param name="assembly">With its symbols embedded.</param>
    /// <param name="read">Gives the bytes of an assembly that it refers to, by name.</param>
    /// <param name="replacement">See <see cref="Compiled.Redirect"/>; null for none.</param>
    /// <returns>The same without symbols. It keeps its version id, by which files name the build that made them.</returns>
    public static byte[] Add(byte[] assembly, Func<string, byte[]> read, byte[]? replacement = null) =>
        Rewriting.Apply(assembly, name => name == Compiler.ChangedPart ? replacement! : read(name), module => Mark(module, replacement));

    private static void Mark(ModuleDefinition module, byte[]? replacement)
    {
        var ran = module.ImportReference(typeof(RanLines).GetMethod(nameof(RanLines.Ran)));
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(IsHandler))
        {
            Mark(method, ran);
        }

        if (replacement is not null)
        {
            Compiled.Redirect(module, replacement);
        }
    }

    /// <summary>A role can act only through its turn, so its handlers are the methods that get one.</summary>
    private static bool IsHandler(MethodDefinition method) =>
        method.HasBody && method.Parameters.Any(parameter => parameter.ParameterType.Name == typeof(Turn<>).Name);

    private static void Mark(MethodDefinition method, MethodReference ran)
    {
        var body = method.Body;
        var points = method.DebugInformation.GetSequencePointMapping().Where(point => !point.Value.IsHidden).ToList();
        var code = body.GetILProcessor();
        body.SimplifyMacros();
        foreach (var (instruction, point) in points)
        {
            Rewriting.CallBefore(code, instruction, ran, PathOf(point.Document.Url), point.StartLine);
        }

        body.OptimizeMacros();
    }

    /// <summary>What follows the folder of a project of the lab; all of any other path.</summary>
    private static string PathOf(string document)
    {
        var parts = document.Split('/', '\\');
        var project = Array.FindLastIndex(parts[..^1], part => part.StartsWith("ActorLab.", StringComparison.Ordinal));
        return string.Join('/', parts.Skip(project + 1));
    }
}
