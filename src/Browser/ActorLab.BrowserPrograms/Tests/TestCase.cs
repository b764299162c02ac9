using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// A fact, or one row of a theory. xunit's own runners need threads, and its two versions have types of the same names, so this finds its
/// attributes by their names.
/// </summary>
/// <param name="Class">It may have inherited the method.</param>
/// <param name="Method">The test.</param>
/// <param name="Arguments">Empty for a fact.</param>
internal sealed record TestCase(Type Class, MethodInfo Method, object?[] Arguments)
{
    private const BindingFlags AnyStatic = BindingFlags.Public | BindingFlags.Static | BindingFlags.FlattenHierarchy;

    public string Name => $"{Class.Name}.{Method.Name}{(Arguments.Length == 0 ? "" : $"({string.Join(", ", Arguments)})")}";

    /// <summary>Null if it is to run.</summary>
    public string? WhySkipped => FactOf(Method)!.GetType().GetProperty("Skip")!.GetValue(FactOf(Method)) as string ?? Method switch
    {
        _ when Method.ReturnType == typeof(void) && Method.IsDefined(typeof(AsyncStateMachineAttribute)) =>
            "The tab cannot see the end of an async void method: return a Task.",
        { IsGenericMethod: true } => "The tab does not run generic tests.",
        _ when Arguments.Length > Method.GetParameters().Length
            || Method.GetParameters().Skip(Arguments.Length).Any(parameter => !parameter.IsOptional) =>
            "No InlineData, MemberData or ClassData fits its parameters.",
        _ => null,
    };

    public static List<TestCase> AllIn(Assembly assembly) =>
    [
        .. from type in assembly.GetExportedTypes()
           where type is { IsGenericTypeDefinition: false } and ({ IsAbstract: false } or { IsSealed: true })
           from method in type.GetMethods()
           where FactOf(method) is not null
           from row in method.CustomAttributes.SelectMany(attribute => RowsOf(type, attribute)).DefaultIfEmpty([])
           select new TestCase(type, method, row),
    ];

    /// <param name="instance">Null for a static method.</param>
    /// <exception cref="TimeoutException">It has taken longer than its attribute allows.</exception>
    public async Task Run(object? instance)
    {
        var millis = FactOf(Method)!.GetType().GetProperty(nameof(Timeout))!.GetValue(FactOf(Method)) as int?;
        var limit = Task.Delay(millis > 0 ? millis.Value : Timeout.Infinite);
        var parameters = Method.GetParameters();
        var arguments = parameters.Select((parameter, index) => Arguments.ElementAtOrDefault(index) switch
        {
            null when index >= Arguments.Length => Type.Missing,
            IConvertible value when parameter.ParameterType.IsAssignableTo(typeof(IConvertible)) && !parameter.ParameterType.IsEnum =>
                value.ToType(parameter.ParameterType, null),
            var value => value,
        });
        var test = TaskOf(Method.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [.. arguments], null));
        if (await Task.WhenAny(limit, test) == limit)
        {
            throw new TimeoutException($"The test has taken more than its {millis} ms.");
        }

        await test;
    }

    public static Task TaskOf(object? result) => result is ValueTask task ? task.AsTask() : result as Task ?? Task.CompletedTask;

    private static Attribute? FactOf(MethodInfo method) => method.GetCustomAttributes().FirstOrDefault(attribute =>
    {
        var type = attribute.GetType();
        while (type is { FullName: not "Xunit.FactAttribute" })
        {
            type = type.BaseType;
        }

        return type is not null;
    });

    private static IEnumerable<object?[]> RowsOf(Type type, CustomAttributeData attribute)
    {
        var given = attribute.ConstructorArguments.Select(ValueOf).ToArray();
        var owner = attribute.NamedArguments.FirstOrDefault(named => named.MemberName == "MemberType").TypedValue.Value as Type ?? type;
        var rows = (attribute.AttributeType.FullName, given) switch
        {
            ("Xunit.InlineDataAttribute", [var values]) => new[] { values ?? new object?[] { null } },
            ("Xunit.ClassDataAttribute", [Type source]) => Activator.CreateInstance(source),
            ("Xunit.MemberDataAttribute", [string name, var arguments]) => owner.GetMember(name, AnyStatic).FirstOrDefault() switch
            {
                PropertyInfo property => property.GetValue(null),
                FieldInfo field => field.GetValue(null),
                MethodInfo method => method.Invoke(null, (object?[]?)arguments),
                _ => null,
            },
            _ => null,
        };
        return (rows as IEnumerable)?.Cast<object>().Select(ArgumentsOf) ?? [];
    }

    private static object? ValueOf(CustomAttributeTypedArgument argument) => argument.Value switch
    {
        IEnumerable<CustomAttributeTypedArgument> items when argument.ArgumentType == typeof(object[]) => items.Select(ValueOf).ToArray(),
        IEnumerable<CustomAttributeTypedArgument> items => ArrayOf(argument.ArgumentType, [.. items.Select(ValueOf)]),
        { } number when argument.ArgumentType.IsEnum => Enum.ToObject(argument.ArgumentType, number),
        var value => value,
    };

    private static Array ArrayOf(Type type, object?[] items)
    {
        var array = Array.CreateInstanceFromArrayType(type, items.Length);
        items.CopyTo(array, 0);
        return array;
    }

    /// <summary>xunit 3 also takes tuples and its own rows.</summary>
    private static object?[] ArgumentsOf(object row) => row switch
    {
        object?[] values => values,
        ITuple tuple => [.. Enumerable.Range(0, tuple.Length).Select(index => tuple[index])],
        _ => row.GetType().GetInterface("ITheoryDataRow")?.GetMethod("GetData")!.Invoke(row, null) as object?[] ?? [row],
    };
}
