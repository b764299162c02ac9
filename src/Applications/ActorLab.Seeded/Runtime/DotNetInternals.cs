using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorLab.Seeded;

/// <summary>
/// Every private member of .NET and ASP.NET Core that the lab relies on. A missing one is refused by name. The rows are constants, so that
/// attributes can name them, and so that the agent of a real process can use them without loading this assembly.
/// </summary>
public static partial class DotNetInternals
{
    private const string WorkQueue = "System.Threading.ThreadPoolWorkQueue";
    private const string PlainCallback = "System.Threading.QueueUserWorkItemCallbackDefaultContext";
    private const string Timer = "System.Threading.TimerQueueTimer";
    private const string Json = "System.Text.Json", JsonOptions = $"{Json}.JsonSerializerOptions";
    private const string MemoryData = "System.GCMemoryInfoData";
    private const string Kestrel = "Microsoft.AspNetCore.Server.Kestrel.Core";
    private const string InCore = $", {RuntimeMember.CoreLibrary}";

    // Replaced by hooks.

    [MemberOf(WorkQueue)]
    public const string Enqueue = "Enqueue(Object,Boolean)";

    [MemberOf(WorkQueue)]
    public const string EnqueueUrgent = "EnqueueAtHighPriority(Object)";

    [MemberOf("System.Threading.ThreadPool")]
    public const string NotifyBlocked = "NotifyThreadBlocked()";

    [MemberOf(Timer)]
    public const string ChangeTimer = "Change(UInt32,UInt32)";

    [MemberOf("System.Threading.TimerHolder")]
    public const string HoldTimer = ".ctor(TimerQueueTimer)";

    [MemberOf("Interop")]
    public const string RandomBytes = "GetRandomBytes(Byte*,Int32)";

    [MemberOf("System.Threading.WaitHandle")]
    public const string WaitOne = "WaitOneNoCheck(Int32,Boolean,Object,WaitHandleWaitSourceMap)";

    [MemberOf("System.Threading.WaitHandle")]
    public const string WaitAny = "WaitMultiple(ReadOnlySpan`1,Boolean,Int32)";

    [MemberOf("System.Diagnostics.DebugProvider")]
    public const string FailAssertion = "FailCore(String,String,String,String)";

    [MemberOf("System.Diagnostics.StackTrace")]
    public const string WriteStackTrace = "ToString(TraceFormat,StringBuilder)";

    [MemberOf("System.Reflection.RuntimeAssembly")]
    public const string AssemblyLocation = "get_Location()";

    [MemberOf("System.Reflection.RuntimeAssembly")]
    public const string ReferencedAssemblies = "GetReferencedAssemblies()";

    [MemberOf("System.Reflection.RtFieldInfo")]
    public const string GetFieldValue = "GetValue(Object)";

    [MemberOf("System.Reflection.RtFieldInfo")]
    public const string SetFieldValue = "SetValue(Object,Object,BindingFlags,Binder,CultureInfo)";

    [MemberOf("System.Reflection.Emit.DynamicILGenerator")]
    public const string EmitFieldInMethod = "Emit(OpCode,FieldInfo)";

    [MemberOf("System.Reflection.Emit.RuntimeILGenerator")]
    public const string EmitFieldInAssembly = "Emit(OpCode,FieldInfo) ";

    [MemberOf("System.Threading.Lock")]
    public const string TryEnterLock = "TryEnterSlow(Int32,Int32)";

    [MemberOf("System.Reflection.RuntimeAssembly")]
    public const string ReadResource = "GetManifestResourceStream(String)";

    [MemberOf("System.Threading.Thread")]
    public const string StartThread = "StartCore()";

    [MemberOf("System.Threading.ThreadPool")]
    public const string RegisterWait = "RegisterWaitForSingleObject(WaitHandle,WaitOrTimerCallback,Object,UInt32,Boolean,Boolean)";

    [MemberOf("System.Threading.Semaphore")]
    public const string ReleaseSemaphore = "ReleaseCore(Int32)";

    [MemberOf("System.Security.Cryptography.RandomNumberGeneratorImplementation", "System.Security.Cryptography")]
    public const string SecretBytes = "GetBytes(Byte*,Int32)";

    [MemberOf("System.TimeZoneInfo+CachedData")]
    public const string LocalZone = "get_Local()";

    [MemberOf("System.TimeZoneInfo+CachedData")]
    public const string KindOfZone = "GetCorrespondingKind(TimeZoneInfo)";

    [MemberOf("System.Diagnostics.DiagnosticListener+AllListenerObservable", "System.Diagnostics.DiagnosticSource")]
    public const string SubscribeToListeners = "Subscribe(IObserver`1)";

