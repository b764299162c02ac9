using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Reads an assembly for rewriting, and the originals of those that it refers to.</summary>
/// <param name="pathOf">Returns the file of one of the program's assemblies; null for one of .NET, or one that is missing.</param>
internal sealed class ModuleReader(Func<string, string?> pathOf) : IAssemblyResolver
{
    private readonly Dictionary<string, (AssemblyDefinition? Assembly, bool IsOfProgram)> _others = [];

    /// <summary>With its line numbers, if it has any that can be read.</summary>
    public ModuleDefinition Read(string library)
    {
        var reading = Parameters();
        reading.SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false);
        reading.ThrowIfSymbolsAreNotMatching = false;
        return ModuleDefinition.ReadModule(library, reading);
    }

    /// <returns>Null for a field of .NET, or one that is missing.</returns>
    public FieldDefinition? DefinitionOf(FieldReference field)
    {
        if (field is FieldDefinition own)
        {
            return own;
        }

        if (field.DeclaringType.Scope is AssemblyNameReference assembly && !Find(assembly.Name).IsOfProgram)
        {
            return null;
        }

        // The program's assembly may only pass the type on to one of .NET.
        var found = field.Resolve();
        return found is not null && (found.Module == field.Module || Find(found.Module.Assembly.Name.Name).IsOfProgram) ? found : null;
    }

    public AssemblyDefinition Resolve(AssemblyNameReference name) => Find(name.Name).Assembly!;

    public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

    public void Dispose()
    {
        foreach (var (assembly, _) in _others.Values)
        {
            assembly?.Dispose();
        }
    }

    private ReaderParameters Parameters() => new() { AssemblyResolver = this, MetadataResolver = new LenientResolver(this) };

    private (AssemblyDefinition? Assembly, bool IsOfProgram) Find(string name)
    {
        if (!_others.TryGetValue(name, out var found))
        {
            var own = pathOf(name);
            var path = own ?? ProgramAssemblies.OfLab.GetValueOrDefault(name);
            found = _others[name] = (path is null ? null : AssemblyDefinition.ReadAssembly(path, Parameters()), own is not null);
        }

        return found;
    }

    /// <summary>
    /// To write a constant, Cecil needs to know its enum. A package may name one of an optional package that the program lacks, and the
    /// code that does so never runs.
    /// </summary>
    private sealed class LenientResolver(IAssemblyResolver assemblies) : MetadataResolver(assemblies)
    {
        public override TypeDefinition Resolve(TypeReference type)
        {
            var types = type.Module.TypeSystem;
            return base.Resolve(type) ?? new TypeDefinition("", "", default, new TypeReference("System", "Enum", null, null))
            {
                Fields = { new FieldDefinition("value__", default, types.Int32) },
            };
        }
    }
}
