namespace ActorLab.Seeded;

/// <summary>
/// Marks a method that replaces one of .NET's on the threads of a run. It gets <c>this</c> as an object, or a struct by reference.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class HookAttribute : Attribute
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

    /// <summary>Whether the hook runs after .NET's own code. It gets any result before the arguments, and returns one.</summary>
    public bool IsAfter { get; init; }
}
