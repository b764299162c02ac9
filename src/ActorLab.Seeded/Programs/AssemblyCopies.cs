using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Rewritten copies of assemblies, one of each for a worker. The originals are only read.</summary>
internal static class AssemblyCopies
{
    private static readonly Dictionary<string, string> Copies = [];

    /// <param name="library">The original.</param>
    /// <param name="folder">For the copy.</param>
    /// <param name="rewrite">Returns whether it has changed anything.</param>
    /// <returns>The path of the copy; that of the original if nothing has changed, or it cannot be rewritten.</returns>
    public static string Of(string library, string folder, Func<ModuleDefinition, bool> rewrite)
    {
        if (!Copies.TryGetValue(library, out var path))
        {
            var copy = Path.Combine(folder, Path.GetFileName(library));
            path = Copies[library] = TryRewrite(library, copy, rewrite) ? copy : library;
            ProcessHooks.Originals[path] = library;
        }

        return path;
    }

    private static bool TryRewrite(string library, string copy, Func<ModuleDefinition, bool> rewrite)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(library));
        var reading = new ReaderParameters
        {
            AssemblyResolver = resolver,
            SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false),
        };
        try
        {
            using var module = ModuleDefinition.ReadModule(library, reading);
            if (!rewrite(module))
            {
                return false;
            }

            // This drops precompiled code, which would bypass the changes.
            module.Attributes = ModuleAttributes.ILOnly;
            module.Architecture = TargetArchitecture.I386;
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            module.Write(copy, new WriterParameters { WriteSymbols = module.HasSymbols });
            return true;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            World.Remark?.Invoke(
                $"Threads will not switch at the locks of {Path.GetFileName(library)}, and a story may lack its lines: {e.Message}");
            return false;
        }
    }
}
