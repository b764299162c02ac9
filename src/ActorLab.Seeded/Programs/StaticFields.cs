using System.Collections;
using System.Net.Sockets;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// What the static fields of the user's own assemblies hold at one moment. Comparing two moments names the fields that carry something
/// from one process to the next. Taking one runs no code of the user's.
/// </summary>
internal sealed class StaticFields
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
    private const int MaxObjects = 5_000;

    private readonly Dictionary<FieldInfo, (int Contents, HashSet<object> Running)> _fields = [];

    public StaticFields(IEnumerable<ProgramContext> contexts)
    {
        foreach (var context in contexts)
        {
            var types = context.Assemblies.Where(context.IsUsers).SelectMany(TypesOf)
                .Where(type => !type.ContainsGenericParameters && !type.Name.StartsWith('<'))
                .Where(type => type.TypeInitializer is null || DotNetInternals.IsInitialized(type));
            foreach (var field in types.SelectMany(type => type.GetFields(Declared | BindingFlags.Static)).Where(CanChange))
            {
                _fields[field] = Survey(field.GetValue(null), context);
            }
        }
    }

    /// <summary>The fields whose contents have changed since an earlier moment.</summary>
    public IEnumerable<string> ChangedSince(StaticFields earlier) =>
        Names(_fields.Where(one => !earlier._fields.TryGetValue(one.Key, out var was) || was.Contents != one.Value.Contents));

    /// <summary>The fields that still hold an actor, timer, thread, task or socket of an earlier moment.</summary>
    public IEnumerable<string> StaleSince(StaticFields earlier) =>
        Names(_fields.Where(one => earlier._fields.TryGetValue(one.Key, out var was) && was.Running.Overlaps(one.Value.Running)));

    private static IEnumerable<string> Names<T>(IEnumerable<KeyValuePair<FieldInfo, T>> fields) =>
        fields.Select(one => $"{one.Key.DeclaringType!.Name}.{one.Key.Name.TrimStart('<').Split('>')[0]}").Distinct();

    /// <summary>A read-only number or text would otherwise count as changed in the run that first uses its type.</summary>
    private static bool CanChange(FieldInfo field) => !field.IsLiteral && !(field.IsInitOnly && IsPlainValue(field.FieldType));

    private static bool IsPlainValue(Type type) => type.IsPrimitive || type.IsEnum || type == typeof(string) || type == typeof(TimeSpan);

    /// <summary>Those that can be loaded.</summary>
    public static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException e)
        {
            return e.Types.OfType<Type>();
        }
    }

    /// <summary>Goes through all that a value refers to, nearest first. A timer and the like count only in the user's own types.</summary>
    private static (int Contents, HashSet<object> Running) Survey(object? root, ProgramContext context)
    {
        var contents = default(HashCode);
        var running = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var queue = new Queue<(object? Value, bool IsUsers)>([(root, true)]);
        while (seen.Count < MaxObjects && queue.TryDequeue(out var next))
        {
            if (next.Value is null or string or Enum || next.Value.GetType().IsPrimitive)
            {
                contents.Add(next.Value is nint or nuint ? null : next.Value);
            }
            else if (next.Value is not (MemberInfo or Assembly or Module or Pointer) && seen.Add(next.Value))
            {
                var type = next.Value.GetType();
                contents.Add(type.IsValueType ? 0 : RuntimeHelpers.GetHashCode(next.Value));
                if (next.Value is CancellationTokenSource source)
                {
                    contents.Add(source.IsCancellationRequested); // the callbacks of dead processes in it do no harm
                    continue;
                }

                // An actor refers to its run through its dispatcher.
                if (next.Value is World)
                {
                    running.Add(next.Value);
                    continue;
                }

                if (next.Value is Timer or PeriodicTimer or Thread or Socket or Task { IsCompleted: false }
                    or System.Timers.Timer { Enabled: true })
                {
                    running.UnionWith(next.IsUsers ? [next.Value] : []);
                    continue;
                }

                var isUsers = next.IsUsers
                    && (context.IsUsers(type.Assembly) || next.Value is IEnumerable or ValueType || type.IsGenericType);
                foreach (var part in PartsOf(next.Value).Take(MaxObjects))
                {
                    queue.Enqueue((part, isUsers));
                }
            }
        }

        return (contents.ToHashCode(), running);
    }

    private static IEnumerable<object?> PartsOf(object value)
    {
        if (value is Array array)
        {
            return array.GetType().GetElementType()!.IsPointer ? [] : array.Cast<object?>();
        }

        var fields = new List<FieldInfo>();
        for (var type = value.GetType(); type is not null; type = type.BaseType)
        {
            fields.AddRange(type.GetFields(Declared | BindingFlags.Instance));
        }

        return fields.Select(field => field.GetValue(value));
    }
}
