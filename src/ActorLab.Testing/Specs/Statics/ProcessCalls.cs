using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>
/// Recognises instructions that have another effect in a spec than in production, because a spec's nodes are in one process, and that
/// process outlives their crashes.
/// </summary>
internal static class ProcessCalls
{
    private static readonly string[] Writers =
    [
        "set_Item", "Add", "TryAdd", "GetOrAdd", "Enqueue", "Push", "Remove", "TryRemove", "Write", "TryWrite", "Append", "Flush", "Save",
        "Execute", "Insert", "Update", "Upsert", "Delete", "Put", "Post", "Send", "Publish", "Commit", "Release",
    ];

    /// <summary>Their writes are logs, metrics, text or arithmetic. What goes through Akka does not leave a crashed node.</summary>
    private static readonly string[] NamespacesWithoutStores =
    [
        "Akka", "ActorLab.Testing", "Xunit", "Serilog", "Microsoft.Extensions.Logging", "System.Diagnostics", "System.Runtime",
        "System.Text", "System.Linq", "System.Collections.Immutable",
    ];

    /// <summary>Says what the instruction takes from the process, which real nodes would not have in common; null if nothing.</summary>
    public static string? SharedBy(Instruction step, FieldUses uses) => step switch
    {
        _ when IsRandomizedHash(step) => "uses a hash code that differs in every process",
        _ when new HashOrder(uses).Matters(step) => "depends on the order of an immutable hash collection, which differs in every process",
        _ when IsDrawnOnce(step) && !uses.IsOnlyLogged(step) => "uses a static value that every process draws at random",
        _ when UsesStateOfLibrary(step) => $"uses {step.Member!.DeclaringType!.Name}, of which every process has its own",
        _ when OpensDatabaseInMemory(step) => "opens a database in memory, of which every process has its own",
        _ => null,
    };

    /// <summary>Whether the instruction may store something outside its actor, as in a file, a database or a test's double.</summary>
    public static bool MayStore(Instruction step) => step.Member switch
    {
        FieldInfo { DeclaringType: { } type } when step.Code == OpCodes.Stfld => ApplicationCode.Owns(type) && !step.Method.IsConstructor
            && !type.IsAssignableTo(typeof(ActorBase)) && !type.IsDefined(typeof(CompilerGeneratedAttribute)),
        MethodInfo { DeclaringType: { } type } callee when ApplicationCode.IsInProject(type) => callee.IsAbstract || IsDelegate(type),
        MethodInfo { DeclaringType: { } type } callee => IsDelegate(type) || (callee.IsAbstract && ApplicationCode.Owns(type))
            || (Writers.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal)) && MayBeStore(type)),
        _ => false,
    };

    private static bool IsDelegate(Type type) => type.IsSubclassOf(typeof(MulticastDelegate));

    private static bool MayBeStore(Type type) =>
        type.Namespace is { } name and not ("System" or "System.Threading")
        && !NamespacesWithoutStores.Any(start => name.StartsWith(start, StringComparison.Ordinal));

    /// <summary>A <c>GetHashCode</c> of the application serves its dictionaries, and an object's own hash code only labels it.</summary>
    private static bool IsRandomizedHash(Instruction step)
    {
        if (step.Member is not MethodInfo { DeclaringType: { } type } callee
            || step.Method.Name.EndsWith(nameof(GetHashCode), StringComparison.Ordinal))
        {
            return false;
        }

        if (type == typeof(HashCode))
        {
            return callee.Name is nameof(HashCode.Combine) or nameof(HashCode.ToHashCode);
        }

        if (callee.Name != nameof(GetHashCode))
        {
            return false;
        }

        var before = Instruction.AllOf(step.Method)[step.Index - 1];
        var hashed = before.Member as Type ?? type; // the prefix "constrained." names a struct
        var isOfThis = before.Code == OpCodes.Ldarg_0 && !step.Method.IsStatic;
        var isStable = hashed.IsEnum || (hashed is { IsValueType: true, IsGenericType: false } && !ApplicationCode.Owns(hashed));
        return !isOfThis && !isStable;
    }

    /// <summary>Recognises a load of <c>static readonly Guid Id = Guid.NewGuid()</c>, or of a key that is made in that way.</summary>
    private static bool IsDrawnOnce(Instruction load)
    {
        if (!load.Is("ldsfld") || load.Member is not FieldInfo { DeclaringType.TypeInitializer: { } initializer } field
            || !ApplicationCode.IsInProject(field.DeclaringType) || ApplicationCode.IsTest(field.DeclaringType!))
        {
            return false;
        }

        var body = Instruction.AllOf(initializer);
        var store = Array.FindIndex(body, step => step.Is("stsfld") && step.Member == field);
        return body.Take(store).Reverse().TakeWhile(step => !step.Is("stsfld")).Any(step =>
            step.Member is MethodInfo { DeclaringType: var type } callee
            && (type == typeof(RandomNumberGenerator) ? callee.Name != "Create"
                : type == typeof(Random) ? !callee.IsStatic
                : callee.Name is nameof(Guid.NewGuid) or nameof(Guid.CreateVersion7)));
    }

    /// <summary>Entity Framework's, or a shared one of SQLite.</summary>
    private static bool OpensDatabaseInMemory(Instruction step) => step.Member?.Name == "UseInMemoryDatabase"
        || (step.Member is { Name: "set_Mode", DeclaringType.Name: "SqliteConnectionStringBuilder" }
            && Instruction.AllOf(step.Method)[step.Index - 1].Number == (int)Microsoft.Data.Sqlite.SqliteOpenMode.Memory)
        || (step.Code == OpCodes.Ldstr && step.Method.Module.ResolveString(step.Number) is var text
            && text.Contains("memory", StringComparison.OrdinalIgnoreCase)
            && text.Contains("cache=shared", StringComparison.OrdinalIgnoreCase));

    /// <summary>Such as <c>MemoryCache.Default</c>, or the data of <see cref="AppContext"/>.</summary>
    private static bool UsesStateOfLibrary(Instruction step) => step.Member switch
    {
        MethodInfo { Name: "SetData", DeclaringType: var type } => type == typeof(AppContext) || type == typeof(AppDomain),
        MethodInfo { Name: nameof(Environment.SetEnvironmentVariable) } => true,
        MethodInfo { IsStatic: true, IsSpecialName: true } or FieldInfo { IsStatic: true } =>
            !ApplicationCode.Owns(step.Member.DeclaringType) && step.LoadedType?.Name.EndsWith("Cache", StringComparison.Ordinal) == true,
        _ => false,
    };
}
