using System.Reflection;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>
/// Reads from some methods what they do with each field. A field holds state if they both change it and read it. A metric is only
/// changed, and a table is only read. Filling a cache with a function of its key is no change, because each node would do the same.
/// </summary>
internal sealed partial class FieldUses(MethodBase[] methods)
{
    private static readonly string[] Readers =
        ["get_", "Contains", "TryGetValue", "GetValueOrDefault", "GetEnumerator", "ToString", "ToArray", "IndexOf", "Read", "Ensure"];

    private static readonly string[] Writers =
        ["set_", "Add", "TryAdd", "Enqueue", "Push", "Increment", "Decrement", "Exchange", "Write", "Clear", "Remove"];

    private static readonly string[] Removers = ["Remove", "TryRemove", "Dequeue", "TryDequeue", "Pop", "TryPop", "Take", "TryTake"];

    /// <summary>Objects of these libraries, and of these types, keep state that <see cref="FieldContents"/> cannot read.</summary>
    private static readonly string[] NamespacesWithHiddenState =
        ["System.Threading.RateLimiting", "System.Threading.Tasks.Dataflow", "System.Reactive.Subjects"];

    private static readonly string[] TypesWithHiddenState =
    [
        "Stopwatch", "MemoryStream", "DataTable", "DataSet", "Mutex", "AutoResetEvent", "ManualResetEvent", "ManualResetEventSlim",
        "CountdownEvent", "Barrier", "CancellationTokenSource", "TaskCompletionSource", "TaskCompletionSource`1",
    ];

    private readonly ILookup<MemberInfo?, Instruction> _uses =
        methods.SelectMany(Instruction.AllOf).Where(step => step.Member is not null).ToLookup(step => step.Member);

    [Flags]
    private enum Use
    {
        None = 0,
        Reads = 1,
        Changes = 2,

        /// <summary>Its new value is computed from its old one.</summary>
        Counts = 4,

        /// <summary>Items are taken out of it.</summary>
        Removes = 8,
    }

    public IEnumerable<MethodBase> Methods => methods;

    public static bool ReadsNodeIdentity(Instruction step) => step.Member?.DeclaringType == typeof(NodeId)
        || step.Member?.Name is "get_SelfAddress" or "get_SelfUniqueAddress" or "get_SelfMember" or "get_SelfRoles" or "get_DefaultAddress";

    public IEnumerable<MethodBase> MethodsWith(FieldInfo field) => _uses[field].Select(step => step.Method);

    public IEnumerable<Instruction> Of(MemberInfo? member) => _uses[member];

    public bool HasUnseenCallers(MethodBase method) => method.IsVirtual || !_uses.Contains(method);

    public bool HoldsState(FieldInfo field) => UseOf(field).HasFlag(Use.Reads | Use.Changes);

    /// <summary>Whether it holds state that may come and go between two looks at its contents, as in a set of locks.</summary>
    public bool HoldsPassingState(FieldInfo field) => HidesState(field) || IsSetAndReset(field)
        || (UseOf(field).HasFlag(Use.Reads | Use.Changes | Use.Removes) && !FieldContents.IsPerNode(field.FieldType));

    /// <summary>Whether it is a counter without a first value. Anything but zero in it then shows a change.</summary>
    public bool CountsFromZero(FieldInfo field) => field.FieldType.IsPrimitive && UseOf(field).HasFlag(Use.Counts)
        && !(field.DeclaringType!.TypeInitializer is { } first && Instruction.AllOf(first).Any(step => step.Member == field));

    /// <summary>Whether it is changed by a method that knows which node it runs on, or whose caller does.</summary>
    public bool IsChangedForOneNode(FieldInfo field) => UseOf(field).HasFlag(Use.Changes) && MethodsWith(field)
        .SelectMany(method => _uses[method].Select(call => call.Method).Append(method))
        .SelectMany(Instruction.AllOf).Any(ReadsNodeIdentity);

