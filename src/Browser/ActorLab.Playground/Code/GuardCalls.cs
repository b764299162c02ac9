using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace ActorLab.Playground;

/// <summary>
/// Rewrites a reader's actors so that they call the cluster's <c>CodeGuard</c> when they enter a method, repeat a loop, may block, start
/// a thread, or read a clock or a fact of the machine. They also mark each statement there, for the line of an exception.
/// The compiler's worker does not have that class, so it is referred to by name.
/// </summary>
public static class GuardCalls
{
    /// <returns>The cluster's assembly.</returns>
    public static AssemblyNameReference AddTo(ModuleDefinition module)
    {
        var cluster = new AssemblyNameReference("ActorLab.BrowserCluster", typeof(GuardCalls).Assembly.GetName().Version);
        module.AssemblyReferences.Add(cluster);
        var guard = new TypeReference(cluster.Name, "CodeGuard", module, cluster);
        var blocks = module.GetTypeReferences().Any(type => type.FullName == typeof(Waits).FullName);
        var returns = blocks ? new TypeReference(cluster.Name, "ThreadReturns", module, cluster) : null;
        foreach (var method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody))
        {
            Guard(method, guard, returns);
        }

        ReplacedCalls.Redirect(module, cluster);
        return cluster;
    }

    private static void Guard(MethodDefinition method, TypeReference guard, TypeReference? returns)
    {
        var points = method.DebugInformation.SequencePoints.Where(point => !point.IsHidden).ToList();
        if (points.Count == 0)
        {
            return;
        }

        var body = method.Body;
        var types = method.Module.TypeSystem;
        var calls = new List<(Instruction Before, string Check, SequencePoint Place)>();
        foreach (var instruction in body.Instructions)
        {
            if (CheckFor(instruction) is { } check)
            {
                calls.Add((instruction, check, points.FindLast(point => point.Offset <= instruction.Offset) ?? points[0]));
            }
        }

        calls.Add((body.Instructions[0], "Enter", points[0]));

        // Akka also calls an actor's properties, such as its Timers.
        if (!method.IsSpecialName)
        {
            var firstStatement = points.Find(IsStatement);
            calls.Add((body.Instructions[0], "MayHandle", firstStatement ?? points[0]));
        }

        var marks = MarksOf(body, points);
        var returnChecks = returns is null ? [] : ReturnChecksOf(method, points);
        body.SimplifyMacros();
        foreach (var read in body.Instructions.Where(ReadsFactOfMachine).ToList())
        {
            var fact = ((MethodReference)read.Operand).ReturnType;
            var vary = new MethodReference("Vary", fact, guard) { Parameters = { new(fact) } };
            body.GetILProcessor().InsertAfter(read, Instruction.Create(OpCodes.Call, vary));
        }

        foreach (var (before, check) in returnChecks)
        {
            Rewriting.CallBefore(body.GetILProcessor(), before, new MethodReference(check, types.Void, returns));
        }

        var statement = new FieldReference("Statement", types.String, guard);
        foreach (var (before, place) in marks)
        {
            Rewriting.StoreBefore(body.GetILProcessor(), before, statement, $"{place.StartLine} {place.Document.Url}");
        }

        foreach (var (before, check, place) in calls)
        {
            var called = new MethodReference(check, types.Void, guard) { Parameters = { new(types.String), new(types.Int32) } };
            Rewriting.CallBefore(body.GetILProcessor(), before, called, place.Document.Url, place.StartLine);
        }
    }

    /// <summary>A brace has a sequence point too.</summary>
    private static bool IsStatement(SequencePoint point) => point.EndLine > point.StartLine || point.EndColumn > point.StartColumn + 1;

    private static List<(Instruction Before, string Check)> ReturnChecksOf(MethodDefinition method, List<SequencePoint> points)
    {
        // Akka may read an actor's properties after its handler has returned.
        var starts = points.Where(point => IsStatement(point) && !method.IsGetter).Select(point => point.Offset).ToHashSet();
        return
        [
            .. from instruction in method.Body.Instructions
               let check = starts.Contains(instruction.Offset) ? "BeginStatement" : ThreadCalls.ReturnCheckFor(instruction, method)
               where check is not null
               select (instruction, check),
        ];
    }

    /// <summary>A statement is marked where it begins, and again after a call or an await, during which other code has run.</summary>
    private static List<(Instruction Before, SequencePoint Place)> MarksOf(MethodBody body, List<SequencePoint> points)
    {
        var marks = new List<(Instruction, SequencePoint)>();
        var starts = points.DistinctBy(point => point.Offset).ToDictionary(point => point.Offset);
        SequencePoint? current = null;
        foreach (var instruction in body.Instructions)
        {
            var isAfterCall = instruction.Previous?.OpCode.FlowControl == FlowControl.Call && instruction.OpCode.Code != Code.Ret;
            var begins = starts.TryGetValue(instruction.Offset, out var point);
            current = point ?? current;
            var endsAwait = instruction.Operand is MethodReference { Name: "GetResult", DeclaringType.IsValueType: true }
                && instruction.Previous?.OpCode.OpCodeType != OpCodeType.Prefix;
            if (current is not null && (begins || isAfterCall || endsAwait) && instruction.OpCode.Code != Code.Nop)
            {
                marks.Add((instruction, current));
            }
        }

        return marks;
    }

    private static bool ReadsFactOfMachine(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference method }
        && (method.DeclaringType.FullName, method.Name)
            is ("System.Environment", "get_CurrentManagedThreadId" or "get_ProcessId" or "get_ProcessorCount" or "get_WorkingSet")
            or ("System.Environment", "get_MachineName" or "get_UserName" or "get_ProcessPath")
            or ("System.Threading.Thread", "get_ManagedThreadId" or "get_Name" or "GetCurrentProcessorId")
            or ("System.Threading.Tasks.Task", "get_Id")
            or ("System.Object" or "System.String" or "System.HashCode", "GetHashCode" or "Combine" or "ToHashCode")
            or ("System.GC", "GetTotalMemory" or "GetTotalAllocatedBytes" or "GetAllocatedBytesForCurrentThread" or "CollectionCount")
            or ("System.Runtime.InteropServices.RuntimeInformation", "get_OSDescription" or "get_FrameworkDescription")
            or ("System.Net.Dns", "GetHostName");

    private static string? CheckFor(Instruction instruction) => instruction.Operand switch
    {
        Instruction target when target.Offset <= instruction.Offset => "Repeat",
        _ when instruction.Previous?.OpCode.OpCodeType == OpCodeType.Prefix => null,
        MethodReference { Name: "Start" or "UnsafeStart", DeclaringType.FullName: "System.Threading.Thread" } => "StartThread",
        MethodReference { Name: "Wait" or "WaitAll" or "WaitAny" or "WaitOne" or "Sleep" or "get_Result" or "GetResult" } => "MayBlock",
        MethodReference { DeclaringType.Name: nameof(Waits) } => "MayBlock",
        MethodReference { Name: "ReadLine" or "ReadKey" or "Read" or "get_In", DeclaringType.FullName: "System.Console" } => "MayBlock",
        MethodReference method when ReplacedCalls.OwnerOf(method) is not null => "MayBlock",
        MethodReference { Name: "get_Value", DeclaringType.Name: "Lazy`1" } => "MayBlock",
        _ when ThreadCalls.UsesLock(instruction) => "MayBlock",
        MethodReference { DeclaringType.FullName: "System.Diagnostics.Stopwatch" } => "ReadClock",
        MethodReference { Name: "get_Now" or "get_UtcNow" or "GetUtcNow" or "get_TickCount" or "get_TickCount64" } => "ReadClock",
        _ => null,
    };
}
