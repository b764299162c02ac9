using System.Linq.Expressions;

namespace ActorLab.Core;

/// <summary>
/// Passes to <see cref="Canonical.Require"/> those parts of a value whose declarations leave their types open, such as the command in a
/// log entry. <see cref="ShapeRules.Check"/> has already covered all other parts, so they are not read.
/// </summary>
internal static class OpenParts
{
    /// <summary>The check for values of exactly this type.</summary>
    public static Action<object> CheckOf(Type type)
    {
        var value = Expression.Parameter(typeof(object));
        return Expression.Lambda<Action<object>>(Inside(Expression.Convert(value, type)), value).Compile();
    }

    private static Expression Inside(Expression value)
    {
        var generic = value.Type.IsGenericType ? value.Type.GetGenericTypeDefinition() : null;
        var method = generic == typeof(Seq<>) ? nameof(RequireSeq)
            : generic == typeof(Set<>) ? nameof(RequireSet)
            : generic == typeof(Map<,>) ? nameof(RequireMap)
            : null;
        return method is not null
            ? Expression.Call(typeof(OpenParts), method, value.Type.GetGenericArguments(), value)
            : Expression.Block(ShapeRules.FieldsOf(value.Type)
                .Where(field => !ShapeRules.IsFullyDeclared(field.FieldType))
                .Select(field => Require(Expression.Field(value, field))));
    }

    private static Expression Require(Expression part) => part.Type.IsValueType && Nullable.GetUnderlyingType(part.Type) is null
        ? Inside(part)
        : Expression.Call(typeof(Canonical), nameof(Canonical.Require), null, Expression.Convert(part, typeof(object)));

    private static void RequireSeq<T>(Seq<T> items)
    {
        foreach (var item in items.Span)
        {
            Canonical.Require(item);
        }
    }

    private static void RequireSet<T>(Set<T> items)
    {
        foreach (var item in items)
        {
            Canonical.Require(item);
        }
    }

    private static void RequireMap<TKey, TValue>(Map<TKey, TValue> items)
        where TKey : notnull
    {
        foreach (var (key, value) in items)
        {
            Canonical.Require(key);
            Canonical.Require(value);
        }
    }
}
