using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Microsoft.Extensions.Caching.Memory;

namespace ActorLab.Testing;

/// <summary>
/// What a static field holds at one moment, as a hash for itself and for each field of the application's objects in it. Null, zero and an
/// empty collection have the hash 0. So does a library's object, such as a logger or a <c>Random</c>, whose insides are not state.
/// </summary>
internal sealed class FieldContents
{
    private const int MaxDepth = 50;

    private readonly Dictionary<FieldInfo, int> _hashes = [];
    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);

    /// <summary>The fields that hold one node's actor, actor system or services. When those were put there does not matter.</summary>
    private readonly HashSet<FieldInfo> _withPartOfNode = [];
    private int _partsOfNodes;

    public static FieldContents Empty { get; } = new();

    public static FieldContents Of(FieldInfo field)
    {
        var contents = new FieldContents();
        try
        {
            contents.Add(field, owner: null, depth: 0);
        }
        catch (Exception error) when (error is TargetInvocationException or TypeInitializationException)
        {
            return Empty; // The application cannot read the field either.
        }

        return contents;
    }

    /// <summary>Whether it is a library's type that holds values for the application, as a dictionary does.</summary>
    public static bool IsContainer(Type type) => IsLazy(type) || IsBox(type)
        || (type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable)) && type.Namespace?.Split('.')[0] == "System")
        || type.IsArray || type.IsAssignableTo(typeof(IMemoryCache));

    public static bool IsLazy(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(Lazy<>);

    /// <summary>Whether it is a dictionary in which each node has its own entry.</summary>
    public static bool IsPerNode(Type type) => type.GenericTypeArguments is [var key, _] && key.IsAssignableTo(typeof(ActorSystem));

    /// <summary>The fields that the application has declared for an object of this type.</summary>
    public static IEnumerable<FieldInfo> FieldsOf(Type type) =>
        ApplicationCode.WithBases(type).SelectMany(part => part.GetFields(ApplicationCode.DeclaredInstance));

    public bool HasStateSince(FieldContents first, FieldUses uses) => _hashes.Keys.Union(first._hashes.Keys)
        .Where(field => _hashes.GetValueOrDefault(field) != first._hashes.GetValueOrDefault(field))
        .Union(_withPartOfNode)
        .Any(uses.HoldsState);

    /// <summary>Whether an object in it has a field that may have changed and changed back.</summary>
    public bool HasPassingState(FieldUses uses) =>
        _hashes.Keys.Any(field => ApplicationCode.IsInProject(field.DeclaringType) && uses.HoldsPassingState(field));

    /// <summary>Akka's <c>AtomicCounter</c> and its relatives.</summary>
    private static bool IsBox(Type type) =>
        type.Namespace?.Split('.')[0] == "Akka" && type.Name.StartsWith("Atomic", StringComparison.Ordinal);

    private static int InOrder(IEnumerable<int> hashes) => hashes.Aggregate(0, (all, hash) => unchecked((all * 31) + hash));

    private int Add(FieldInfo field, object? owner, int depth)
    {
        var partsBefore = _partsOfNodes;
        var hash = HashOf(OriginalCode.ValueOf(field, owner), depth + 1);
        if (_partsOfNodes > partsBefore)
        {
            _withPartOfNode.Add(field);
        }

        _hashes[field] = unchecked(_hashes.GetValueOrDefault(field) + hash);
        return hash;
    }

    private int HashOf(object? value, int depth)
    {
        switch (value)
        {
            case ActorSystem or ActorBase or ActorRefWithCell or Akka.Remote.RemoteActorRef or IServiceProvider:
                _partsOfNodes++;
                return RuntimeHelpers.GetHashCode(value);
            case string or AkkaAddress:
                return value.GetHashCode();
            case null:
            case not null when depth > MaxDepth || !_seen.Add(value):
                return 0;
        }

        var type = value.GetType();
        if (IsLazy(type))
        {
            return Property("IsValueCreated") is true ? Inner(Property("Value")) : 0;
        }

        return value switch
        {
            IDictionary when IsPerNode(type) => 0,
            Delegate handlers => InOrder(handlers.GetInvocationList().Select(handler => HashCode.Combine(Inner(handler.Target)))),
            MemoryCache cache => Inner(ItemsOf(cache.Keys.Select(key => (key, cache.Get(key))))),
            _ when type.Name == typeof(KeyValuePair<,>).Name => InOrder([Inner(Property("Key")), Inner(Property("Value"))]),
            ITuple tuple => InOrder(Enumerable.Range(0, tuple.Length).Select(index => Inner(tuple[index]))),
            _ when type.IsEnum => value.GetHashCode(),
            _ when ApplicationCode.Owns(type) => InOrder(FieldsOf(OriginalCode.Of(type)).Select(part => Add(part, value, depth))),
            _ when IsBox(type) => Inner(Property("Value") ?? Property("Current")),
            IEnumerable items when IsCollection(type) => InOrder(ItemsOf(items).Select(item => HashCode.Combine(Inner(item)))),
            ValueType and IFormattable => value.GetHashCode(),
            true => 1,
            _ => 0,
        };

        int Inner(object? inner) => HashOf(inner, depth + 1);

        object? Property(string name) => type.GetProperty(name)?.GetValue(value);
    }

    /// <summary>Going through any other sequence, such as a query, would run the application's code.</summary>
    private static bool IsCollection(Type type) =>
        type.IsArray || type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true;

    private static List<object?> ItemsOf(IEnumerable items)
    {
        try
        {
            return [.. items.Cast<object?>()];
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentException)
        {
            return [Guid.NewGuid()]; // It is changing right now.
        }
    }
}