    /// <summary>The application's static fields that hold state, or objects with state.</summary>
    public List<FieldInfo> SuspectStatics()
    {
        var fields = _uses.Select(use => use.Key).OfType<FieldInfo>().Where(field => ApplicationCode.Owns(field.DeclaringType)).ToList();
        var members = fields.Where(field => !field.IsStatic).ToLookup(field => field.DeclaringType!);
        return fields.FindAll(field => field.IsStatic && IsApplications(field)
            && (HoldsState(field) || HidesState(field) || MayHold(field.FieldType, [])));

        bool MayHold(Type type, HashSet<Type> seen) => seen.Count < 1000 && seen.Add(type)
            && ((ApplicationCode.Owns(type) && members.Any(ofType => AreRelated(ofType.Key, type) && ofType.Any(HoldsState)))
                || PartsOf(type).Any(part => MayHold(part, seen)));

        static bool AreRelated(Type one, Type other) => one.IsAssignableTo(other) || other.IsAssignableTo(one);

        static IEnumerable<Type> PartsOf(Type type) =>
            type.HasElementType ? [type.GetElementType()!] : type.GenericTypeArguments.Concat(FieldContents.FieldsOf(type).Select(TypeOf));

        static Type TypeOf(FieldInfo field) => field.FieldType;
    }

    /// <summary>Whether the field is not the compiler's, a thread's or a test class's.</summary>
    private static bool IsApplications(FieldInfo field) =>
        field.DeclaringType is { } type && (!type.ContainsGenericParameters || ApplicationCode.IsInProject(type))
        && !type.IsDefined(typeof(CompilerGeneratedAttribute))
        && !field.IsDefined(typeof(ThreadStaticAttribute))
        && !ApplicationCode.IsTest(type);

    /// <summary>These exist to pass items or permits between their users, and show no contents.</summary>
    private static bool IsSynchronizer(Type type) =>
        type == typeof(SemaphoreSlim) || type == typeof(Semaphore) || type.Namespace == typeof(Channel).Namespace;

    private static bool IsHashOfBytes(MethodBase callee) => callee is { Name: "HashData", IsStatic: true };

    private static bool IsStore(Instruction step) => step.Is("stsfld", "stfld");

