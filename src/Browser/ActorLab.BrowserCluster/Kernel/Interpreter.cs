using System.Reflection;

namespace ActorLab.BrowserCluster;

/// <summary>
/// In a browser, .NET's interpreter is one WebAssembly function. The browser optimises that function in the background, but a call that
/// is under way stays in the slow version, which takes about three times as long.
/// </summary>
public static class Interpreter
{
    /// <summary>Does the work in a new call of the interpreter, since reflection leaves it and enters it again.</summary>
    public static T Reenter<T>(Func<T> work) => (T)work.Method.Invoke(work.Target, BindingFlags.DoNotWrapExceptions, null, null, null)!;

    /// <summary>Otherwise reflection soon emits code for a method, and calls it directly.</summary>
    public static void KeepReflectionNative() => AppContext.SetSwitch("Switch.System.Reflection.ForceInterpretedInvoke", true);
}
