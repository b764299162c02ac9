using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>A field, property or method of .NET or ASP.NET Core, by name.</summary>
/// <param name="Type">The full name of its type.</param>
/// <param name="Name">For a method, with the types of its parameters, such as <c>Wait(Object,Int32)</c>.</param>
/// <param name="Assembly">Where the type is defined.</param>
internal sealed record RuntimeMember(string Type, string Name, string Assembly = RuntimeMember.CoreLibrary)
{
    public const string CoreLibrary = "System.Private.CoreLib";

    private const BindingFlags Any = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    /// <summary>The first and the last major version of .NET that have it.</summary>
    public (int Since, int Until) Versions { get; init; } = (0, int.MaxValue);

    public bool IsExpectedIn(Version runtime) => Versions.Since <= runtime.Major && runtime.Major <= Versions.Until;

    /// <exception cref="CannotSimulate">The running .NET lacks it.</exception>
    public void Require()
    {
        var overloads = System.Type.GetType($"{Type}, {Assembly}")?.GetMember(Name.Split('(')[0], Any) ?? [];
        if (!overloads.Any(member => NameOf(member) == Name))
        {
            throw CannotSimulate.Without($"{this}");
        }
    }

    public override string ToString() => $"{Type}.{Name}";

    private static string NameOf(MemberInfo member) => member is MethodBase method
        ? $"{method.Name}({string.Join(',', method.GetParameters().Select(parameter => parameter.ParameterType.Name))})"
        : member.Name;
}
