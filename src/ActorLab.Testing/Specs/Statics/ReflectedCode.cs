using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Akka.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Testing;

/// <summary>Finds the application's code that may run although no instruction names it.</summary>
internal static partial class ReflectedCode
{
    public static MethodInfo[] Setters { get; } =
        [.. typeof(PropertyInfo).GetMethods().Concat(typeof(FieldInfo).GetMethods()).Where(method => method.Name == "SetValue")];

    /// <summary>
    /// The classes of the services that a node's host makes. A scan of an assembly, such as MediatR's, registers them without naming them.
    /// A service from a factory is known only by the type under which it is registered.
    /// </summary>
    public static IEnumerable<Type> ServicesIn(IEnumerable<ServiceDescriptor> services) =>
        from service in services
        where (service.IsKeyedService ? service.KeyedImplementationInstance : service.ImplementationInstance) is null
        select (service.IsKeyedService ? service.KeyedImplementationType : service.ImplementationType) ?? service.ServiceType;

    /// <summary>The classes that Akka makes from its settings, such as serializers and event adapters.</summary>
    public static IEnumerable<Type> PlugInsIn(Config settings)
    {
        var projects = ApplicationCode.LoadedProjects().ToLookup(assembly => assembly.GetName().Name);
        return TypeName().Matches(settings.ToString(includeFallback: true))
            .SelectMany(name => projects[name.Groups["assembly"].Value].Select(assembly => assembly.GetType(name.Groups["type"].Value)))
            .OfType<Type>();
    }

    /// <summary>
    /// A project that makes objects by reflection may make any class whose interface it calls. One that calls by reflection, or through
    /// <c>dynamic</c>, may call any method of the classes that it uses.
    /// </summary>
    public static IEnumerable<MethodBase> CalledBy(IReadOnlyCollection<MethodBase> code)
    {
        var own = code.Where(method => ApplicationCode.IsInProject(method.DeclaringType)).ToList();
        var callees = own.SelectMany(Instruction.AllOf).Select(step => step.Member).OfType<MethodBase>().ToHashSet();
        List<MethodBase> found = [];
        if (callees.Any(MakesObjects))
        {
            var interfaces = own.Where(method => method.IsAbstract).Select(method => method.DeclaringType!).ToHashSet();
            found.AddRange(ApplicationCode.LoadedProjects().SelectMany(TypesIn)
                .Where(type => interfaces.Any(type.IsAssignableTo)).SelectMany(ApplicationCode.EntriesOf));
        }

        if (callees.Any(CallsMethods))
        {
            found.AddRange(own.Select(method => method.DeclaringType!).Distinct()
                .Where(type => !ApplicationCode.IsTest(type) && !type.IsDefined(typeof(CompilerGeneratedAttribute)))
                .SelectMany(type => type.GetMethods(ApplicationCode.DeclaredInstance | BindingFlags.Static)));
        }

        return found;
    }

    private static bool MakesObjects(MethodBase callee) => callee.DeclaringType == typeof(ConstructorInfo)
        || (callee is { Name: "CreateInstance", IsGenericMethod: false } && callee.DeclaringType != typeof(Array));

    private static bool CallsMethods(MethodBase callee) => callee.Name is "InvokeMember" or "CreateDelegate"
        || (callee.Name == nameof(MethodBase.Invoke) && callee.DeclaringType == typeof(MethodBase));

    private static IEnumerable<Type> TypesIn(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException error)
        {
            return error.Types.OfType<Type>(); // The others need a missing library, and cannot run.
        }
    }

    [GeneratedRegex(@"""(?<type>[\w.+]+), *(?<assembly>[\w.]+)")]
    private static partial Regex TypeName();
}
