using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>
/// Makes the text of a stack trace repeat. A frame vanishes once the JIT compiler has inlined its method, and when that happens depends on
/// the worker's earlier runs. Programs store such texts and send them.
/// </summary>
internal static class StackTraceHooks
{
    /// <summary>Keeps the user's own methods, and those that catch exceptions. The compiler never inlines the latter.</summary>
    [Hook(DotNetInternals.ShowsFrame, IsAfter = true)]
    public static bool Shows(bool isShown, MethodBase method)
    {
        if (!isShown || !World.Current.RepeatsStackTraces)
        {
            return isShown;
        }

        using var outside = new HookSwitch.Off();
        return method.DeclaringType is { } type && (Caller.IsUsers(type) || Catches(method));
    }

    private static bool Catches(MethodBase method) =>
        method.GetMethodBody()?.ExceptionHandlingClauses.Any(clause => clause.Flags == ExceptionHandlingClauseOptions.Clause) == true;
}
