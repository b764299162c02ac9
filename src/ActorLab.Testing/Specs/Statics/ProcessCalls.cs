using System.Diagnostics;
using System.Reflection;
using System.Reflection.Emit;
using System.Security.Cryptography;

namespace ActorLab.Testing;

/// <summary>Recognises instructions that have another effect in a spec than in production, because its nodes share a process.</summary>
internal static class ProcessCalls
{
    private const string KeepInStore = "keep the data in an actor, a journal or a database server";

    /// <summary>Says what the instruction takes from the process, which real nodes would not have in common; null if nothing.</summary>
    public static (string Reason, string Fix)? SharedBy(Instruction step, FieldUses uses, ApplicationCode code) => step switch
    {
        _ when IsRandomizedHash(step) =>
            ("uses a hash code that differs in every process", "use a stable hash, such as MurmurHash.StringHash"),
        _ when new HashOrder(uses).Matters(step) =>
            ("depends on the order of an immutable hash collection, which differs in every process", "sort the items first"),
        _ when IsDrawnOnce(step) && !uses.IsOnlyLogged(step) =>
            ("uses a static value that every process draws at random", "take the value from the configuration"),
        _ when UsesStateOfLibrary(step) => ($"uses {step.Member!.DeclaringType!.Name}, of which every process has its own", KeepInStore),
        _ when OpensDatabaseInMemory(step) => ("opens a database in memory, of which every process has its own", KeepInStore),
        _ when LocksProcessAroundWrite(step, code) =>
            ("writes to a store under a lock, which holds only within a process", "let one actor, or a transaction, own that data"),
        _ when IdentifiesProcess(step) && !uses.IsOnlyLogged(step) =>
            ("uses the id or the start time of its process", "use the node's unique address"),
        _ => null,
    };

    /// <summary>Recognises <c>lock</c> on a static object or an interned string, in a method that writes to a file or a server.</summary>
    private static bool LocksProcessAroundWrite(Instruction step, ApplicationCode code)
    {
        if (step.Method.IsStatic && step.Method.MethodImplementationFlags.HasFlag(MethodImplAttributes.Synchronized))
        {
            return ApplicationCode.IsInProject(step.Method.DeclaringType) && StoreCalls.WritesOutsideProcess(step);
        }

        if (step.Member?.Name is not (nameof(Monitor.Enter) or nameof(Lock.EnterScope))
            || step.Member.DeclaringType!.Namespace != "System.Threading" || !ApplicationCode.IsInProject(step.Method.DeclaringType))
        {
            return false;
        }

        // Between its object and its call, a lock only moves values through variables.
        var gate = Instruction.AllOf(step.Method)[..step.Index].LastOrDefault(before => !before.Is("nop", "ldloc", "stloc", "ldc"));
        return gate is not null && (gate.Is("ldsfld", "ldstr") || gate.Member?.Name is nameof(string.Intern) or "GetTypeFromHandle")
            && code.ReachedFrom([step.Method]).SelectMany(Instruction.AllOf).Any(StoreCalls.WritesOutsideProcess);
    }

    private static bool IdentifiesProcess(Instruction step) => ApplicationCode.IsInProject(step.Method.DeclaringType)
        && step.Member?.DeclaringType?.Name is nameof(Environment) or nameof(Process)
        && step.Member.Name is "get_ProcessId" or "get_Id" or "get_StartTime";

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
        return body.Take(store).Reverse().TakeWhile(step => !step.Is("stsfld")).Select(step => step.Member).OfType<MethodInfo>().Any(Draws);
    }

    private static bool Draws(MethodInfo callee) => callee.DeclaringType switch
    {
        var type when type == typeof(RandomNumberGenerator) => callee.Name != "Create",
        var type when type == typeof(Random) => !callee.IsStatic,
        var type when type!.IsSubclassOf(typeof(AsymmetricAlgorithm)) || type.IsSubclassOf(typeof(SymmetricAlgorithm)) =>
            callee.Name == "Create" && !callee.GetParameters().Any(given => given.Name == "parameters"),
        _ => callee.Name is nameof(Guid.NewGuid) or nameof(Guid.CreateVersion7),
    };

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
        _ when LibraryState.IsListenedToBy(step) => true,
        MethodInfo { IsStatic: true, IsSpecialName: true } or FieldInfo { IsStatic: true } =>
            !ApplicationCode.Owns(step.Member.DeclaringType) && step.LoadedType?.Name.EndsWith("Cache", StringComparison.Ordinal) == true,
        _ => false,
    };
}
