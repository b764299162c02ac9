using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>Describes an object by its fields. It runs no code of the user's, because that could change the run.</summary>
internal static partial class ObjectText
{
    private const int MaxItems = 8, MaxFields = 6, MaxLetters = 60;

    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>Such as <c>Add { Basket = "b1", Item = 7 }</c>.</summary>
    /// <param name="value">Anything.</param>
    /// <param name="depth">How many levels of fields and items are shown.</param>
    public static string Of(object? value, int depth = 2) => value switch
    {
        null => "null",
        string text => text.Length > MaxLetters ? $"\"{text[..MaxLetters]}...\"" : $"\"{text}\"",
        Guid id => $"{id:N}"[..8],
        Enum or bool or char => $"{value}",
        IFormattable plain when value.GetType().Assembly == typeof(object).Assembly => plain.ToString(null, CultureInfo.InvariantCulture),
        IActorRef actor => actor.Path.Name,
        Exception thrown => Exceptions.Describe(thrown),
        _ when value.GetType().Name == "KeyValuePair`2" => string.Join(": ", FieldsOf(value).Select(one => Of(one.Value, depth))),
        _ when depth == 0 || value is Delegate or Task or MemberInfo => NameOf(value.GetType()),
        ICollection items when value is Array || IsOfDotNet(value.GetType()) => OfItems(items, depth),
        IEnumerable items when value.GetType().Namespace == "System.Collections.Generic" && !value.GetType().IsNested =>
            OfItems(items, depth),
        _ => OfFields(value, depth),
    };

    /// <summary>Each with the name that it has in the source. Those that look like secrets are masked.</summary>
    public static IEnumerable<(string Name, object? Value)> FieldsOf(object value, Func<Type, bool>? isShown = null)
    {
        for (var type = value.GetType(); type is not null && isShown?.Invoke(type) != false; type = type.BaseType)
        {
            foreach (var field in type.GetFields(Own))
            {
                var name = field.Name is ['<', .. var rest] ? rest.Split('>')[0] : field.Name;
                yield return (name, IsSecret(name) ? "***" : field.GetValue(value));
            }
        }
    }

    /// <summary>Letters as one text, and of bytes only their number: the masker cannot find a secret in single items.</summary>
    /// <param name="items">A collection of .NET's own.</param>
    /// <returns>Null for other items.</returns>
    public static string? OfLettersOrBytes(object items)
    {
        try
        {
            return items switch
            {
                IEnumerable<char> letters => string.Concat(letters.Take(MaxLetters + 1)),
                IEnumerable<byte> bytes => $"{bytes.Count()} bytes",
                _ => null,
            };
        }
        catch (InvalidOperationException)
        {
            return ""; // Another thread has changed it, or it is an ImmutableArray that was never set.
        }
    }

    public static bool IsSecret(string name) => SecretName().IsMatch(name);

    public static string NameOf(Type type) => type.Name.Split('`')[0];

    private static bool IsOfDotNet(Type type) => type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true;

    private static string OfItems(IEnumerable items, int depth)
    {
        if (OfLettersOrBytes(items) is { } whole)
        {
            return Of(whole);
        }

        try
        {
            var first = items.Cast<object?>().Take(MaxItems + 1).ToList();
            return $"[{string.Join(", ", first.Select((item, place) => place < MaxItems ? Of(item, depth - 1) : "..."))}]";
        }
        catch (InvalidOperationException)
        {
            return "[]"; // an ImmutableArray that was never set
        }
    }

    private static string OfFields(object value, int depth)
    {
        var fields = FieldsOf(value).Where(one => one.Value is not (null or Delegate)).Take(MaxFields).ToList();
        var texts = fields.Select(one => $"{one.Name.Trim('_')} = {Of(one.Value, depth - 1)}");
        return NameOf(value.GetType()) + (fields.Count == 0 ? "" : $" {{ {string.Join(", ", texts)} }}");
    }

    [GeneratedRegex(
        "passw|passphrase|secret|credential|connectionstring|(?<!cancellation)token$"
        + "|(api|access|account|private|signing|license|subscription|encryption|master|auth)_?key",
        RegexOptions.IgnoreCase)]
    private static partial Regex SecretName();
}
