using System.Collections.Concurrent;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>A field, property or method of .NET or ASP.NET Core, by name.</summary>
/// <param name="Type">The full name of its type.</param>
/// <param name="Name">For a method, with the types of its parameters, such as <c>Wait(Object,Int32)</c>.</param>
/// <param name="Assembly">Where the type is defined.</param>
public sealed record RuntimeMember(string Type, string Name, string Assembly = RuntimeMember.CoreLibrary)
{
    public const string CoreLibrary = "System.Private.CoreLib";

    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly ConcurrentDictionary<RuntimeMember, MemberInfo> Found = [];

    /// <summary>Whether the .NET of Windows lacks it.</summary>
    public bool IsUnixOnly { get; init; }

    /// <summary>Whether the lab uses it only on Windows.</summary>
    public bool IsWindowsOnly { get; init; }

    public bool IsExpectedHere => IsExpectedOn(isUnix: !OperatingSystem.IsWindows());

    public bool IsExpectedOn(bool isUnix) => isUnix ? !IsWindowsOnly : !IsUnixOnly;

    /// <exception cref="CannotSimulate">The running .NET lacks it.</exception>
    public MemberInfo Require() => Found.GetOrAdd(this, member => member.Find());

    public override string ToString() => $"{Type}.{Name}";

    private MemberInfo Find()
    {
        var overloads = System.Type.GetType($"{Type}, {Assembly}")?.GetMember(Name.Split('(')[0], Any) ?? [];
        return overloads.FirstOrDefault(member => NameOf(member) == Name) ?? throw CannotSimulate.Without($"{this}");
    }

    private static string NameOf(MemberInfo member) => member is MethodBase method
        ? $"{method.Name}({string.Join(',', method.GetParameters().Select(parameter => parameter.ParameterType.Name))})"
        : member.Name;
}

/// <summary>A method that the patcher diverts.</summary>
/// <param name="Name">That of the field with the pointer to its hook.</param>
/// <param name="Target">The method.</param>
/// <param name="IsBefore">Whether the method's own code still runs, after the hook.</param>
/// <param name="ChangesThis">Whether the hook may put another object in the place of <c>this</c>.</param>
/// <param name="IsAfter">Whether the hook runs after the method's own code.</param>
public sealed record HookSite(string Name, RuntimeMember Target, bool IsBefore = false, bool ChangesThis = false, bool IsAfter = false)
{
    /// <summary>How many parameters the hook has; null if that is not checked.</summary>
    public int? ParameterCount { get; init; }

    /// <inheritdoc cref="HookAttribute.MaySkip"/>
    public bool MaySkip { get; init; }
}