    private static bool IsNamed(MemberInfo callee, string[] names) =>
        names.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal));

    /// <summary>Every process gets the same numbers from <c>new Random(42)</c>, but nodes that share it get different ones.</summary>
    private static bool IsSeededRandom(FieldInfo field) =>
        field.FieldType == typeof(Random) && field.DeclaringType!.TypeInitializer is { } initializer
        && Instruction.AllOf(initializer) is var body
        && body.Any(store => store.Is("stsfld") && store.Member == field && store.Index >= 2 && body[store.Index - 2].Is("ldc"));

    /// <summary>Whether it holds a library's object with state, such as a rate limiter, that is not only logged.</summary>
    private bool HidesState(FieldInfo field)
    {
        var type = field.FieldType;
        var isStateful = NamespacesWithHiddenState.Contains(type.Namespace) || TypesWithHiddenState.Contains(type.Name);
        return IsSynchronizer(type) || IsReconfigured(field)
            || (field.IsStatic && ApplicationCode.IsInProject(field.DeclaringType) && (isStateful || IsSeededRandom(field))
                && _uses[field].Any(load => load.Is("ldsfld") && !(load.Consumer() is var (call, _) && IsOnlyLogged(call))));
    }

    /// <summary>Recognises a setter that is reached through a library's static object, such as the headers of an HTTP client.</summary>
    private bool IsReconfigured(FieldInfo field)
    {
        return field.IsStatic && ApplicationCode.IsInProject(field.DeclaringType) && !ApplicationCode.Owns(field.FieldType)
            && !FieldContents.IsContainer(field.FieldType) && !field.FieldType.Name.StartsWith("AsyncLocal", StringComparison.Ordinal)
            && !field.FieldType.Name.StartsWith("ThreadLocal", StringComparison.Ordinal)
            && _uses[field].Any(load => load.Is("ldsfld") && !load.Method.IsConstructor && LeadsToSetter(load));

        static bool LeadsToSetter(Instruction load) => load.Consumer() is ({ Member: MethodInfo { IsStatic: false } callee } call, true)
            && (IsNamed(callee, ["set_"]) || (load.Member is MethodInfo && IsNamed(callee, Writers))
                || (IsNamed(callee, ["get_"]) && LeadsToSetter(call)));
    }

    /// <summary>Recognises a flag or a count that is changed in several places, such as before and after some work.</summary>
    private bool IsSetAndReset(FieldInfo field) =>
        field.FieldType.IsPrimitive && HoldsState(field) && _uses[field].Count(step => IsStore(step) || step.Is("ldsflda")) > 1;

    /// <summary>A project that sets fields or properties by reflection may set any of its own that is not read-only.</summary>
    private bool IsSetByReflection(FieldInfo field) => !field.IsInitOnly && ApplicationCode.IsInProject(field.DeclaringType)
        && ReflectedCode.Setters.SelectMany(setter => _uses[setter]).Any(call => ApplicationCode.IsInProject(call.Method.DeclaringType));

    private Use UseOf(FieldInfo field)
    {
        if (_uses[field].All(UsesBufferPool))
        {
            return Use.None;
        }

        var all = IsSetByReflection(field) ? Use.Changes : Use.None;
        foreach (var step in _uses[field])
        {
            if (!field.IsStatic && step.Method.IsConstructor && step.Method.DeclaringType == field.DeclaringType)
            {
                continue;
            }

            if (IsOneTimeSetUp(step))
            {
                all |= Use.Reads;
                continue;
            }

            if (IsStore(step))
            {
                all |= IsInitialization(step) ? Use.None : Use.Changes;
                continue;
            }

            // A loaded number is a copy, and the application's own objects change only through their fields.
            var use = Follow(step, field, []);
            var canChange = step.Is("ldsflda", "ldflda") || FieldContents.IsContainer(field.FieldType);
            all |= canChange ? use : use & ~Use.Changes;
        }

        return all;
    }

    /// <summary>What happens to the value that an instruction pushes, through variables, other fields and returns.</summary>
    private Use Follow(Instruction source, FieldInfo field, HashSet<(Instruction, int)> seen, int above = 0)
    {
        // An expression tree hands the value to code that this cannot follow, such as an actor's constructor.
        if (source.Is("ldtoken"))
        {
            return Use.Reads | Use.Changes;
        }

        if (!seen.Add((source, above)) || source.Consumer(above) is not var (step, isFirst))
        {
            return Use.None;
        }

        return step switch
        {
            _ when step.Is("pop") || step.Member?.DeclaringType == typeof(Monitor) => Use.None,
            _ when step.Is("dup") => Follow(step, field, seen) | Follow(step, field, seen, above: 1),
            _ when step.Is("add", "sub", "conv", "castclass", "isinst") => Follow(step, field, seen),
            _ when step.Is("stloc") =>
                FollowAll(Instruction.AllOf(step.Method).Where(load => load.Is("ldloc") && load.Number == step.Number)),
            _ when step.Is("ret") => FollowAll(_uses[step.Method]) | (HasUnseenCallers(step.Method) ? Use.Reads : Use.None),
            _ when IsNumber(field) && LabelsMadeBy(step) is { } labels => FollowAll(labels) == Use.None ? Use.None : Use.Reads,
            _ when step.Is("stelem") && !isFirst => Use.Reads | Use.Changes, // as in the arguments of Props.Create
            _ when step.Is("stelem", "stind") => isFirst ? Use.Changes : Use.Reads,
            _ when step.Is("ldelema") => Use.Reads | Use.Changes,
            _ when IsStore(step) && step.Member == field => Use.Counts,
            _ when IsStore(step) => Use.Reads | FollowAll(_uses[step.Member]),
            { Member: MethodBase callee } => UseByCall(step, callee, isFirst, field, seen),
            _ => Use.Reads,
        };

        Use FollowAll(IEnumerable<Instruction> loads) => loads.Aggregate(Use.None, (all, load) => all | Follow(load, field, seen));
    }

    private Use UseByCall(Instruction call, MethodBase callee, bool isFirst, FieldInfo field, HashSet<(Instruction, int)> seen)
    {
        if (callee.Name is "op_Addition" or "op_Increment" || (callee.Name == "get_Value" && FieldContents.IsLazy(callee.DeclaringType!)))
        {
            return Follow(call, field, seen);
        }

        if (ApplicationCode.Owns(callee.DeclaringType) || ApplicationCode.IsRegistration(callee))
        {
            return Use.Reads | Use.Changes;
        }

        if (!isFirst || callee.DeclaringType == typeof(Enumerable) || IsHashOfBytes(callee) || IsNamed(callee, Readers)
            || FillsCache(call, callee, field))
        {
            return Use.Reads;
        }

        var isAnswerUsed = !IsNamed(callee, Writers) || Follow(call, field, seen) != Use.None;
        var counts = callee.DeclaringType == typeof(Interlocked) && callee.Name is "Increment" or "Decrement" or "Add";
        var removes = IsNamed(callee, Removers) && !callee.IsStatic && !IsReadOnly(callee.DeclaringType!);
        return Use.Changes | (isAnswerUsed ? Use.Reads : Use.None) | (counts ? Use.Counts : Use.None) | (removes ? Use.Removes : Use.None);
    }
}
