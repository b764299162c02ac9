using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>Recognises instructions that may store something where other nodes, or a later start of this one, can read it.</summary>
internal static class StoreCalls
{
    private static readonly string[] Writers =
    [
        "set_Item", "Add", "TryAdd", "GetOrAdd", "Enqueue", "Push", "Remove", "TryRemove", "Write", "TryWrite", "Append", "Flush", "Save",
        "Execute", "Insert", "Update", "Upsert", "Delete", "Put", "Post", "Send", "Publish", "Commit", "Release", "MoveTo",
    ];

    /// <summary>Their writes are logs, metrics, text or arithmetic. What goes through Akka does not leave a crashed node.</summary>
    private static readonly string[] NamespacesWithoutStores =
    [
        "Akka", "ActorLab.Testing", "Xunit", "Serilog", "Microsoft.Extensions.Logging", "System.Diagnostics", "System.Runtime",
        "System.Text", "System.Linq", "System.Collections.Immutable",
    ];

    private static readonly string[] NamespacesInMemory = ["System.Collections", "System.Threading", "Microsoft.Extensions"];

    /// <summary>Whether the instruction may store something outside its actor, as in a file, a database or a test's double.</summary>
    public static bool MayStore(Instruction step) => step.Member switch
    {
        FieldInfo { DeclaringType: { } type } when step.Code == OpCodes.Stfld => ApplicationCode.Owns(type) && !step.Method.IsConstructor
            && !type.IsAssignableTo(typeof(ActorBase)) && !type.IsDefined(typeof(CompilerGeneratedAttribute)),
        MethodInfo { DeclaringType: { } type } callee when ApplicationCode.IsInProject(type) => callee.IsAbstract || IsDelegate(type),
        MethodInfo { DeclaringType: { } type } callee => IsDelegate(type) || (callee.IsAbstract && ApplicationCode.Owns(type))
            || (IsWriter(callee) && MayBeStore(type)),
        _ => false,
    };

    /// <summary>Narrower than <see cref="MayStore"/>: a write to a file, a server, or whatever is behind an own interface.</summary>
    public static bool WritesOutsideProcess(Instruction step) => step.Member is MethodInfo { DeclaringType: { } type } callee
        && IsWriter(callee)
        && (ApplicationCode.IsInProject(type) ? callee.IsAbstract : MayBeStore(type) && !IsIn(NamespacesInMemory, type));

    /// <summary>Closing a writer or a stream writes what is left in its buffer.</summary>
    public static bool ClosesBuffer(Instruction step) => step.Member?.Name is "Dispose" or "DisposeAsync" or "Close" && UsesBuffer(step);

    public static bool FillsBuffer(Instruction step) => step.Member is MethodInfo callee && IsWriter(callee) && UsesBuffer(step);

    public static bool FlushesBuffer(Instruction step) => step.Member?.Name is "Flush" or "FlushAsync" or "set_AutoFlush";

    private static bool UsesBuffer(Instruction step) => step.Member?.DeclaringType is { } type
        && (type.IsAssignableTo(typeof(TextWriter)) || type.IsAssignableTo(typeof(Stream)) || type == typeof(BinaryWriter));

    private static bool IsWriter(MethodInfo callee) => Writers.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal));

    private static bool IsDelegate(Type type) => type.IsSubclassOf(typeof(MulticastDelegate));

    private static bool MayBeStore(Type type) =>
        type.Namespace is not (null or "System" or "System.Threading") && !IsIn(NamespacesWithoutStores, type);

    private static bool IsIn(string[] namespaces, Type type) =>
        namespaces.Any(start => type.Namespace!.StartsWith(start, StringComparison.Ordinal));
}
