using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>
/// Marks a method that replaces one of .NET's on the threads of a run. It gets <c>this</c> as an object, or a struct by reference.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
public sealed class HookAttribute : Attribute
{
    /// <summary>Replaces a public method.</summary>
    public HookAttribute(string type, string method, string assembly = RuntimeMember.CoreLibrary) =>
        Target = new RuntimeMember(type, method, assembly);

    /// <summary>Replaces a private method, which is a row of <see cref="DotNetInternals"/>.</summary>
    public HookAttribute(string row) => Target = DotNetInternals.Member(row);

    public RuntimeMember Target { get; }

    /// <summary>Whether .NET's own code still runs after the hook, which gets every argument by reference and may change it.</summary>
    public bool IsBefore { get; init; }

    /// <summary>Whether a hook that <see cref="IsBefore"/> gets <c>this</c> by reference too.</summary>
    public bool ChangesThis { get; init; }

    /// <summary>Whether a hook that <see cref="IsBefore"/> returns true to skip the method, which has no result.</summary>
    public bool MaySkip { get; init; }

    /// <summary>Whether the hook runs after .NET's own code. It gets any result before the arguments, and returns one.</summary>
    public bool IsAfter { get; init; }

    /// <summary>The hooks of one class, each with the method that it replaces.</summary>
    public static IEnumerable<(MethodInfo Method, HookSite Site)> SitesOf(Type owner) =>
        from method in owner.GetMethods().OrderBy(one => one.Name, StringComparer.Ordinal)
        from hook in method.GetCustomAttributes<HookAttribute>().OrderBy(one => $"{one.Target}", StringComparer.Ordinal).Index()
        let site = new HookSite(FieldOf(method, hook.Index), hook.Item.Target, hook.Item.IsBefore, hook.Item.ChangesThis, hook.Item.IsAfter)
        select (method, site with { ParameterCount = method.GetParameters().Length, MaySkip = hook.Item.MaySkip });

    /// <summary>The name of the field that points to a hook, for one of its targets.</summary>
    public static string FieldOf(MethodInfo hook, int target) => $"{hook.DeclaringType!.Name}_{hook.Name}{target}";
}
