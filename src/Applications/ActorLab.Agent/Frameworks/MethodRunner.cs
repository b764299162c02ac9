using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Agent;

/// <summary>
/// Stands in for a framework under <c>--test</c>, where any method can be the test. It runs that method as xunit would: on a new
/// instance, which is set up before and disposed after it.
/// </summary>
internal static class MethodRunner
{
    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <summary>Finds the method with this name, or refuses the program.</summary>
    public static RunnableTest Find(Assembly tests, string name)
    {
        var (type, method) = FindMethod(tests, name);
        var constructor = method.IsStatic ? null : ConstructorOf(type);
        return new(new ListedTest(type.FullName!, name, name, []), results => Run(constructor, method, results));
    }

    private static async Task Run(ConstructorInfo? constructor, MethodInfo method, TestResults results)
    {
        try
        {
            var instance = constructor is null ? null : Create(constructor);
            var lifetime = instance?.GetType().GetInterface("IAsyncLifetime");
            await Call(lifetime?.GetMethod("InitializeAsync"), instance).ConfigureAwait(false);
            await Call(method, instance).ConfigureAwait(false);
            await Call(lifetime?.GetMethod("DisposeAsync"), instance).ConfigureAwait(false);
            (instance as IDisposable)?.Dispose();
            results.Passed();
        }
        catch (Exception e)
        {
            var inner = e.InnerException is null ? "" : $"\n ---> {e.InnerException}";
            results.Failed(e.GetType().Name, e.Message, e.StackTrace + inner);
        }
    }

    private static Task Call(MethodInfo? method, object? instance) =>
        method?.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null) switch
        {
            Task task => task,
            ValueTask task => task.AsTask(),
            _ => Task.CompletedTask,
        };

    private static (Type, MethodInfo) FindMethod(Assembly tests, string name)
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

    private static ConstructorInfo ConstructorOf(Type type)
    {
        var constructor = type.GetConstructors(Any & ~BindingFlags.Static)
            .FirstOrDefault(one => one.GetParameters().All(parameter => parameter.ParameterType.Name == "ITestOutputHelper"));
        if (constructor is null)
        {
            AgentEvent.Refuse($"The constructor of {type.Name} needs more than an ITestOutputHelper: run it with --tests and --filter.");
        }

        return constructor;
    }

    private static object Create(ConstructorInfo constructor)
    {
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
