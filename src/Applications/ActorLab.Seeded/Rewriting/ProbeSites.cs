using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Finds the places for probes in one method of the user's.</summary>
/// <param name="method">It has code.</param>
/// <param name="isProbedCall">See <see cref="ProbePlan.IsProbedCall"/>.</param>
/// <param name="callLines">Shared by the methods of an assembly.</param>
internal sealed class ProbeSites(MethodDefinition method, Func<Callee, bool> isProbedCall, CallLines callLines)
{
    private readonly IDictionary<Instruction, SequencePoint> _points = method.DebugInformation.GetSequencePointMapping();
    private readonly List<(Instruction At, ProbeSite Site)> _sites = [];
    private readonly string _name = NameOf(method);

    /// <summary>The fields in which C# keeps the arguments of an asynchronous method.</summary>
    public static IEnumerable<FieldDefinition> ArgumentsKeptBy(TypeDefinition machine) =>
        machine.Fields.Where(field => !field.IsStatic && !field.Name.Contains('<'));

    /// <summary>Whether it is the body of an asynchronous method or an iterator of C#.</summary>
    public static bool IsOfStateMachine(MethodDefinition method) =>
        method.Name == "MoveNext" && method.DeclaringType.Fields.Any(field => field.Name == "<>1__state");

    /// <summary>Of several probes at one instruction, the one that should run first comes last.</summary>
    public List<(Instruction At, ProbeSite Site)> All()
    {
        var visible = _points.Where(one => !one.Value.IsHidden).OrderBy(one => one.Key.Offset).ToList();
        if (visible.Count == 0 || LineOf(visible[0].Value).IsGenerated())
        {
            return [];
        }

        AddCallsAndAwaits();
        AddHandlers(LineOf(visible[0].Value));
        if (MayHandle())
        {
            var names = IsOfStateMachine(method)
                ? ArgumentsKeptBy(method.DeclaringType).Select(field => field.Name)
                : method.Parameters.Select(parameter => parameter.Name);
            _sites.Add((visible[0].Key, new(ProbeKind.Entry, _name, LineOf(visible[0].Value)) { Parameters = [.. names] }));
        }

        return _sites;
    }

    private static SourceLine LineOf(SequencePoint point) => new(point.Document.Url, point.StartLine);

    private static string NameOf(MethodDefinition method)
    {
        var types = new List<string>();
        for (var type = method.DeclaringType; type is not null; type = type.DeclaringType)
        {
            types.Add(PlainName(type));
        }

        return Caller.NameOf(method.Name, types) is var name and not "Program.Main" ? name : "";
    }

    private static string PlainName(TypeReference type) => type.Name.Split('`')[0];

    private static MethodReference? CalledBy(Instruction? one) =>
        one?.OpCode.Code is Code.Call or Code.Callvirt ? (MethodReference)one.Operand : null;

    private static bool IsOfGrpc(TypeReference type) =>
        type.Namespace == "Grpc.Core" && PlainName(type).EndsWith("Call", StringComparison.Ordinal);

    private static bool BeginsAwait(MethodReference called) =>
        called.Name == "get_IsCompleted" && PlainName(called.DeclaringType).EndsWith("Awaiter", StringComparison.Ordinal);

    private static bool IsPartOfAwait(MethodReference called) => called.Name is "GetAwaiter" or "ConfigureAwait";

    private static bool GivesItem(MethodReference? called) => called is not null && (called.Name == "MoveNextAsync"
        || PlainName(called.DeclaringType) is "ChannelReader" or "IAsyncStreamReader" or "AsyncStreamReaderExtensions");

    /// <summary>Only the method's definition has their names, and its assembly may be missing.</summary>
    private static IEnumerable<string> ParametersOf(MethodReference called)
    {
        var found = MetadataResolver.GetMethod(called.DeclaringType.Resolve().Methods, called.GetElementMethod());
        var isExtension = found?.CustomAttributes.Any(one => one.AttributeType.Name == "ExtensionAttribute") == true;
        return (found ?? called).Parameters
            .Select(one => one.IsOptional || (isExtension && one.Index == 0) ? ProbeSite.Optional + one.Name : one.Name);
    }

