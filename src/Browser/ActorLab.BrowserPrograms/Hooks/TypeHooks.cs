using System.Linq.Expressions;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>Leads reflection to a program's types, whose assemblies are renamed, and to its static fields, which have moved.</summary>
internal static class TypeHooks
{
    private const int ByteArraySerializer = 4;

    private static ProcessAssemblies? Visible => ProgramProcess.Current?.Assemblies ?? LoadedProgram.Current?.All;

    [Hook("System.Reflection.Assembly", "Load(String)", IsBefore = true)]
    public static void LoadByName(ref string name) => name = name is null ? name! : Visible?.ResolveAssembly(name) ?? name;

    [Hook("System.Reflection.Assembly", "Load(AssemblyName)", IsBefore = true)]
    public static void Load(ref AssemblyName name)
    {
        if (name?.Name is { } plain && Visible?.ResolveAssembly(plain) is { } loaded)
        {
            name = new AssemblyName(loaded);
        }
    }

    /// <summary>The serializers remember the types of all processes, so they would find one that this process lacks.</summary>
    [Hook("Akka.Serialization.Serialization", "Deserialize(Byte[],Int32,String)", "Akka", IsBefore = true)]
    public static void Deserialize(object serialization, ref byte[] bytes, ref int serializer, ref string? manifest)
    {
        if (serializer != ByteArraySerializer)
        {
            ProgramProcess.Current?.Assemblies.RequireTypesOf(bytes, manifest);
        }
    }

    [Hook("System.Type", "GetType(String)", IsBefore = true)]
    public static void FindType(ref string name) => name = name is null ? name! : Visible?.ResolveType(name) ?? name;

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
