using System.Diagnostics;
using Mono.Cecil;
using Mono.Cecil.Cil;
using static Mono.Cecil.Cil.Instruction;

namespace ActorLab.Seeded;

/// <summary>
/// Writes probes into the methods of one assembly. In the user's code, each is <c>follower = GetData(site)</c>, and then
/// <c>if (follower != null) SetData(Values, [follower, values])</c>. The methods must have no short forms of instructions.
/// </summary>
internal sealed class ProbeCode(ModuleDefinition module)
{
    private readonly MethodReference _get = module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.GetData)));
    private readonly MethodReference _set = module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.SetData)));
    private readonly MethodReference _break = module.ImportReference(typeof(Debugger).GetMethod(nameof(Debugger.Break)));

    public void AddEntry(MethodDefinition method) => Surround(
        method.Body, method.Body.Instructions[0], Set(Probes.NameOf(method.Name), [[Create(OpCodes.Ldarg_0)], .. ArgumentsOf(method)]), []);

    public void AddExits(MethodDefinition method)
    {
        var body = method.Body;
        var result = method.ReturnType.MetadataType == MetadataType.Void ? null : NewVariable(body, module.TypeSystem.Object);
        foreach (var exit in body.Instructions.Where(instruction => instruction.OpCode == OpCodes.Ret).ToList())
        {
            List<Instruction> keepsResult = [];
            List<List<Instruction>> values = [[Create(OpCodes.Ldarg_0)], .. ArgumentsOf(method)];
            if (result is not null)
            {
                keepsResult = [.. Boxed(method.ReturnType, Create(OpCodes.Dup)), Create(OpCodes.Stloc, result)];
                values.Add([Create(OpCodes.Ldloc, result)]);
            }

            Surround(body, exit, [.. keepsResult, .. Set(Probes.NameOfExit(method.Name), values)], []);
        }
    }

    public void AddToUsers(MethodDefinition method, List<(Instruction At, ProbeSite Site)> sites)
    {
        var body = method.Body;
        var follower = NewVariable(body, module.TypeSystem.Object);
        FieldReference? waiting = null;
        foreach (var (at, site) in sites)
        {
            List<Instruction> asks =
                [Create(OpCodes.Ldstr, Probes.NameOf(site)), Create(OpCodes.Call, _get), Create(OpCodes.Stloc, follower)];
            switch (site.Kind)
            {
                case ProbeKind.Entry:
                    List<Instruction> asString = [Create(OpCodes.Ldloc, follower), Create(OpCodes.Isinst, module.TypeSystem.String)];
                    var stops = IfNotNull(asString, [Create(OpCodes.Call, _break)]);
                    Surround(body, at, [.. asks, .. If(follower, [.. Tell(follower, Probes.Values, ArgumentsOf(method)), .. stops])], []);
                    break;
                case ProbeKind.Call:
                    var called = (MethodReference)at.Operand;
                    var before = If(follower, TellArguments(body, follower, called));
                    Surround(body, at, [.. asks, .. before], If(follower, TellResult(body, follower, called)));
                    break;
                case ProbeKind.Await or ProbeKind.AwaitItem:
                    waiting ??= AddField(method.DeclaringType);
                    AddToAwait(body, at, asks, follower, waiting);
                    break;
                case ProbeKind.Catch or ProbeKind.Failure:
                    Surround(body, at, [.. asks, .. If(follower, TellTop(body, follower, Probes.Values, module.TypeSystem.Object))], []);
                    break;
                default:
                    Surround(body, at, asks, []);
                    break;
            }
        }
    }

    /// <summary>The probe takes the instruction's place, so that jumps, handlers and line numbers lead to it.</summary>
    private static void Surround(MethodBody body, Instruction site, List<Instruction> before, List<Instruction> after)
    {
        var original = Create(OpCodes.Nop);
        (original.OpCode, original.Operand) = (site.OpCode, site.Operand);
        (site.OpCode, site.Operand) = (OpCodes.Nop, null);
        var place = body.Instructions.IndexOf(site);
        foreach (var added in before.Append(original).Concat(after))
        {
            body.Instructions.Insert(++place, added);
        }
    }

    private static List<Instruction> If(VariableDefinition notNull, List<Instruction> then) =>
        IfNotNull([Create(OpCodes.Ldloc, notNull)], then);

    private static List<Instruction> IfNotNull(List<Instruction> loads, List<Instruction> then)
    {
        var end = Create(OpCodes.Nop);
        return [.. loads, Create(OpCodes.Brfalse, end), .. then, end];
    }

    private static VariableDefinition NewVariable(MethodBody body, TypeReference type)
    {
        body.Variables.Add(new VariableDefinition(type));
        return body.Variables[^1];
    }

    /// <summary>Code that puts a value on the stack as an object, or null if it cannot be one.</summary>
    private static List<Instruction> Boxed(TypeReference type, params Instruction[] loads) =>
        !type.CanBeBoxed() ? [Create(OpCodes.Ldnull)]
        : type.IsValueType || type.IsGenericParameter ? [.. loads, Create(OpCodes.Box, type)]
        : [.. loads];

    private static IEnumerable<List<Instruction>> ArgumentsOf(MethodDefinition method) => ProbeSites.IsOfStateMachine(method)
        ? ProbeSites.ArgumentsKeptBy(method.DeclaringType)
            .Select(field => Boxed(field.FieldType, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldfld, field.OfThis())))
        : method.Parameters.Select(parameter => Boxed(parameter.ParameterType, Create(OpCodes.Ldarg, parameter)));

    /// <summary>A variable does not outlast an <c>await</c>, so the follower waits in a field of the state machine.</summary>
    private FieldReference AddField(TypeDefinition machine)
    {
        machine.Fields.Add(new FieldDefinition("<>follower", FieldAttributes.Private, module.TypeSystem.Object));
        return machine.Fields[^1].OfThis();
    }

    /// <summary>An <c>await</c> first asks <c>IsCompleted</c>, and calls <c>GetResult</c> when the method goes on.</summary>
    private void AddToAwait(MethodBody body, Instruction at, List<Instruction> asks, VariableDefinition follower, FieldReference waiting)
    {
        var end = at;
        while (end is not (null or { Operand: MethodReference { Name: "GetResult" } }))
        {
            end = end.Next;
        }

        if (end is not null && end.Previous.OpCode.OpCodeType != OpCodeType.Prefix)
        {
            List<Instruction> recalls = [Create(OpCodes.Ldarg_0), Create(OpCodes.Ldfld, waiting), Create(OpCodes.Stloc, follower)];
            Surround(body, end, [.. recalls, .. If(follower, Tell(follower, Probes.Values, []))], []);
            Surround(body, at, [.. asks, Create(OpCodes.Ldarg_0), Create(OpCodes.Ldloc, follower), Create(OpCodes.Stfld, waiting)], []);
        }
    }

    /// <summary>The arguments are on the stack, so they are moved into variables, and back.</summary>
    private List<Instruction> TellArguments(MethodBody body, VariableDefinition follower, MethodReference called)
    {
        var hasTarget = called.HasThis && !called.DeclaringType.IsValueType;
        var types = called.Parameters.Select(parameter => parameter.ParameterType.AsSeenIn(called));
        var kept = (hasTarget ? types.Prepend(called.DeclaringType) : types).Select(type => NewVariable(body, type)).ToList();
        var values = kept.Select(one => Boxed(one.VariableType, Create(OpCodes.Ldloc, one)));
        return
        [
            .. Enumerable.Reverse(kept).Select(one => Create(OpCodes.Stloc, one)),
            .. Tell(follower, Probes.Values, hasTarget ? values : values.Prepend([Create(OpCodes.Ldnull)])),
            .. kept.Select(one => Create(OpCodes.Ldloc, one)),
        ];
    }

    private List<Instruction> TellResult(MethodBody body, VariableDefinition follower, MethodReference called) =>
        called.ReturnType.AsSeenIn(called) is var type && type.CanBeBoxed()
            ? TellTop(body, follower, Probes.Result, type)
            : Tell(follower, Probes.Result, []);

    /// <summary>Tells the value on top of the stack, and leaves it there.</summary>
    private List<Instruction> TellTop(MethodBody body, VariableDefinition follower, string name, TypeReference type)
    {
        var copy = NewVariable(body, module.TypeSystem.Object);
        return [.. Boxed(type, Create(OpCodes.Dup)), Create(OpCodes.Stloc, copy), .. Tell(follower, name, [[Create(OpCodes.Ldloc, copy)]])];
    }

    private List<Instruction> Tell(VariableDefinition follower, string name, IEnumerable<List<Instruction>> values) =>
        Set(name, [[Create(OpCodes.Ldloc, follower)], .. values]);

    private List<Instruction> Set(string name, List<List<Instruction>> values) =>
    [
        Create(OpCodes.Ldstr, name), Create(OpCodes.Ldc_I4, values.Count), Create(OpCodes.Newarr, module.TypeSystem.Object),
        .. values.SelectMany((loads, place) =>
            (Instruction[])[Create(OpCodes.Dup), Create(OpCodes.Ldc_I4, place), .. loads, Create(OpCodes.Stelem_Ref)]),
        Create(OpCodes.Call, _set),
    ];
}
