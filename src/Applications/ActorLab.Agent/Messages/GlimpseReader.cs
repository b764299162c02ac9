using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Takes a <see cref="Glimpse"/> of a message or an actor. It reads fields and calls only .NET's own collections, so it runs none of the
/// program's code. Its limits also end a cycle.
/// </summary>
/// <param name="isThorough">Whether it takes the time for more items, and for all of an actor's state and its references.</param>
internal sealed class GlimpseReader(bool isThorough)
{
    private const int MaxFields = 6, MaxItems = 4, MaxLetters = 60, MaxDepth = 2;
    private const int MaxThoroughFields = 30, MaxThoroughItems = 8;
    private const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly string[] Unnamed = [""];

    private readonly TypeTable<Reading> _readings = new(type => ReadingOf(type, isThorough));

    private enum Form
    {
        Plain,
        Fields,
        Items,

        /// <summary>A reference, an address or an exception.</summary>
        Worded,

        /// <summary>Only the name of its class is shown.</summary>
        Opaque,
    }

    /// <summary>The type and the first line of the innermost cause.</summary>
    public static string Describe(Exception thrown)
    {
        var cause = thrown;
        while (cause.InnerException is { } inner)
        {
            cause = inner;
        }

        // A class of the program's may override Message.
        var text = IsOfFramework(cause.GetType()) ? cause.Message : MessageOf(cause);
        var line = text?.Split('\n')[0].TrimEnd('.', '\r') ?? "";
        return line == "" ? cause.GetType().Name : $"{cause.GetType().Name}: {Shorten(line, 5 * MaxLetters)}";
    }

    /// <param name="value">A message or an actor.</param>
    /// <param name="isBrief">Whether the objects in its fields are only named.</param>
    public Glimpse Of(object value, bool isBrief = false) => Copy(value, isBrief ? 1 : MaxDepth) switch
    {
        Glimpse glimpse => glimpse,
        var plain => new Glimpse("", Unnamed, [plain]),
    };

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_message")]
    private static extern ref string? MessageOf(Exception thrown);

    private static string Shorten(string text, int max) => text.Length > max ? $"{text[..max]}…" : text;

    private static bool IsOfFramework(Type type) => type.Assembly.FullName!.Split('.', ',')[0] is "System" or "Microsoft" or "Akka";

    private static Reading ReadingOf(Type type, bool isThorough)
    {
        var name = ObjectText.NameOf(type);
        var isOfDotNet = type.Assembly.FullName!.StartsWith("System", StringComparison.Ordinal);
        if (type.IsPrimitive || type.IsEnum || (isOfDotNet && type.IsValueType && typeof(IFormattable).IsAssignableFrom(type)))
        {
            return new Reading(Form.Plain, name);
        }

        if (typeof(IActorRef).IsAssignableFrom(type) || type == typeof(Address) || typeof(Exception).IsAssignableFrom(type))
        {
            return new Reading(Form.Worded, name);
        }

        // A view or a read-only wrapper would call the collection behind it, which may be the program's.
        var isCollection = isOfDotNet && !type.IsNested && typeof(IEnumerable).IsAssignableFrom(type) && name != "ImmutableArray"
            && type.Namespace is "System.Collections.Generic" or "System.Collections.Immutable" or "System.Collections.Concurrent";
        if (type.IsArray || (isCollection && type.GetProperty("Count") is not null))
        {
            return new Reading(Form.Items, name) { Count = CounterOf(type) };
        }

        if (isOfDotNet && name is not ("KeyValuePair" or "ValueTuple" or "Tuple"))
        {
            return new Reading(Form.Opaque, name);
        }

        var fields = FieldsOf(type, isThorough).ToArray();
        var names = Array.ConvertAll(fields, field => field.Name.Split('>')[0].TrimStart('<', '_'));
        FieldInfo?[] open = [.. fields.Select((field, place) => ObjectText.IsSecret(names[place]) ? null : field)];
        return new Reading(Form.Fields, isOfDotNet ? "" : name)
        {
            Names = names,
            Read = fields.Length == 0 ? null : FieldReaders.For(type, open, instead: "***"),
        };
    }

    private static string WordsOf(object value) => value switch
    {
        ActorRefWithCell or IInternalActorRef { IsLocal: false } => ((IActorRef)value).Path.Name,
        Address address => $"{address.Host}:{address.Port}",
        Exception thrown => Describe(thrown),
        _ => "a reference", // The path of a promise is made when it is first read.
    };

