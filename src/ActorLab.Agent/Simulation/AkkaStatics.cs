using System.Diagnostics;
using System.Reflection;
using ActorLab.Seeded;
using Akka.Util.Internal;

namespace ActorLab.Agent;

/// <summary>Akka's static counters end up in actors' names and on the wire, so every process must find them as the first one did.</summary>
internal static class AkkaStatics
{
    private const BindingFlags Statics = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly string[] Assemblies =
    [
        "Akka", "Akka.Remote", "Akka.Cluster", "Akka.Cluster.Tools", "Akka.Cluster.Sharding", "Akka.DistributedData", "Akka.Persistence",
        "Akka.Streams", "Akka.Persistence.Sql", "Akka.TestKit",
    ];

    private static List<Action>? _resets;

    public static void Reset(ProgramContext program, int seed)
    {
        _resets ??= [.. Assemblies.Where(program.Has).SelectMany(FieldsOf).Select(field => ResetOf(field)).OfType<Action>()];
        foreach (var reset in _resets)
        {
            reset();
        }

        AkkaInternals.RandomSeed.Set(null, seed);

        // It decides the hash codes of DotNetty's channels, and so the order in which Akka closes them.
        if (program.Has(AkkaInternals.ChannelSeed.AssemblyName))
        {
            AkkaInternals.ChannelSeed.Set(null, seed);
        }
    }

    private static IEnumerable<FieldInfo> FieldsOf(string assembly) => StaticFields.TypesOf(Assembly.Load(assembly))
        .Where(type => !type.ContainsGenericParameters && !type.IsEnum).SelectMany(type => type.GetFields(Statics));

    /// <returns>Null for a field that no run changes.</returns>
    private static Action? ResetOf(FieldInfo field)
    {
        var type = field.FieldType;
        if (type.FullName == AkkaInternals.StreamNames.TypeName && field.GetValue(null) is { } names)
        {
            return ResetOf(AkkaInternals.StreamNameCounter.Get<AtomicCounterLong>(names));
        }

        var isNumber = (type == typeof(int) || type == typeof(long)) && field is { IsInitOnly: false, IsLiteral: false };
        if (isNumber)
        {
            var first = field.GetValue(null);
            return () => field.SetValue(null, first);
        }

        var isKnown = type == typeof(AtomicCounter) || type == typeof(AtomicCounterLong) || type == typeof(Stopwatch);
        return isKnown ? ResetOf(field.GetValue(null)) : null;
    }

    private static Action? ResetOf(object? value) => value switch
    {
        AtomicCounter { Current: var first } counter => () => counter.GetAndSet(first),
        AtomicCounterLong { Current: var first } counter => () => counter.GetAndSet(first),
        Stopwatch clock => clock.Restart,
        _ => null,
    };
}
