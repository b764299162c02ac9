using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Writes values as C# expressions, and collects the namespaces that those need.</summary>
/// <param name="nodeOf">The expression for a node.</param>
public sealed class Literals(Func<NodeId, string> nodeOf)
{
    public SortedSet<string> Namespaces { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether the spec is compiled together with the algorithm, and so can name its internal types.</summary>
    public bool SeesInternals { get; init; }

    /// <summary>Whether the spec is in the namespace of a reader's code, whose types hide those of the packages.</summary>
    public bool SharesNamespace { get; init; }

    public static string Quote(string text) => $"\"{Printable(text.Replace("\\", "\\\\").Replace("\"", "\\\""))}\"";

    /// <summary>Only ASCII, so that a user's text can end neither a string nor a comment.</summary>
    public static string Printable(string text) =>
        string.Concat(text.Select(letter => letter is >= ' ' and <= '~' ? $"{letter}" : $"\\u{(int)letter:x4}"));

    /// <summary>Whether the spec can name a type.</summary>
    public bool CanName(Type type) => IsPlain(type) && (type.IsVisible || SeesInternals);

    /// <exception cref="NotSupportedException">The spec cannot construct it. The message says why.</exception>
    public string Of(object? value) => value switch
    {
        null => "null",
        string text => Quote(text),
        bool isTrue => isTrue ? "true" : "false",
        int or long or uint or ulong or short or ushort or byte or double => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        TimeSpan time => $"TimeSpan.FromMilliseconds({Of(time.TotalMilliseconds)})",
        NodeId node => nodeOf(node),
        Enum member => $"{NameOf(member.GetType())}.{member}",
        IEnumerable items => Collection([.. items.Cast<object?>()], items.GetType()),
        ITuple tuple => $"({string.Join(", ", Enumerable.Range(0, tuple.Length).Select(place => Of(tuple[place])))})",
        _ => Record(value, value.GetType()),
    };

    /// <inheritdoc cref="Of" path="/exception"/>
    public string NameOf(Type type)
    {
        if (!CanName(type))
        {
            throw new NotSupportedException($"{type.Name} is generic or not public");
        }

        if (type.DeclaringType is { } outer)
        {
            return $"{NameOf(outer)}.{type.Name}";
        }

        if (typeof(NodeId).Assembly.GetType($"ActorLab.Core.{type.Name}") is { } namesake && namesake != type && !SharesNamespace)
        {
            return type.FullName!;
        }

        if (type.Namespace is not (null or "System"))
        {
            Namespaces.Add(type.Namespace);
        }

        return type.Name;
    }

    private static bool IsPlain(Type type) => type is { IsGenericType: false, IsArray: false, IsNestedPrivate: false };

    private static object? Read(object value, string property) =>
        (value.GetType().GetProperty(property, BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase)
            ?? throw new NotSupportedException($"{value.GetType().Name} does not show its {property}")).GetValue(value);

    private string Collection(List<object?> items, Type type)
    {
        if (!type.IsGenericType || type.GetGenericTypeDefinition() != typeof(Map<,>))
        {
            return $"[{string.Join(", ", items.Select(Of))}]";
        }

        if (items.Count == 0)
        {
            return "default";
        }

        var pairs = items.Select(pair => Of((Read(pair!, "Key"), Read(pair!, "Value"))));
        return $"{NameOf(typeof(Map))}.Of<{string.Join(", ", type.GenericTypeArguments.Select(NameOf))}>({string.Join(", ", pairs)})";
    }

    /// <summary>Builds the value as the expression would, so that a spec never sends something other than the run did.</summary>
    private string Record(object value, Type type)
    {
        var name = NameOf(type);
        var constructor = type.GetConstructors().MaxBy(candidate => candidate.GetParameters().Length)
            ?? throw new NotSupportedException($"{name} has no public constructor");
        var parameters = constructor.GetParameters();
        var arguments = Array.ConvertAll(parameters, parameter => Read(value, parameter.Name!));
        var rebuilt = constructor.Invoke(arguments);
        var assignments = new List<string>();
        foreach (var property in type.GetProperties().Where(property => property.SetMethod is { IsPublic: true, IsStatic: false }))
        {
            var wanted = property.GetValue(value);
            if (!Equals(wanted, property.GetValue(rebuilt)) || property.IsDefined(typeof(RequiredMemberAttribute)))
            {
                property.SetValue(rebuilt, wanted);
                assignments.Add($"{property.Name} = {Of(wanted)}");
            }
        }

        if (!rebuilt.Equals(value))
        {
            throw new NotSupportedException($"{name} has parts that are not public");
        }

        var needed = 1 + Array.FindLastIndex(
            parameters, parameter => !parameter.HasDefaultValue || !Equals(parameter.DefaultValue, arguments[parameter.Position]));
        var call = $"new {name}({string.Join(", ", arguments.Take(needed).Select(Of))})";
        return assignments.Count == 0 ? call : $"{call} {{ {string.Join(", ", assignments)} }}";
    }
}
