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

    /// <summary>Those for the running .NET.</summary>
    public static IEnumerable<(MethodInfo Stand, HookAttribute Hook)> All => For(Environment.Version);

    public static IEnumerable<(MethodInfo Stand, HookAttribute Hook)> For(Version runtime) =>
        from owner in new[] { typeof(TimeHooks), typeof(WaitHooks), typeof(LockHooks), typeof(ProcessHooks), typeof(EscapeHooks) }
        from stand in owner.GetMethods(BindingFlags.Static | BindingFlags.NonPublic).OrderBy(one => one.Name, StringComparer.Ordinal)
        let hook = stand.GetCustomAttribute<HookAttribute>()
        where hook is not null && hook.Since <= runtime.Major && runtime.Major <= hook.Until
        select (stand, hook);

    public string Type => type;

    public string Method => method;

    public string Assembly { get; init; } = CoreLibrary;

    /// <summary>The first major version of .NET that has the method.</summary>
    public int Since { get; init; }

    /// <summary>The last one.</summary>
    public int Until { get; init; } = int.MaxValue;

    public override string ToString() => $"{Type}.{Method}";
}
