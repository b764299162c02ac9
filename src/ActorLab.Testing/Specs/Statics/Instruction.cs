using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace ActorLab.Testing;

/// <summary>One instruction of a loaded method.</summary>
/// <param name="Method">The method that has it.</param>
/// <param name="Index">Its place in that method.</param>
/// <param name="Offset">The same in bytes.</param>
/// <param name="Code">What it does.</param>
/// <param name="Number">The offset to which it jumps, or the local variable that it uses.</param>
/// <param name="Member">
/// The field or method that it uses, or the type of a <c>constrained.</c> prefix. A call of an automatic property's setter has that
/// property's field.
/// </param>
internal sealed record Instruction(MethodBase Method, int Index, int Offset, OpCode Code, int Number, MemberInfo? Member)
{
    private static readonly Dictionary<short, OpCode> Codes =
        typeof(OpCodes).GetFields().Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value);

    private static readonly ConcurrentDictionary<MethodBase, Instruction[]> Bodies = [];

    /// <summary>The type of the variable, argument or field that it loads, or that its call returns; null for other instructions.</summary>
    public Type? LoadedType => Member switch
    {
        FieldInfo loaded when Is("ldfld", "ldsfld") => loaded.FieldType,
        MethodInfo callee when Code.FlowControl == FlowControl.Call => callee.ReturnType,
        _ when Is("ldloc") => Method.GetMethodBody()!.LocalVariables[Number].LocalType,
        _ when Is("ldarg") => Method.GetParameters().ElementAtOrDefault(Method.IsStatic ? Number : Number - 1)?.ParameterType,
        _ => null,
    };

    public bool IsJump => Code.OperandType is OperandType.InlineBrTarget or OperandType.ShortInlineBrTarget;

    private Instruction Target => AllOf(Method).First(step => step.Offset == Number);

    private int Pops => Member switch
    {
        MethodBase callee when Code.FlowControl == FlowControl.Call =>
            callee.GetParameters().Length + (callee.IsStatic || Code == OpCodes.Newobj ? 0 : 1),
        _ => Code.StackBehaviourPop == StackBehaviour.Pop0 ? 0 : $"{Code.StackBehaviourPop}".Split('_').Length,
    };

    private int Pushes => Code.StackBehaviourPush switch
    {
        StackBehaviour.Push0 => 0,
        StackBehaviour.Push1_push1 => 2,
        StackBehaviour.Varpush when (Member as MethodInfo)?.ReturnType == typeof(void) => 0,
        _ => 1,
    };

    public static Instruction[] AllOf(MethodBase method) => Bodies.GetOrAdd(method, _ => [.. Read(method)]);

    /// <summary>Whether its name begins with one of these, as <c>ldloc.s</c> begins with <c>ldloc</c>.</summary>
    public bool Is(params string[] names) => names.Any(name => Code.Name!.StartsWith(name, StringComparison.Ordinal));

    /// <summary>The instruction that takes the value which this one pushes, and whether the value is its first operand.</summary>
    /// <param name="above">How many values this one pushes above that value.</param>
    /// <returns>Null if this one pushes nothing, or if nothing takes the value.</returns>
    public (Instruction Step, bool IsFirst)? Consumer(int above = 0) => Operand(above) is var (step, place) ? (step, place == 0) : null;

    /// <summary>As <see cref="Consumer"/>, with the place of the value among the operands, from 0.</summary>
    public (Instruction Step, int Place)? Operand(int above = 0)
    {
        var body = AllOf(Method);
        var step = this;

        // Every path has the same depth of stack, so one path is enough.
        for (var count = 0; Pushes > 0 && count < body.Length && step.Index + 1 < body.Length; count++)
        {
            step = step.Code.FlowControl == FlowControl.Branch ? step.Target : body[step.Index + 1];
            if (step.Pops > above)
            {
                return (step, step.Pops - above - 1);
            }

            above += step.Pushes - step.Pops;
        }

        return null;
    }

    /// <summary>Whether this one runs only if the Boolean that <paramref name="test"/> pushes is false.</summary>
    public bool RunsOnlyIfFalse(Instruction test)
    {
        var body = AllOf(Method);
        var rest = body.AsSpan(test.Index + 1);
        var isNegated = false;

        // Code that is not optimised negates a condition with ceq, and passes it through a variable.
        while (rest is [var first, var second, ..]
            && ((first.Is("ldc.i4.0") && second.Is("ceq")) || (first.Is("stloc") && second.Is("ldloc") && first.Number == second.Number)))
        {
            isNegated ^= second.Is("ceq");
            rest = rest[2..];
        }

        if (rest is not [var branch, var next, ..] || !branch.Is("brtrue", "brfalse"))
        {
            return false;
        }

        var (ifTrue, ifFalse) = branch.Is("brtrue") != isNegated ? (branch.Target, next) : (next, branch.Target);
        return IsReachedFrom(ifFalse, []) && !IsReachedFrom(ifTrue, []);

        bool IsReachedFrom(Instruction step, HashSet<int> seen)
        {
            for (; step != this && !step.Is("switch"); step = body[step.Index + 1])
            {
                if (!seen.Add(step.Index))
                {
                    return false;
                }

                if (step.IsJump && IsReachedFrom(step.Target, seen))
                {
                    return true;
                }

                if (step.Code.FlowControl is FlowControl.Branch or FlowControl.Return or FlowControl.Throw)
                {
                    return false;
                }
            }

            return true;
        }
    }

    private static IEnumerable<Instruction> Read(MethodBase method)
    {
        var bytes = BytesOf(method);
        for (int offset = 0, index = 0; offset < bytes.Length; index++)
        {
            var code = Codes[bytes[offset] == 0xFE ? (short)(0xFE00 | bytes[offset + 1]) : bytes[offset]];
            var at = offset + code.Size;
            var (size, number) = code.OperandType switch
            {
                OperandType.InlineNone => (0, code.Name![^1] - '0'), // as in ldloc.2
                OperandType.ShortInlineBrTarget => (1, at + 1 + (sbyte)bytes[at]),
                OperandType.InlineBrTarget => (4, at + 4 + BitConverter.ToInt32(bytes, at)),
                OperandType.ShortInlineI or OperandType.ShortInlineVar => (1, bytes[at]),
                OperandType.InlineVar => (2, BitConverter.ToUInt16(bytes, at)),
                OperandType.InlineI8 or OperandType.InlineR => (8, 0),
                OperandType.InlineSwitch => (4 + (4 * BitConverter.ToInt32(bytes, at)), 0),
                _ => (4, BitConverter.ToInt32(bytes, at)),
            };
            var member = code.OperandType switch
            {
                OperandType.InlineField or OperandType.InlineMethod => Resolve(method, number),
                OperandType.InlineType when code == OpCodes.Constrained => Resolve(method, number),

                // An expression tree, as in Props.Create(() => new Till(Balances)), names fields and properties by their tokens.
                OperandType.InlineTok when Resolve(method, number) is (FieldInfo or MethodInfo) and var named => named,
                _ => null,
            };
            yield return FieldSetBy(member) is { } field && code.FlowControl == FlowControl.Call
                ? new(method, index, offset, field.IsStatic ? OpCodes.Stsfld : OpCodes.Stfld, number, field)
                : new(method, index, offset, code, number, member);
            offset = at + size;
        }
    }

    private static byte[] BytesOf(MethodBase method)
    {
        try
        {
            return method.GetMethodBody()?.GetILAsByteArray() ?? [];
        }
        catch (Exception error) when (error is IOException or TypeLoadException)
        {
            return []; // A variable has a type of a missing library, so the method cannot run.
        }
    }

    private static FieldInfo? FieldSetBy(MemberInfo? member) =>
        member is MethodInfo { IsSpecialName: true, Name: ['s', 'e', 't', '_', .. var property] }
        && member.IsDefined(typeof(CompilerGeneratedAttribute))
            ? member.DeclaringType!.GetField($"<{property}>k__BackingField", ApplicationCode.DeclaredInstance | BindingFlags.Static)
            : null;

    private static MemberInfo? Resolve(MethodBase method, int token)
    {
        try
        {
            var member = method.Module.ResolveMember(
                token, method.DeclaringType!.GetGenericArguments(), method.IsGenericMethod ? method.GetGenericArguments() : null);
            _ = member?.ToString(); // This loads the types of its signature.

            // Each generic method names Store<T>.Items with a T of its own.
            return member is FieldInfo { IsStatic: true, DeclaringType.ContainsGenericParameters: true }
                ? member.DeclaringType!.GetGenericTypeDefinition().GetMemberWithSameMetadataDefinitionAs(member)
                : member;
        }
        catch (Exception error) when (error is ArgumentException or IOException or TypeLoadException or MissingMemberException)
        {
            return null; // Code whose library is missing cannot run either.
        }
    }
}
