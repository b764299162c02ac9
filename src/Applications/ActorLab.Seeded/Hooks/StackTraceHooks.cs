using System.Diagnostics;
using System.Reflection;
using System.Text;

namespace ActorLab.Seeded;

/// <summary>
/// Makes the text of a stack trace repeat, because programs store and send such texts. A frame vanishes once the JIT compiler has inlined
/// its method, and reflection takes another way from its second call on. Both depend on the worker's earlier runs.
/// </summary>
internal static class StackTraceHooks
{
    [Hook(DotNetInternals.WriteStackTrace, IsBefore = true, ChangesThis = true)]
    public static void Write(ref StackTrace self, ref int format, ref StringBuilder text)
    {
        if (World.Current.RepeatsStackTraces)
        {
            using var outside = new HookSwitch.Off();
            self = new StackTrace(self.GetFrames().Where(frame => frame.GetMethod() is { } method && IsAlwaysThere(method)));
        }
    }

    /// <summary>The user's own methods are kept in any case. The compiler never inlines a method that catches exceptions.</summary>
    private static bool IsAlwaysThere(MethodBase method) =>
        method.DeclaringType is { } type && (Caller.IsUsers(type) || (type.Namespace != "System.Reflection" && Catches(method)));

    private static bool Catches(MethodBase method) => method.GetMethodBody()?.ExceptionHandlingClauses
        .Any(clause => clause.Flags is ExceptionHandlingClauseOptions.Clause or ExceptionHandlingClauseOptions.Filter) == true;
}
