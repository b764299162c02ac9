using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Marks a method that takes the place of one of .NET's, on the threads of a run. It gets <c>this</c> as an object.</summary>
/// <param name="type">The full name of .NET's type.</param>
/// <param name="method">Its method with the types of the parameters, such as <c>Wait(Object,Int32)</c>.</param>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class HookAttribute(string type, string method) : Attribute
{
    public const string CoreLibrary = "System.Private.CoreLib";

    /// <summary>The class that patching adds to the core library: a switch for each thread, and a pointer for each hook.</summary>
    public const string Table = "System.SeededHooks";

    public static IEnumerable<(MethodInfo Stand, HookAttribute Hook)> All =>
        from owner in new[] { typeof(TimeHooks), typeof(WaitHooks), typeof(LockHooks), typeof(ProcessHooks), typeof(EscapeHooks) }
        from stand in owner.GetMethods(BindingFlags.Static | BindingFlags.NonPublic).OrderBy(one => one.Name, StringComparer.Ordinal)
        let hook = stand.GetCustomAttribute<HookAttribute>()
        where hook is not null
        select (stand, hook);

    public string Type => type;

    public string Method => method;

    public string Assembly { get; init; } = CoreLibrary;

    public override string ToString() => $"{Type}.{Method}";
}
