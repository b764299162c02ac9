using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Loader;

namespace ActorLab.Agent;

/// <summary>
/// Names the agent's stores for the program's version of Akka.NET. The methods of stores gained a <see cref="CancellationToken"/> in
/// 1.5.42, and C# cannot override both forms. So each store is an abstract class with the newer form. For an older Akka.NET, a subclass
/// is generated that passes the older form on to it.
/// </summary>
internal static class StoreClasses
{
    public const string Journal = nameof(LabJournal);
    public const string Snapshots = nameof(LabSnapshotStore);
    public const string SqlJournal = "Akka.Persistence.Sql.Journal.SqlWriteJournal";

    /// <summary>The project file lets an assembly of this name see the agent's types.</summary>
    private const string Generated = "ActorLab.Agent.Tokenless";

    private const BindingFlags Members = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly Lazy<Assembly?> Tokenless = new(GenerateIfNeeded);

    /// <returns>A value for a section's <c>class</c>.</returns>
    public static string NameOf(string store) => Tokenless.Value is null
        ? $"ActorLab.Agent.{store}+{nameof(LabJournal.WithTokens)}, ActorLab.Agent"
        : $"{store}, {Generated}";

    /// <returns>The name of the same journal under the lab's faults; null if there is none.</returns>
    public static string? WithFaults(string journal) => journal switch
    {
        "Akka.Persistence.Journal.MemoryJournal" => NameOf(nameof(FaultyMemoryJournal)),
        SqlJournal when CanExtendSql() => NameOf(nameof(FaultySqlJournal)),
        _ => null,
    };

    public static Type[] ParametersOf(MethodBase method) => [.. method.GetParameters().Select(parameter => parameter.ParameterType)];

    /// <summary>Loads a subclass of each store, with the same name and no namespace.</summary>
    internal static Assembly Generate(IEnumerable<Type> stores)
    {
        var assembly = new PersistedAssemblyBuilder(new AssemblyName(Generated), typeof(object).Assembly);
        var module = assembly.DefineDynamicModule(Generated);
        foreach (var store in stores)
        {
            var subclass = module.DefineType(store.Name, TypeAttributes.Sealed, store);
            var inherited = store.GetConstructors(Members).Single();
            var constructor = subclass.DefineConstructor(MethodAttributes.Public, CallingConventions.Standard, ParametersOf(inherited));
            var code = WithArguments(constructor.GetILGenerator(), inherited);
            code.Emit(OpCodes.Call, inherited);
            code.Emit(OpCodes.Ret);
            foreach (var newer in store.GetMethods(Members | BindingFlags.DeclaredOnly))
            {
                if (ParametersOf(newer) is [.. var others, var last] && last == typeof(CancellationToken)
                    && store.BaseType!.GetMethod(newer.Name, Members, others) is { } older)
                {
                    Forward(subclass, older, newer);
                }
            }

            subclass.CreateType();
        }

        using var image = new MemoryStream();
        assembly.Save(image);
        image.Position = 0;
        return AssemblyLoadContext.GetLoadContext(typeof(StoreClasses).Assembly)!.LoadFromStream(image);
    }

    private static bool CanExtendSql() => AssemblyFallback.OfProgram("Akka.Persistence.Sql")?.GetType(SqlJournal) is { IsSealed: false };

    private static Assembly? GenerateIfNeeded()
    {
        var write = typeof(Akka.Persistence.Journal.AsyncWriteJournal).GetMethod("WriteMessagesAsync", Members)!;
        if (ParametersOf(write).Contains(typeof(CancellationToken)))
        {
            return null;
        }

        string[] stores = [Journal, Snapshots, nameof(FaultyMemoryJournal), .. CanExtendSql() ? new[] { nameof(FaultySqlJournal) } : []];
        return Generate(stores.Select(name => Type.GetType($"ActorLab.Agent.{name}", throwOnError: true)!));
    }

    private static void Forward(TypeBuilder subclass, MethodInfo older, MethodInfo newer)
    {
        var attributes = (older.Attributes & MethodAttributes.MemberAccessMask) | MethodAttributes.Virtual | MethodAttributes.HideBySig;
        var method = subclass.DefineMethod(older.Name, attributes, older.ReturnType, ParametersOf(older));
        var code = WithArguments(method.GetILGenerator(), older);
        code.Emit(OpCodes.Call, typeof(CancellationToken).GetProperty(nameof(CancellationToken.None))!.GetMethod!);
        code.Emit(OpCodes.Call, newer);
        code.Emit(OpCodes.Ret);
    }

    private static ILGenerator WithArguments(ILGenerator code, MethodBase method)
    {
        for (byte argument = 0; argument <= method.GetParameters().Length; argument++)
        {
            code.Emit(OpCodes.Ldarg_S, argument);
        }

        return code;
    }
}