    /// <summary>A set is a usual field of an actor, and a delegate counts it much faster than reflection.</summary>
    private static Func<object, int> CounterOf(Type type) => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(HashSet<>)
        ? new Func<object, int>(CountOfSet<object>).Method.GetGenericMethodDefinition().MakeGenericMethod(type.GenericTypeArguments)
            .CreateDelegate<Func<object, int>>()
        : collection => (int)type.GetProperty("Count")!.GetValue(collection)!;

    private static int CountOfSet<T>(object set) => ((HashSet<T>)set).Count;

    /// <summary>Of an actor, the fields that can change come first. Its services and Akka's own fields are left out.</summary>
    private static IEnumerable<FieldInfo> FieldsOf(Type type, bool isThorough)
    {
        var isActor = typeof(ActorBase).IsAssignableFrom(type);
        var fields = new List<FieldInfo>();
        for (var owner = type; owner is not null && !(isActor && IsOfFramework(owner)); owner = owner.BaseType)
        {
            fields.AddRange(owner.GetFields(Declared).Where(field => !typeof(Delegate).IsAssignableFrom(field.FieldType)));
        }

        if (!isActor)
        {
            return fields.Take(MaxFields);
        }

        var state = fields.Where(IsState).OrderBy(field => !field.IsInitOnly ? 0 : field.FieldType.IsGenericType ? 1 : 2);
        return isThorough
            ? state.Concat(fields.Where(field => field.FieldType == typeof(IActorRef))).Take(MaxThoroughFields)
            : state.Take(MaxFields);
    }

    private static bool IsState(FieldInfo field) => !field.Name.StartsWith("<PersistenceId>", StringComparison.Ordinal)
        && field.FieldType switch
        {
            var type when type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true || type.IsArray => true,
            var type when IsOfFramework(type) => type == typeof(string) || type == typeof(object)
                || (type.IsValueType && type.Namespace == "System"),
            var type => !type.IsInterface || !field.IsInitOnly,
        };

    private object? Copy(object? value, int depth)
    {
        if (value is null or int or long)
        {
            return value;
        }

        if (value is string text)
        {
            return Shorten(text, MaxLetters);
        }

        var reading = _readings.Of(value);
        return reading.Form switch
        {
            Form.Plain => value,
            Form.Fields when depth > 0 && reading.Read is not null => CopyFields(value, reading, depth),
            Form.Items when ObjectText.OfLettersOrBytes(value) is { } whole => Shorten(whole, MaxLetters),
            Form.Items => CopyItems(value, reading, depth),
            Form.Worded => WordsOf(value),
            _ => reading.Bare,
        };
    }

    private Glimpse CopyFields(object owner, Reading reading, int depth)
    {
        var values = reading.Read!(owner);
        for (var place = 0; place < values.Length; place++)
        {
            if (values[place] is not (null or int or long))
            {
                values[place] = Copy(values[place], depth - 1);
            }
        }

        return new Glimpse(reading.Name, reading.Names, values);
    }

    private Glimpse CopyItems(object collection, Reading reading, int depth)
    {
        var count = collection is ICollection known ? known.Count : reading.Count!(collection);
        if (depth == 0 || count == 0 || (count > MaxItems && !isThorough))
        {
            return new Glimpse("", null, []) { Count = count };
        }

        var items = new List<object?>();
        try
        {
            foreach (var item in (IEnumerable)collection)
            {
                items.Add(Copy(IsUnderSecretKey(item) ? "***" : item, item?.GetType().IsValueType == true ? depth : depth - 1));
                if (items.Count == MaxThoroughItems)
                {
                    break;
                }
            }
        }
        catch (InvalidOperationException)
        {
            items.Clear(); // Another thread has changed it.
        }

        return new Glimpse("", null, [.. items]) { Count = count };
    }

    private static bool IsUnderSecretKey(object? item) => item switch
    {
        KeyValuePair<string, string> pair => ObjectText.IsSecret(pair.Key),
        KeyValuePair<string, object> pair => ObjectText.IsSecret(pair.Key),
        _ => false,
    };

    /// <summary>How the objects of one class are read.</summary>
    private sealed record Reading(Form Form, string Name)
    {
        public string[] Names { get; init; } = [];

        /// <summary>Gives the fields, with those that look like a secret masked. Null if there are none.</summary>
        public Func<object, object?[]>? Read { get; init; }

        public Func<object, int>? Count { get; init; }

        public Glimpse Bare { get; } = new(Name, [], []);
    }
}
