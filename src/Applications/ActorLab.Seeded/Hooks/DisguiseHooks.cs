using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>Hides from reflection what rewriting has added. A test of a program's conventions or layers must not see it.</summary>
internal static class DisguiseHooks
{
    private static readonly string Seeded = typeof(DisguiseHooks).Assembly.GetName().Name!;

    [Hook(DotNetInternals.ReferencedAssemblies, IsAfter = true)]
    public static AssemblyName[] References(AssemblyName[] all, object assembly) =>
        Array.FindAll(all, one => one.Name != Seeded || one.Version != new Version(0, 0, 0, 0));

    [Hook(DotNetInternals.TypesOfModule, IsAfter = true)]
    [Hook(DotNetInternals.DefinedTypesOfModule, IsAfter = true)]
    public static Array Types(MemberInfo[] all, object module) => WithoutAdded(all);

    [Hook(DotNetInternals.NestedTypes, IsAfter = true)]
    [Hook(DotNetInternals.MethodsOfType, IsAfter = true)]
    [Hook(DotNetInternals.MembersOfType, IsAfter = true)]
    public static Array Members(MemberInfo[] all, object type, BindingFlags flags) => WithoutAdded(all);

    /// <returns>An array of the same type, which the caller relies on.</returns>
    private static Array WithoutAdded(MemberInfo[] all)
    {
        if (!Array.Exists(all, IsAdded))
        {
            return all;
        }

        var own = Array.FindAll(all, member => !IsAdded(member));
        var typed = Array.CreateInstanceFromArrayType(all.GetType(), own.Length);
        Array.Copy(own, typed, own.Length);
        return typed;
    }

    private static bool IsAdded(MemberInfo member) =>
        member.Name is Holder.OfProcess or Holder.OfThread or Holder.OfModule or Holder.Constructor;
}