    [MemberOf("System.Transactions.TransactionManager", "System.Transactions.Local")]
    public const string TransactionTable = "get_TransactionTable()";

    [MemberOf("System.Transactions.BucketSet", "System.Transactions.Local")]
    public const string NewTransactionBucket = ".ctor(TransactionTable,Int64)";

    [MemberOf("System.Text.RegularExpressions.Regex", "System.Text.RegularExpressions")]
    public const string CompileRegex = "Compile(String,RegexTree,RegexOptions,Boolean)";

    [MemberOf("System.Reflection.RuntimeModule")]
    public const string TypesOfModule = "GetTypes()";

    [MemberOf("System.Reflection.RuntimeModule")]
    public const string DefinedTypesOfModule = "GetDefinedTypes()";

    [MemberOf("System.RuntimeType")]
    public const string NestedTypes = "GetNestedTypes(BindingFlags)";

    [MemberOf("System.RuntimeType")]
    public const string MethodsOfType = "GetMethods(BindingFlags)";

    [MemberOf("System.RuntimeType")]
    public const string MembersOfType = "GetMembers(BindingFlags)";

    [MemberOf("System.Diagnostics.Tracing.EventSource")]
    public const string NewEventSource = "Initialize(Guid,String,String[])";

    [MemberOf("System.Diagnostics.Metrics.Meter", "System.Diagnostics.DiagnosticSource")]
    public const string NewMeter = "Initialize(String,String,IEnumerable`1,Object,String)";

    [MemberOf(JsonOptions, Json)]
    public const string JsonCache = "get_CacheContext()";

    [MemberOf(JsonOptions, Json)]
    public const string JsonRootType = "GetTypeInfoForRootType(Type,Boolean)";

    [MemberOf(JsonOptions, Json)]
    public const string JsonObjectType = "get_ObjectTypeInfo()";

    // Set or called by hooks.

    [MemberOf($"{JsonOptions}+CachingContext", Json)]
    public const string NewJsonCache = ".ctor(JsonSerializerOptions,Int32)";

    [MemberOf(JsonOptions, Json)]
    public const string JsonLastRoot = "_lastTypeInfo";

    [MemberOf(JsonOptions, Json)]
    public const string JsonLastObject = "_objectTypeInfo";

    [MemberOf(MemoryData)]
    public const string HighMemoryLoad = "_highMemoryLoadThresholdBytes";

    [MemberOf(MemoryData)]
    public const string AvailableMemory = "_totalAvailableMemoryBytes";

    [MemberOf(MemoryData)]
    public const string MemoryLoad = "_memoryLoadBytes";

    [MemberOf(PlainCallback)]
    public const string QueuedCallback = "_callback";

    [MemberOf(MemoryData)]
    public const string HeapSize = "_heapSizeBytes";

    [MemberOf(MemoryData)]
    public const string CommittedMemory = "_totalCommittedBytes";

    // Patched to return a constant.

    [MemberOf("System.Marvin")]
    public const string StringHashSeed = "GenerateSeed()";

    [MemberOf("System.HashCode")]
    public const string HashCodeSeed = "GenerateGlobalSeed()";

    // Set before each run.

    [MemberOf("Microsoft.AspNetCore.Connections.CorrelationIdGenerator", "Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets")]
    public const string LastConnectionId = "_lastId";

    // Set or called by the agent.

    [MemberOf("System.Runtime.InteropServices.PosixSignalRegistration", IsWindowsOnly = true)]
    public const string HandleConsoleEvent = "HandlerRoutine(Int32)";

    [MemberOf($"{Kestrel}.KestrelServerOptions", Kestrel)]
    public const string KestrelCertificate = "DevelopmentCertificate";

    [MemberOf($"{Kestrel}.KestrelServerOptions", Kestrel)]
    public const string KestrelHasCertificate = "IsDevelopmentCertificateLoaded";

    // Reached through the accessors below.

    [MemberOf(WorkQueue)]
    public const string RunWorkItem = "DispatchWorkItem(Object,Thread)";

    [MemberOf("System.Threading.ExecutionContext")]
    public const string ResetThread = "ResetThreadPoolThread(Thread)";

    [MemberOf(Timer)]
    public const string FireTimer = "Fire(Boolean)";

    [MemberOf(Timer)]
    public const string TimerStart = "_startTicks";

    [MemberOf(Timer)]
    public const string TimerCanceled = "_canceled";

    [MemberOf("System.Threading.Thread")]
    public const string StartRoutine = "_startHelper";

    [MemberOf("System.Threading.Thread")]
    public const string NativeThread = "GetNativeHandle()";

    [MemberOf("System.Threading.Thread+StartHelper")]
    public const string NewStartRoutine = ".ctor(Delegate)";

