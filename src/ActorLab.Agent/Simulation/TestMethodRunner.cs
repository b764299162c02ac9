using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Runs one method of a test project as xunit would: on a new instance, which is set up before and disposed after it.</summary>
internal static class TestMethodRunner
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static (Type Type, MethodInfo Method)? _found;

    public static async Task Run(Assembly tests, AgentChannel channel)
    {
        var (type, method) = _found ??= Find(tests, channel.TestName);
        var instance = method.IsStatic ? null : Create(type);
        var lifetime = instance is null ? null : type.GetInterface("IAsyncLifetime");
        await Call(lifetime?.GetMethod("InitializeAsync"), instance).ConfigureAwait(false);
        await Call(method, instance).ConfigureAwait(false);
        await Call(lifetime?.GetMethod("DisposeAsync"), instance).ConfigureAwait(false);
        (instance as IDisposable)?.Dispose();
    }

    private static Task Call(MethodInfo? method, object? instance) =>
        method?.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null) switch
        {
            Task task => task,
            ValueTask task => task.AsTask(),
            _ => Task.CompletedTask,
        };

    private static (Type, MethodInfo) Find(Assembly tests, string name)
    {
        var found = (
            from type in tests.GetTypes()
            from method in type.GetMethods(Any)
            where $".{type.FullName}.{method.Name}".EndsWith($".{name}", StringComparison.Ordinal) && (method.IsStatic || !type.IsAbstract)
            select (type, method)).ToList();
        if (found is not [var (_, only)] || only.GetParameters().Length > 0)
        {
            AgentEvent.Refuse(found.Count == 1 ? $"The test {name} has parameters: run it with --tests and --filter."
                : $"It has {(found.Count == 0 ? "no method" : "several methods")} called {name}: name one as Namespace.Class.Method.");
        }

        if (found[0].method.ReturnType == typeof(void) && found[0].method.IsDefined(typeof(AsyncStateMachineAttribute)))
        {
            AgentEvent.Refuse($"The test {name} is async void, so its end cannot be seen: let it return a Task.");
        }

        return found[0];
    }

    private static object Create(Type type)
    {
        var constructor = type.GetConstructors(Any & ~BindingFlags.Static)
            .FirstOrDefault(one => one.GetParameters().All(parameter => parameter.ParameterType.Name == "ITestOutputHelper"));
        if (constructor is null)
        {
            AgentEvent.Refuse($"The constructor of {type.Name} needs more than an ITestOutputHelper: run it with --tests and --filter.");
        }

        object[] outputs = [.. constructor.GetParameters().Select(one => Late.Implement(one.ParameterType, Print))];
        return constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, outputs, null);
    }

    private static object? Print(string method, object?[] arguments)
    {
        TestResults.Print(
            arguments is [string format, object[] values] ? string.Format(null, format, values) : $"{arguments.FirstOrDefault()}");
        return null;
    }
}
