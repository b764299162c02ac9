using System.Collections.Concurrent;
using System.Reflection;

namespace ActorLab.Cluster;

/// <summary>
/// Finds out what a role collects if its algorithm does not say: a set or map of nodes in its state, which has grown by a message.
/// </summary>
internal sealed class Gathering
{
    private const int MaxDepth = 3;

    private static readonly ConcurrentDictionary<Type, PropertyInfo[]> Fields = new();

    private volatile string? _path;

    public void See(Happening turn)
    {
        if (turn is { Input: Input.Deliver, Before: { } before })
        {
            var earlier = Counts(before).ToDictionary();
            _path = Counts(turn.After).FirstOrDefault(now => now.Count == earlier.GetValueOrDefault(now.Path) + 1).Path ?? _path;
        }
    }

    /// <summary>Null if it has not been seen to collect anything, or has nothing now.</summary>
    public LiveTally? Of(object state, int nodes) =>
        _path is { } path && Counts(state).FirstOrDefault(one => one.Path == path).Count is > 0 and var count
            ? new LiveTally(path[(path.LastIndexOf('.') + 1)..], count, Math.Max(count, nodes))
            : null;

    private static IEnumerable<(string Path, int Count)> Counts(object state) => Counts(ReliableLinks.RoleState(state), "", MaxDepth);

    private static IEnumerable<(string Path, int Count)> Counts(object? value, string path, int depth) => value switch
    {
        Set<NodeId> nodes => [(path, nodes.Count)],
        Set<Address> roles => [(path, roles.Count)],
        System.Collections.IEnumerable items => IsByNode(items.GetType()) ? [(path, items.Cast<object>().Count())] : [],
        not null when depth > 0 => Fields.GetOrAdd(value.GetType(), StoredIn)
            .SelectMany(field => Counts(field.GetValue(value), $"{path}.{field.Name}", depth - 1)),
        _ => [],
    };

    private static bool IsByNode(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Map<,>)
        && (type.GenericTypeArguments[0] == typeof(NodeId) || type.GenericTypeArguments[0] == typeof(Address));

    /// <summary>Only what a record stores: a computed property could be slow, or throw.</summary>
    private static PropertyInfo[] StoredIn(Type type) =>
    [
        .. type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.CanRead && property.CanWrite && property.GetIndexParameters().Length == 0)
            .DistinctBy(one => one.Name),
    ];
}
