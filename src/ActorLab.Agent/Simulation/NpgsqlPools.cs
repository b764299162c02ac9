using System.Collections;
using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Agent;

/// <summary>
/// Npgsql and its provider for EF Core keep their pools in private static tables, where a new process would find the connections of a
/// dead one. With a version that names them differently, runs do not repeat, and the lab advises to load the program afresh.
/// </summary>
internal static class NpgsqlPools
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;

    public static void Forget(AssemblyLoadContext program)
    {
        (TypeIn("Npgsql", "PoolManager")?.GetProperty("Pools", Any)?.GetValue(null) as IDictionary)?.Clear();
        if (TypeIn("Npgsql.EntityFrameworkCore.PostgreSQL", "Storage.Internal.NpgsqlDataSourceManager") is not { } manager)
        {
            return;
        }

        var cache = TypeIn("Microsoft.EntityFrameworkCore", "Internal.ServiceProviderCache")?.GetProperty("Instance")?.GetValue(null);
        foreach (var entry in TableOf(cache, "_configurations")?.Values ?? Array.Empty<object>())
        {
            if (entry is (IServiceProvider services, _))
            {
                TableOf(services.GetService(manager), "_dataSources")?.Clear();
            }
        }

        Type? TypeIn(string assembly, string name) =>
            program.Assemblies.FirstOrDefault(one => one.GetName().Name == assembly)?.GetType($"{assembly}.{name}");
    }

    private static IDictionary? TableOf(object? owner, string field) =>
        owner?.GetType().GetField(field, Any)?.GetValue(owner) as IDictionary;
}
