using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>
/// Rewrites the assemblies of one program, and keeps each copy under a hash of all that it depends on. The originals are only read. It is
/// for one thread at a time.
/// </summary>
/// <param name="program">Whose assemblies they are.</param>
/// <param name="plan">What is changed.</param>
/// <param name="cache">The folder for the copies.</param>
/// <param name="remark">Told of an assembly that cannot be rewritten.</param>
public sealed class AssemblyCopies(ProgramAssemblies program, CopyPlan plan, string cache, Action<string> remark)
{
    /// <summary>Raise it when rewriting gives something else for the same assembly and plan.</summary>
    public const int Revision = 7;

    private readonly Dictionary<string, string> _copies = [];
    private readonly HashSet<string> _underWay = [];
    private readonly HashSet<string> _failed = [];

    /// <inheritdoc cref="CopyFinder"/>
    /// <exception cref="CannotSimulate">It cannot be rewritten, and cannot run as it is.</exception>
    public string Of(string library, bool isLoadedOnce = true)
    {
        if (!isLoadedOnce)
        {
            return FindOrMake(library, isLoadedOnce);
        }

        if (!_copies.TryGetValue(library, out var copy))
        {
            _underWay.Add(library);
            copy = _copies[library] = FindOrMake(library, isLoadedOnce);
        }

        return copy;
    }

    /// <inheritdoc cref="ProgramAssemblies.IsUsers"/>
    public bool IsUsers(string library) => program.IsUsers(library);

    /// <summary>The files of the program that an assembly refers to.</summary>
    public IEnumerable<string> ReferencesOf(string library) =>
        AssemblyHeader.Of(library)?.References.Select(name => PathOf(name, library)).OfType<string>() ?? [];

    /// <summary>A plug-in that the program loads by its path finds its own packages beside it.</summary>
    private string? PathOf(string name, string neighbour)
    {
        var beside = Path.Combine(Path.GetDirectoryName(neighbour)!, $"{name}.dll");
        var mayBeBeside = !ProgramAssemblies.OfLab.ContainsKey(name) && File.Exists(beside);
        return program.PathOf(new AssemblyName { Name = name }) ?? (mayBeBeside ? beside : null);
    }

    /// <summary>An empty file in the cache says that the assembly needs no change.</summary>
    private string FindOrMake(string library, bool isLoadedOnce)
    {
        if (AssemblyHeader.Of(library) is null)
        {
            return library;
        }

        var folder = Directory.CreateDirectory(Path.Combine(cache, KeyOf(library, isLoadedOnce)));
        folder.LastWriteTimeUtc = DateTime.UtcNow;
        var copy = Path.Combine(folder.FullName, Path.GetFileName(library));
        if (!File.Exists(copy) || (new FileInfo(copy).Length > 0 && !MachineCode.IsWhole(copy)))
        {
            if (Rewrite(library, isLoadedOnce) is not { } image)
            {
                _failed.Add(library);
                return library;
            }

            // It gets its name only when it is whole, so several labs may do this at once.
            var draft = RuntimeCache.DraftOf(copy);
            File.WriteAllBytes(draft, image);
            File.Move(draft, copy, overwrite: true);
        }

        return new FileInfo(copy).Length == 0 ? library : copy;
    }

    private string KeyOf(string library, bool isLoadedOnce)
    {
        var probes = ProbesOf(library)?.IsProbedCall.Method.Module.ModuleVersionId;
        var symbols = new FileInfo(Path.ChangeExtension(library, ".pdb")).Exists;
        var references = ReferencesOf(library).Select(path => AssemblyHeader.Of(path)?.Id);
        var shared = string.Join(',', plan.Shared ?? ["*"]);
        var kind = (program.IsUsers(library), IsPreempted(library));
        var how = $"{Revision} {isLoadedOnce} {kind} {probes} {symbols} {shared} {string.Join(',', references)}";
        using var file = File.OpenRead(library);
        return Convert.ToHexStringLower(SHA256.HashData([.. SHA256.HashData(file), .. Encoding.UTF8.GetBytes(how)]))[..32];
    }

    private bool IsPreempted(string library) =>
        program.IsUsers(library) || plan.Preempted.Contains(Path.GetFileNameWithoutExtension(library), StringComparer.OrdinalIgnoreCase);

    private ProbePlan? ProbesOf(string library) =>
        program.IsUsers(library) || plan.Probes?.Libraries.Contains(Path.GetFileNameWithoutExtension(library)) == true ? plan.Probes : null;

