using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>
/// Recognises instructions that may store something where other nodes, or a later start of this one, can read it. A library's method may
/// do so unless it is known not to, because a list of the methods that store would miss the next one.
/// </summary>
internal static class StoreCalls
{
    private static readonly string[] Readers =
    [
        "get_", "Get", "TryGet", "Read", "OpenRead", "Exists", "Is", "Has", "Contains", "Find", "Query", "Count", "Enumerate", "List",
        "Load", "Fetch", "Parse", "TryParse", "To", "Equals", "Compare", "MoveNext", "Ensure", "Log",
    ];

    private static readonly string[] Writers =
    [
        "set_Item", "Add", "TryAdd", "GetOr", "Enqueue", "Push", "Remove", "TryRemove", "Write", "TryWrite", "Append", "Flush", "Save",
        "Execute", "Insert", "Update", "Upsert", "Delete", "Put", "Post", "Send", "Publish", "Commit", "Release", "MoveTo",
    ];

    /// <summary>Their writes are logs, metrics, text or arithmetic. What goes through Akka does not leave a crashed node.</summary>
    private static readonly string[] NamespacesWithoutStores =
    [
        "Akka", "ActorLab.Testing", "Xunit", "Serilog", "NLog", "OpenTelemetry", "Prometheus", "Newtonsoft", "Microsoft.Extensions.Logging",
        "System.Diagnostics", "System.Runtime", "System.Reflection", "System.Text", "System.Globalization", "System.Linq", "System.Buffers",
        "System.Numerics", "System.Security", "System.Timers", "System.Collections.Immutable", "System.Collections.Frozen",
    ];

    private static readonly string[] NamespacesInMemory =
        ["System.Collections", "System.Threading", "System.Reactive", "Microsoft.Extensions"];

    /// <summary>Whether the instruction may store something outside its actor, as in a file, a database or a test's double.</summary>
    public static bool MayStore(Instruction step) => WritesOutsideProcess(step) || step.Member switch
    {
        FieldInfo { DeclaringType: { } type } when step.Code == OpCodes.Stfld => ApplicationCode.Owns(type) && !step.Method.IsConstructor
            && !type.IsAssignableTo(typeof(ActorBase)) && !type.IsDefined(typeof(CompilerGeneratedAttribute)),
        MethodInfo { DeclaringType: { } type } callee => IsDelegate(type) || (callee.IsAbstract && ApplicationCode.Owns(type))
            || (!ApplicationCode.IsInProject(type) && IsNamed(callee, Writers) && MayBeStore(type)),
        _ => false,
    };

    /// <summary>Narrower than <see cref="MayStore"/>: a write to a file, a server, or whatever is behind an own interface.</summary>
    public static bool WritesOutsideProcess(Instruction step) => step.Member switch
    {
        MethodInfo callee when OnlyReads(callee) || Closes(step) => false,
        MethodInfo { DeclaringType: var type } callee when ApplicationCode.IsInProject(type) => callee.IsAbstract,

        // The code of a package is read too, so its methods are judged by what they call.
        MethodInfo { DeclaringType: var type } callee when ApplicationCode.Owns(type) => callee.IsAbstract && IsNamed(callee, Writers),
        MethodInfo { DeclaringType: { } type } => IsOutsideProcess(type),
        _ => false,
    };

    /// <summary>Whether the instruction may change an object of one of these classes.</summary>
    public static bool WritesTo(IEnumerable<Type> classes, Instruction step) =>
        step.Member is MethodInfo { IsStatic: false, DeclaringType: { } type } callee && !OnlyReads(callee)
        && (ApplicationCode.Owns(type) || MayBeStore(type)) && classes.Any(type.IsAssignableFrom);

    /// <summary>Whether it closes a file, a socket or a connection, as the end of a process does.</summary>
    public static bool Closes(Instruction step) => step.Member is MethodInfo { DeclaringType: { } type } callee
        && (callee.Name is "Dispose" or "DisposeAsync" || (callee.Name is "Close" or "CloseAsync" or "Stop" && IsIn(["System"], type)));

    /// <summary>Closing a writer or a stream writes what is left in its buffer.</summary>
    public static bool ClosesBuffer(Instruction step) => Closes(step) && UsesBuffer(step);

    public static bool FillsBuffer(Instruction step) => step.Member is MethodInfo callee && IsNamed(callee, Writers) && UsesBuffer(step);

    public static bool FlushesBuffer(Instruction step) => step.Member?.Name is "Flush" or "FlushAsync" or "set_AutoFlush";

    /// <summary>These sinks of Akka.Streams write their buffer when their stream ends, as it does in a spec's crash.</summary>
    public static bool MakesBufferedSink(Instruction step) =>
        step.Member is { Name: "ToFile" or "FromOutputStream", DeclaringType.Namespace: "Akka.Streams.Dsl" };

    /// <summary>On Linux and macOS it is .NET that deletes such a file, so a crash leaves it behind.</summary>
    public static bool AsksToDeleteOnClose(Instruction step) => step.Code == OpCodes.Ldc_I4
        && ((FileOptions)step.Number).HasFlag(FileOptions.DeleteOnClose)
        && step.Consumer()?.Step.Member?.DeclaringType?.Namespace == "System.IO";

    private static bool UsesBuffer(Instruction step) => step.Member?.DeclaringType is { } type
        && (type.IsAssignableTo(typeof(TextWriter)) || type.IsAssignableTo(typeof(Stream)) || type == typeof(BinaryWriter));

    private static bool OnlyReads(MethodInfo callee) => IsNamed(callee, Readers) && !IsNamed(callee, Writers);

    /// <summary>Whether the name begins with one of these words: <c>IsOpen</c> with <c>Is</c>, but not <c>Issue</c>.</summary>
    private static bool IsNamed(MethodInfo callee, string[] words) => words.Any(word =>
        callee.Name.StartsWith(word, StringComparison.Ordinal) && !char.IsLower(callee.Name.ElementAtOrDefault(word.Length)));

    private static bool IsDelegate(Type type) => type.IsSubclassOf(typeof(MulticastDelegate));

    private static bool IsOutsideProcess(Type type) =>
        type == typeof(System.Diagnostics.Process) || type.Namespace == "Microsoft.Extensions.Caching.Distributed"
        || (MayBeStore(type) && !IsIn(NamespacesInMemory, type) && type != typeof(Path));

    private static bool MayBeStore(Type type) =>
        type.Namespace is not (null or "System" or "System.Threading") && !IsIn(NamespacesWithoutStores, type);

    private static bool IsIn(string[] namespaces, Type type) =>
        namespaces.Any(start => type.Namespace?.StartsWith(start, StringComparison.Ordinal) == true);
}