    [MemberOf("System.Threading.Thread+StartHelper")]
    public const string RunStartRoutine = "Run()";

    [MemberOf("System.Runtime.ControlledExecution")]
    public const string AbortThread = "AbortThread(ThreadHandle)";

    private static readonly Dictionary<string, RuntimeMember> Rows = typeof(DotNetInternals).GetFields().ToDictionary(
        row => (string)row.GetRawConstantValue()!,
        row => row.GetCustomAttribute<MemberOfAttribute>()!.Named((string)row.GetRawConstantValue()!));

    public static IEnumerable<RuntimeMember> All => Rows.Values;

    /// <param name="row">One of the constants.</param>
    public static RuntimeMember Member(string row) => Rows[row];

    /// <summary>Makes a thread that has not started run something else, which gets its own start routine.</summary>
    public static void WrapStart(Thread thread, Func<Action, ThreadStart> wrap)
    {
        var field = (FieldInfo)Member(StartRoutine).Require();
        var body = ((MethodInfo)Member(RunStartRoutine).Require()).CreateDelegate<Action>(field.GetValue(thread));
        field.SetValue(thread, ((ConstructorInfo)Member(NewStartRoutine).Require()).Invoke([wrap(body)]));
    }

    /// <summary>Throws a <see cref="ThreadAbortException"/> in another thread, and waits until that has happened.</summary>
    public static void Abort(Thread thread) =>
        ((MethodInfo)Member(AbortThread).Require()).Invoke(null, [((MethodInfo)Member(NativeThread).Require()).Invoke(thread, null)]);

    /// <param name="numbers">For some of the rows of its data, the value. All others are zero.</param>
    public static GCMemoryInfo NewMemoryInfo(params (string Row, long Value)[] numbers)
    {
        var data = RuntimeHelpers.GetUninitializedObject(Member(HeapSize).Require().DeclaringType!);
        foreach (var (row, value) in numbers)
        {
            ((FieldInfo)Member(row).Require()).SetValue(data, value);
        }

        return Unsafe.As<object, GCMemoryInfo>(ref data); // that is its only field
    }

    public static object NewTransactionTable() =>
        Activator.CreateInstance(((MethodInfo)Member(TransactionTable).Require()).ReturnType, nonPublic: true)!;

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    public static extern void DispatchWorkItem([UnsafeAccessorType(WorkQueue + InCore)] object? queue, object work, Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.StaticMethod)]
    public static extern void ResetThreadPoolThread(ExecutionContext? context, Thread thread);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    public static extern void Fire([UnsafeAccessorType(Timer + InCore)] object timer, bool isThreadPool);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = QueuedCallback)]
    public static extern ref WaitCallback? CallbackOf([UnsafeAccessorType(PlainCallback + InCore)] object work);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = TimerStart)]
    public static extern ref long StartTicksOf([UnsafeAccessorType(Timer + InCore)] object timer);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = TimerCanceled)]
    public static extern ref bool IsCanceled([UnsafeAccessorType(Timer + InCore)] object timer);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = JsonLastRoot)]
    public static extern ref JsonTypeInfo? LastRootOf(JsonSerializerOptions options);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = JsonLastObject)]
    public static extern ref JsonTypeInfo? LastObjectOf(JsonSerializerOptions options);

    /// <summary>Of the one version of .NET that the playground brings along. They are not rows, so no installed .NET needs them.</summary>
    public static class OfBrowser
    {
        /// <summary>The next use of <see cref="Random.Shared"/> draws a new seed.</summary>
        public static void ForgetSharedRandom() =>
            Random.Shared.GetType().GetField("t_random", BindingFlags.Static | BindingFlags.NonPublic)!.SetValue(null, null);

        public static Func<T>? FactoryOf<T>(ThreadLocal<T> local) =>
            (Func<T>?)typeof(ThreadLocal<T>).GetField("_valueFactory", BindingFlags.Instance | BindingFlags.NonPublic)!.GetValue(local);

        [UnsafeAccessor(UnsafeAccessorKind.Method)]
        public static extern void ExecuteDirectly(Task task, Thread thread);

        [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = "t_currentTask")]
        public static extern ref Task? CurrentTask(Task? owner);
    }

    [AttributeUsage(AttributeTargets.Field)]
    private sealed class MemberOfAttribute(string type, string assembly = RuntimeMember.CoreLibrary) : Attribute
    {
        public bool IsUnixOnly { get; init; }

        public bool IsWindowsOnly { get; init; }

        /// <summary>Two rows for members with the same name differ in their trailing spaces.</summary>
        public RuntimeMember Named(string row) =>
            new(type, row.TrimEnd(), assembly) { IsUnixOnly = IsUnixOnly, IsWindowsOnly = IsWindowsOnly };
    }
}
