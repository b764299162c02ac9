namespace ActorLab.Seeded;

/// <summary>Builds a seccomp filter. The first rule that matches a system call decides, and a call without a rule is allowed.</summary>
public sealed unsafe class CallFilter
{
    public const uint Allow = 0x7FFF_0000, RaiseSignal = 0x0003_0000, AskListener = 0x7FC0_0000;
    public const uint Deny = 0x0005_0000 | AccessDenied;
    public const int AccessDenied = 13;

    private const ushort Load = 0x20, IfEqual = 0x15, IfAnyBit = 0x45, Answer = 0x06;
    private const int Seccomp = 317, SetFilter = 1, AllThreads = 1, WithListener = 8;
    private const uint X64 = 0xC000_003E;

    /// <summary>Without this flag, older kernels turn off a kind of speculation, which slows all code down.</summary>
    private const int KeepsSpeculation = 4;

    /// <summary>The calls of a program for 32 bits have other numbers, so they are all denied.</summary>
    private readonly List<Instruction> _code = [new(Load, 0, 0, 4), new(IfEqual, 1, 0, X64), new(Answer, 0, 0, Deny)];

    public void Add(uint answer, params IEnumerable<int> calls)
    {
        foreach (var call in calls)
        {
            _code.AddRange(new(Load, 0, 0, 0), new(IfEqual, 0, 1, (uint)call), new(Answer, 0, 0, answer));
        }
    }

    /// <summary>Adds a rule for a call in which the lower half of one argument has this value.</summary>
    public void AddIf(uint answer, int call, int argument, int value) => AddRule(answer, call, argument, IfEqual, value);

    /// <summary>Adds a rule for a call in which the lower half of one argument has any of these bits.</summary>
    public void AddIfAnyBit(uint answer, int call, int argument, int bits) => AddRule(answer, call, argument, IfAnyBit, bits);

    /// <summary>Applies it to the calling thread and all that descend from it.</summary>
    public void ApplyToThread() => Apply(0);

    public void ApplyToProcess() => Apply(AllThreads);

    /// <summary>Applies it to the whole process.</summary>
    /// <returns>The descriptor on which Linux asks. Negative before Linux 5.7, or if a container has a listener already.</returns>
    public int ApplyWithListener()
    {
        const int failsPlainly = 16;
        return Apply(AllThreads | WithListener | failsPlainly);
    }

    /// <summary>Like <see cref="ApplyWithListener"/>, for the calling thread and all that descend from it.</summary>
    public int ApplyToThreadWithListener()
    {
        // From Linux 5.19 on, a signal need not interrupt a call that is being decided.
        const int waitsForAnswer = 32;
        return Apply(WithListener | waitsForAnswer) is >= 0 and var listener ? listener : Apply(WithListener);
    }

    private void AddRule(uint answer, int call, int argument, ushort test, int value) => _code.AddRange(
        new(Load, 0, 0, 0), new(IfEqual, 0, 3, (uint)call),
        new(Load, 0, 0, (uint)(16 + (8 * argument))), new(test, 0, 1, (uint)value), new(Answer, 0, 0, answer));

    private int Apply(int flags)
    {
        Instruction[] code = [.. _code, new(Answer, 0, 0, Allow)];
        fixed (Instruction* first = code)
        {
            var program = stackalloc nint[] { code.Length, (nint)first };
            return (int)LibC.syscall(Seccomp, SetFilter, flags | KeepsSpeculation, (nint)program, 0);
        }
    }

    /// <summary>One instruction of a filter. A jump skips so many others.</summary>
    private readonly record struct Instruction(ushort Code, byte IfTrue, byte IfFalse, uint Value);
}