    private static TaskUse UseOf(Instruction call)
    {
        var next = call.Next;
        if (next.OpCode == OpCodes.Pop)
        {
            return TaskUse.Dropped;
        }

        // A task that is a struct goes through a variable first, and ConfigureAwait has an argument.
        if (next.OpCode.Name.StartsWith("stloc", StringComparison.Ordinal) && next.Next.OpCode.Code is Code.Ldloca or Code.Ldloca_S)
        {
            next = next.Next.Next;
        }

        if (next.OpCode.Name.StartsWith("ldc", StringComparison.Ordinal))
        {
            next = next.Next;
        }

        return CalledBy(next) is { } called && IsPartOfAwait(called) ? TaskUse.Awaited : TaskUse.Kept;
    }

    /// <summary>A lambda that returns a truth value only decides whether a handler applies.</summary>
    private bool MayHandle() =>
        (method.HasParameters || method.Name == "MoveNext" || method.ReturnType.Namespace == "System.Threading.Tasks")
        && !method.IsSpecialName && !(method.Name.StartsWith('<') && method.ReturnType.MetadataType == MetadataType.Boolean);

    private void AddCallsAndAwaits()
    {
        var isOfMachine = IsOfStateMachine(method);
        SequencePoint? statement = null;
        MethodReference? awaited = null;
        foreach (var one in method.Body.Instructions)
        {
            if (_points.TryGetValue(one, out var point) && !point.IsHidden)
            {
                statement = point;
            }

            if (statement is null || CalledBy(one) is not { } called || one.Previous?.OpCode.OpCodeType == OpCodeType.Prefix)
            {
                continue;
            }

            if (isOfMachine && BeginsAwait(called))
            {
                _sites.Add((one, new(GivesItem(awaited) ? ProbeKind.AwaitItem : ProbeKind.Await, _name, LineOf(statement))));
            }
            else if (isOfMachine && called.Name == "SetResult" && IsOfService(called))
            {
                _sites.Add((one, new(ProbeKind.ServiceEnd, _name, LineOf(statement))));
            }
            else if (CalleeOf(called) is var callee && isProbedCall(callee))
            {
                var site = SiteOf(called, callLines.Of(called, statement));
                _sites.Add((one, site with { Use = callee.IsAsynchronous ? UseOf(one) : TaskUse.NoTask }));
            }

            if (!IsPartOfAwait(called))
            {
                awaited = called;
            }
        }
    }

    private bool IsOfService(MethodReference called) => called.DeclaringType.Name == "AsyncTaskMethodBuilder"
        && method.DeclaringType is { DeclaringType.BaseType.Name: "BackgroundService" } machine
        && machine.Name.StartsWith("<ExecuteAsync>", StringComparison.Ordinal);

    private Callee CalleeOf(MethodReference called)
    {
        var type = called.DeclaringType.GetElementType();
        var outermost = type;
        while (outermost.DeclaringType is { } outer)
        {
            outermost = outer;
        }

        var isOfGrpc = IsOfGrpc(called.ReturnType);
        var isTask = called.ReturnType.Namespace == "System.Threading.Tasks" && PlainName(called.ReturnType) is "Task" or "ValueTask";
        var isBoundary = isOfGrpc || type is not TypeDefinition { IsInterface: false };
        return new(outermost.Namespace, PlainName(type), called.Name, isTask || isOfGrpc, isBoundary);
    }

    private ProbeSite SiteOf(MethodReference called, SourceLine line) => new(ProbeKind.Call, _name, line)
    {
        Callee = $"{PlainName(called.DeclaringType)}.{called.Name}"
            + (called is GenericInstanceMethod { GenericArguments: [var first, ..] } ? $"<{first.Name}>" : ""),
        Parameters = [.. ParametersOf(called)],
    };

    /// <summary>The compiler's own handlers have no lines. That of an asynchronous method hands the exception to its task.</summary>
    private void AddHandlers(SourceLine first)
    {
        foreach (var handler in method.Body.ExceptionHandlers.Where(one => one.CatchType is not null || one.FilterStart is not null))
        {
            var code = method.Body.Instructions.SkipWhile(one => one != (handler.FilterStart ?? handler.HandlerStart))
                .TakeWhile(one => one != handler.HandlerEnd).ToList();
            if (code.Find(one => _points.TryGetValue(one, out var point) && !point.IsHidden) is { } visible)
            {
                _sites.Add((handler.HandlerStart, new(ProbeKind.Catch, _name, LineOf(_points[visible]))));
            }
            else if (IsOfStateMachine(method) && code.Exists(one => CalledBy(one)?.Name == "SetException"))
            {
                _sites.Add((handler.HandlerStart, new(ProbeKind.Failure, _name, first)));
            }
        }
    }
}
