using System.Collections;
using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>Gives each simulated process its own exit, environment variables, assemblies and resources.</summary>
internal static class ProcessHooks
{
    [Hook("System.Environment", "Exit(Int32)")]
    public static void Exit(int code) => throw World.Current.Process.Exit(code);

    /// <summary>These events are the real process's. Their handlers would never run, and would keep every run alive.</summary>
    [Hook("System.AppDomain", "add_ProcessExit(EventHandler)")]
    public static void OnExit(object domain, EventHandler handler)
    {
    }

    /// <inheritdoc cref="OnExit"/>
    [Hook("System.Console", "add_CancelKeyPress(ConsoleCancelEventHandler)", assembly: "System.Console")]
    public static void OnCancelKey(ConsoleCancelEventHandler handler)
    {
    }

    [Hook("System.Environment", "GetEnvironmentVariable(String)")]
    public static string? Variable(string name) => World.Current.Process.Variables.TryGetValue(name, out var value)
        ? value
        : HookSwitch.Outside(() => Environment.GetEnvironmentVariable(name));

    [Hook("System.Environment", "SetEnvironmentVariable(String,String)")]
    public static void SetVariable(string name, string? value) => World.Current.Process.Variables[name] = value;

    [Hook("System.Environment", "GetEnvironmentVariables()")]
    public static IDictionary Variables()
    {
        var all = HookSwitch.Outside(Environment.GetEnvironmentVariables);
        foreach (var (name, value) in World.Current.Process.Variables)
        {
            all.Remove(name);
            if (value is not null)
            {
                all[name] = value;
            }
        }

        return all;
    }

    /// <summary>Otherwise .NET would look for the argument of a <c>List&lt;IActorRef&gt;</c> among the lab's assemblies.</summary>
    [Hook("System.Runtime.Loader.AssemblyLoadContext", "get_CurrentContextualReflectionContext()")]
    public static AssemblyLoadContext? ReflectionContext() =>
        HookSwitch.Outside(() => AssemblyLoadContext.CurrentContextualReflectionContext) ?? World.Current.Process.Assemblies;

    [Hook(DotNetInternals.ReadResource)]
    public static Stream? Resource(object assembly, string name)
    {
        var own = HookSwitch.Outside(() => ((Assembly)assembly).GetManifestResourceStream(name));
        return own is null ? null : World.Current.Process.ReadResource?.Invoke((Assembly)assembly, name, own) ?? own;
    }
}
