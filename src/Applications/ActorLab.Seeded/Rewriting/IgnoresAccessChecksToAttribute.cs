namespace System.Runtime.CompilerServices;

/// <summary>Lets a rewritten assembly use the internal holders of another. .NET knows it by name, and does not define it.</summary>
[AttributeUsage(AttributeTargets.Assembly, AllowMultiple = true)]
internal sealed class IgnoresAccessChecksToAttribute(string assemblyName) : Attribute
{
    public string AssemblyName => assemblyName;
}
