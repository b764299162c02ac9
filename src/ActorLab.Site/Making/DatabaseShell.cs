using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Site;

/// <summary>
/// Reduces linq2db to a shell. The tab replaces every SQL journal, so it never runs that library. But programs name its providers and
/// build its options, and the classes of Akka.Persistence.Sql load only if the types in their signatures exist.
/// </summary>
internal sealed class DatabaseShell
{
    public const string Name = "linq2db";

    private const string Options = "LinqToDB.DataOptions";

    private readonly ModuleDefinition _module;
    private readonly HashSet<TypeDefinition> _types = [];
    private readonly HashSet<MethodDefinition> _methods = [];

    private DatabaseShell(ModuleDefinition module) => _module = module;

    public static byte[] From(Inputs inputs)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(inputs.PathOf("System.Runtime")));
        using var module = ModuleDefinition.ReadModule(inputs.PathOf(Name), new ReaderParameters { AssemblyResolver = resolver });
        using var plugin = ModuleDefinition.ReadModule(inputs.PathOf("Akka.Persistence.Sql"));
        using var hosting = ModuleDefinition.ReadModule(inputs.PathOf("Akka.Persistence.Sql.Hosting"));
        var shell = new DatabaseShell(module);
        shell.KeepWhatIsUsed(plugin, hosting);
        shell.Empty(module.Types);
        module.Resources.Clear();
        module.CustomAttributes.Clear();
        module.ExportedTypes.Clear();
        KeepExtensionMark(module.Assembly);
        using var image = new MemoryStream();
        module.Write(image);
        return image.ToArray();
    }

    private static void Remove<T>(ICollection<T> items, Func<T, bool> isUnwanted)
    {
        foreach (var item in items.Where(isUnwanted).ToList())
        {
            items.Remove(item);
        }
    }

    private static void KeepExtensionMark(ICustomAttributeProvider owner) =>
        Remove(owner.CustomAttributes, attribute => attribute.AttributeType.Name != "ExtensionAttribute");

    private static void Simplify(IGenericParameterProvider owner)
    {
        foreach (var parameter in owner.GenericParameters)
        {
            parameter.Constraints.Clear();
            parameter.CustomAttributes.Clear();
        }
    }

    /// <summary>A method that adds to the options returns them as they are. Any other returns its type's default.</summary>
    private static void Empty(MethodDefinition method)
    {
        KeepExtensionMark(method);
        Simplify(method);
        method.Overrides.Clear();
        method.MethodReturnType.CustomAttributes.Clear();
        foreach (var parameter in method.Parameters)
        {
            parameter.CustomAttributes.Clear();
        }

        if (!method.HasBody)
        {
            return;
        }

        method.Body = new MethodBody(method) { InitLocals = true };
        var code = method.Body.GetILProcessor();
        if (AddsToOptions(method))
        {
            code.Emit(OpCodes.Ldarg_0);
        }
        else if (method.ReturnType.MetadataType != MetadataType.Void)
        {
            method.Body.Variables.Add(new VariableDefinition(method.ReturnType));
            code.Emit(OpCodes.Ldloc_0);
        }

        code.Emit(OpCodes.Ret);
    }

    private static bool AddsToOptions(MethodDefinition method) =>
        method is { IsStatic: true, IsPublic: true, ReturnType.FullName: Options, Parameters: [{ ParameterType.FullName: Options }, ..] };

    private void KeepWhatIsUsed(ModuleDefinition plugin, ModuleDefinition hosting)
    {
        Keep(_module.Types[0]); // <Module>
        Keep(_module.GetType("LinqToDB.ProviderName"));
        foreach (var type in plugin.GetTypeReferences().Concat(hosting.GetTypeReferences()))
        {
            Keep(type);
        }

        // Only the code of the Hosting package runs. It was built for an older linq2db, some of whose types have moved.
        var called = hosting.GetMemberReferences().Where(member => member.DeclaringType.Scope?.Name == Name).SelectMany(member =>
            _module.GetType(member.DeclaringType.GetElementType().FullName)?.Methods.Where(method => method.Name == member.Name) ?? []);
        var ofOptions = _module.GetType($"{Options}Extensions").Methods.Where(AddsToOptions)
            .Concat(_module.GetType(Options).Methods.Where(method => method is { IsConstructor: true, IsPublic: true }));
        foreach (var method in called.Concat(ofOptions))
        {
            Keep(method);
        }
    }

    private void Keep(MethodDefinition method)
    {
        if (_methods.Add(method))
        {
            foreach (var type in method.Parameters.Select(parameter => parameter.ParameterType).Append(method.ReturnType))
            {
                Keep(type);
            }

            Keep(method.DeclaringType);
        }
    }

    private void Keep(TypeReference? reference)
    {
        foreach (var argument in (reference as GenericInstanceType)?.GenericArguments ?? [])
        {
            Keep(argument);
        }

        if (reference is TypeSpecification composed)
        {
            Keep(composed.ElementType);
        }
        else if (reference is not (null or GenericParameter) && (reference.Scope == _module || reference.Scope.Name == Name)
            && _module.GetType(reference.FullName) is { } type && _types.Add(type))
        {
            Keep(type.BaseType);
            Keep(type.DeclaringType);
            foreach (var method in type.Methods.Where(method => method.IsRuntime)) // those of a delegate
            {
                Keep(method);
            }
        }
    }

    private void Empty(ICollection<TypeDefinition> types)
    {
        foreach (var type in types.Where(_types.Contains))
        {
            KeepExtensionMark(type);
            Simplify(type);
            type.Interfaces.Clear();
            type.Events.Clear();
            Remove(type.Properties, property => !_methods.Contains(property.GetMethod) || property.SetMethod is not null);
            Remove(type.Fields, field => !type.IsEnum && !(field is { IsLiteral: true, IsPublic: true, Constant: string }));
            Remove(type.Methods, method => !_methods.Contains(method));
            foreach (var member in type.Fields.Concat<ICustomAttributeProvider>(type.Properties))
            {
                member.CustomAttributes.Clear();
            }

            foreach (var method in type.Methods)
            {
                Empty(method);
            }

            Empty(type.NestedTypes);
        }

        Remove(types, type => !_types.Contains(type));
    }
}