    /// <returns>No bytes if it needs no change, and null if it cannot be rewritten.</returns>
    private byte[]? Rewrite(string library, bool isLoadedOnce)
    {
        using var reader = new ModuleReader(name => PathOf(name, library));
        var usesMovedFields = false;
        try
        {
            using var module = reader.Read(library);
            if (program.IsUsers(library))
            {
                KeepFrames(module);
            }

            // The user's next build must not write over a file that is loaded.
            var hasChanged = AddCalls(module, library) || (isLoadedOnce && IsPreempted(library));
            hasChanged |= NativeSyncs.AddNotes(module);
            if (HasOwnHashes(module))
            {
                hasChanged |= new HashCallRewriter(module).Rewrite();
            }

            if (plan.Shared is not null)
            {
                var rewriter = new StaticFieldRewriter(module, reader.DefinitionOf, type => IsShared(type, module, isLoadedOnce));
                usesMovedFields = rewriter.UsesMovedFieldsOfOthers();
                hasChanged |= rewriter.Rewrite();
            }

            return hasChanged ? Write(module) : [];
        }
        catch (Exception e) when (e is not (OutOfMemoryException or CannotSimulate))
        {
            var trouble = $"{Path.GetFileName(library)} cannot be rewritten ({e.Message.TrimEnd('.')})";
            if (usesMovedFields)
            {
                throw new CannotSimulate($"{trouble}, and needs the static fields of assemblies that are: add --load-afresh.");
            }

            remark(plan.Shared is null
                ? $"{trouble}, so threads will not switch at its locks, and a trace may lack its lines."
                : $"{trouble}, so all simulated processes share its static fields. With --load-afresh they do not.");
            return null;
        }
    }

    /// <summary>
    /// Stories take their lines from the stack. A method that has run often would vanish from it, inlined or ended by a tail call, and the
    /// JIT compiler does neither to a method with this mark.
    /// </summary>
    private static void KeepFrames(ModuleDefinition module)
    {
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody))
        {
            method.AggressiveInlining = false;
            method.NoInlining = true;
        }
    }

    /// <summary>
    /// The user's code, and the packages that may hold a message extractor or a router. The tables of other packages may be shared between
    /// processes, and the lab looks into those of Akka from outside.
    /// </summary>
    private bool HasOwnHashes(ModuleDefinition module) => program.IsUsers(module.FileName)
        || (module.AssemblyReferences.Any(reference => reference.Name == "Akka")
            && module.Assembly.Name.Name.Split('.')[0] is not ("Akka" or "ActorLab"));

    private bool AddCalls(ModuleDefinition module, string library)
    {
        // A library of the probes may have been built together with the program.
        var probes = ProbesOf(library);
        var hasProbes = probes?.Libraries.Contains(module.Assembly.Name.Name) == true
            ? probes.AddToLibrary(module)
            : probes?.AddToUsers(module) == true;
        return (IsPreempted(library) && PreemptionPoints.Add(module)) || hasProbes;
    }

    /// <summary>The fields of another assembly have moved only if rewriting it has worked, so that is done first.</summary>
    private bool IsShared(TypeDefinition type, ModuleDefinition rewritten, bool isLoadedOnce)
    {
        var library = type.Module.FileName;
        if (plan.Shares(type.Module.Assembly.Name.Name, type.FullName))
        {
            return true;
        }

        if (type.Module == rewritten)
        {
            return !isLoadedOnce;
        }

        if (!_underWay.Contains(library))
        {
            Of(library);
        }

        return _failed.Contains(library);
    }

    private static byte[] Write(ModuleDefinition module)
    {
        // This drops precompiled code, which would bypass the changes.
        module.Attributes = ModuleAttributes.ILOnly;
        module.Architecture = TargetArchitecture.I386;
        using var image = new MemoryStream();
        module.Write(image, new WriterParameters { SymbolWriterProvider = module.HasSymbols ? new EmbeddedSymbols() : null });
        return image.ToArray();
    }

    /// <summary>Cecil's own provider wants the name of a file, also for an assembly that is written to memory.</summary>
    private sealed class EmbeddedSymbols : ISymbolWriterProvider
    {
        public ISymbolWriter GetSymbolWriter(ModuleDefinition module, string fileName) =>
            new EmbeddedPortablePdbWriterProvider().GetSymbolWriter(module, module.Name);

        public ISymbolWriter GetSymbolWriter(ModuleDefinition module, Stream symbolStream) => throw new NotSupportedException();
    }
}
