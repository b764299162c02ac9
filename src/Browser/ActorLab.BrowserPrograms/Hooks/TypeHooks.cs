using System.Linq.Expressions;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>Leads reflection to a program's types, whose assemblies are renamed, and to its static fields, which have moved.</summary>
internal static class TypeHooks
{
    [Hook("System.Type", "GetType(String)", IsBefore = true)]
    public static void FindType(ref string name) => name = name is null ? name! : LoadedProgram.Current?.Resolve(name) ?? name;

    [Hook("System.Type", "GetType(String,Boolean)", IsBefore = true)]
    public static void RequireType(ref string name, ref bool throws) => FindType(ref name);

    [Hook("System.Type", "GetType(String,Boolean,Boolean)", IsBefore = true)]
    public static void MatchType(ref string name, ref bool throws, ref bool ignoresCase) => FindType(ref name);

    /// <inheritdoc cref="StaticFieldHooks.GetValue"/>
    [Hook("System.Reflection.RuntimeFieldInfo", "GetValue(Object)", IsBefore = true, ChangesThis = true)]
    public static void GetField(ref FieldInfo field, ref object? owner)
    {
        if (IsOwnStatic(field))
        {
            StaticFieldHooks.GetValue(ref field, ref owner);
        }
    }

    /// <summary>Such an expression is in <c>Props.Create(() => new Worker(Settings.Size))</c>.</summary>
    [Hook("System.Linq.Expressions.Expression", "Field(Expression,FieldInfo)", "System.Linq.Expressions", IsBefore = true)]
    public static void ReferToField(ref Expression? owner, ref FieldInfo field)
    {
        if (IsOwnStatic(field) && Holder.PlaceOf(field) is var (holder, moved))
        {
            owner = Expression.Constant(holder.Current());
            field = moved;
        }
    }

    private static bool IsOwnStatic(FieldInfo? field) =>
        field is { IsStatic: true } && LoadedProgram.Current?.Assemblies.Contains(field.Module.Assembly) == true;
}
