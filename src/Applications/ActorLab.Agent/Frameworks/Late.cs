using System.Diagnostics.CodeAnalysis;
using System.Reflection;

namespace ActorLab.Agent;

/// <summary>Calls the public members of a test framework by name, because each project brings its own version of it.</summary>
internal static class Late
{
    /// <exception cref="TypeLoadException">This version lacks it.</exception>
    public static Type TypeIn(string assembly, string name) => Assembly.Load(assembly).GetType(name, throwOnError: true)!;

    public static object New(Type type, params object?[] arguments) => Activator.CreateInstance(type, arguments)!;

    /// <summary>Calls a static method if the target is a type. Parameters beyond the arguments get their defaults.</summary>
    /// <exception cref="MissingMethodException">This version lacks it.</exception>
    public static object? Call(object target, string name, params object?[] arguments)
    {
        var method = TypesOf(target).SelectMany(type => type.GetMember(name)).OfType<MethodInfo>()
            .FirstOrDefault(one => !one.IsGenericMethod && Fit(one.GetParameters(), arguments))
            ?? throw new MissingMethodException(TypesOf(target)[0].Name, name);
        object?[] all = [.. arguments, .. method.GetParameters().Skip(arguments.Length).Select(one => one.DefaultValue)];
        return method.Invoke(target is Type ? null : target, BindingFlags.DoNotWrapExceptions, null, all, null);
    }

    /// <summary>Reads a chain of properties. A null on the way is the result.</summary>
    public static T Get<T>(object? target, params string[] properties) =>
        (T)properties.Aggregate(target, (owner, name) => owner is null ? null : Call(owner, $"get_{name}"))!;

    /// <summary>Whether it implements an interface of this name.</summary>
    public static bool Is(object target, string name) => target.GetType().GetInterface(name) is not null;

    /// <summary>Implements an interface.</summary>
    /// <param name="type">The interface.</param>
    /// <param name="answer">Gets each call's method and arguments. Null stands for the default of the result's type.</param>
    public static object Implement(Type type, Func<string, object?[], object?> answer)
    {
        var proxy = (Proxy)DispatchProxy.Create(type, typeof(Proxy));
        proxy.Answer = answer;
        return proxy;
    }

    private static Type[] TypesOf(object target) => target is Type type ? [type] : [target.GetType(), .. target.GetType().GetInterfaces()];

    private static bool Fit(ParameterInfo[] parameters, object?[] arguments) => parameters.Length >= arguments.Length && parameters.All(
        one => one.Position < arguments.Length
            ? arguments[one.Position] is not { } argument || one.ParameterType.IsInstanceOfType(argument)
            : one.IsOptional);

    [SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
    private class Proxy : DispatchProxy
    {
        public Func<string, object?[], object?> Answer { get; set; } = null!;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) =>
            Answer(targetMethod!.Name, args ?? []) ?? (targetMethod.ReturnType is { IsValueType: true } type && type != typeof(void)
                ? Activator.CreateInstance(type)
                : null);
    }
}
