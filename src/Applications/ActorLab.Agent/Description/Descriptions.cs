using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Agent;

/// <summary>Finds a user's <see cref="ClusterApp"/>. Its code runs only in the user's own processes, never in the lab's.</summary>
internal static class Descriptions
{
    /// <summary>Prints the manifest of a description in this program, or why there is none, and ends the process before its Main.</summary>
    /// <remarks>If this process was given the lab's PostgreSQL, the description sets that up first.</remarks>
    /// <param name="name">The name of its class, with or without its namespace; <c>*</c> for the only one.</param>
    public static void Print(string name)
    {
        try
        {
            var description = Create(Assembly.GetEntryAssembly()!, name);
            var trouble = PostgresAddress.OfProcess is null ? null : description.RunSetUp().Result;
            Console.WriteLine($"\n{AgentEvent.Mark}{trouble ?? AgentJson.Write(description.ToManifest())}");
            Environment.Exit(trouble is null ? 0 : 2);
        }
        catch (Exception e)
        {
            Console.WriteLine(AgentEvent.Mark + e.GetBaseException().Message.ReplaceLineEndings(" "));
            Environment.Exit(2);
        }
    }

    /// <param name="description">See <see cref="AgentConfig.Description"/>.</param>
    public static ClusterApp Load(string? description)
    {
        var at = description?.LastIndexOf('#') ?? throw new OperationRefusedException("This application has no description.");
        AssemblyFallback.DescriptionFolder = Path.GetDirectoryName(description[..at]);
        var context = AssemblyLoadContext.GetLoadContext(typeof(ClusterApp).Assembly)!;
        return Create(context.LoadFromAssemblyPath(description[..at]), description[(at + 1)..]);
    }

    private static ClusterApp Create(Assembly assembly, string name)
    {
        var all = TypesOf(assembly, name).Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(ClusterApp))).ToList();
        return all.FindAll(type => name is "*" || name == type.Name || name == type.FullName) is [var only]
            ? (ClusterApp)Activator.CreateInstance(only, nonPublic: true)!
            : throw new InvalidOperationException(all.Count == 0
                ? $"It has no class that derives from {nameof(ClusterApp)}: add one."
                : $"Name one of its descriptions after a #, as in FILE#{all[0].Name}: {string.Join(", ", all.Select(type => type.Name))}.");
    }

    /// <summary>A test project's other classes may need what the application lacks, such as Akka's TestKit.</summary>
    private static IEnumerable<Type> TypesOf(Assembly assembly, string wanted)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException e) when (e.Types.Any(type => type?.FullName == wanted))
        {
            return e.Types.OfType<Type>();
        }
    }
}
