using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace ActorLab.Seeded;

/// <summary>The hash of all that a run has done, and enough of each step to say where two runs diverge.</summary>
public sealed partial class StepLog
{
    private const int MaxKept = 2_000_000;

    /// <summary>Only one run goes at a time, so all reuse this list.</summary>
    private static readonly List<Step> Steps = [];
    private static readonly Dictionary<Type, ulong> NameHashes = [];

    private Step _step;

    public StepLog() => Steps.Clear();

    public ulong Hash { get; private set; }

    public long Count { get; private set; }

    /// <summary>The step that is under way, in words.</summary>
    public string Current => TextOf(_step);

    public void Begin(long now, SimulatedProcess process, object work)
    {
        if (Count++ is > 0 and <= MaxKept)
        {
            Steps.Add(_step with { Hash = Hash });
        }

        _step = new Step(now, process.Name, (work as Thread)?.Name ?? (object)work.GetType(), null, null, 0);
        Mix((ulong)now + ((ulong)process.Name[^1] << 56));
    }

    public void Mix(ulong value) => Hash = Dice.Scramble(Hash + value + 1);

    public void Mix(ReadOnlySpan<byte> bytes)
    {
        var folded = (ulong)bytes.Length;
        foreach (var word in MemoryMarshal.Cast<byte, ulong>(bytes))
        {
            folded = (ulong.RotateLeft(folded, 23) ^ word) * 0x9E3779B97F4A7C15;
        }

        foreach (var rest in bytes[(bytes.Length & ~7)..])
        {
            folded = (folded * 257) + rest;
        }

        Mix(folded);
    }

    public void Mix(string text) => Mix(MemoryMarshal.AsBytes(text.AsSpan()));

    /// <summary>This step sends a message.</summary>
    /// <param name="message">Its type.</param>
    /// <param name="to">Its receiver, whose text is asked for only after the run.</param>
    /// <param name="id">Tells that receiver from others.</param>
    public void Sends(Type message, object to, long id)
    {
        ref var name = ref CollectionsMarshal.GetValueRefOrAddDefault(NameHashes, message, out var isKnown);
        if (!isKnown)
        {
            name = Dice.Fold(message.Name);
        }

        Mix(name ^ (ulong)id);
        _step.Message ??= message;
        _step.To ??= to;
    }

    /// <summary>This step brings an answer in from a real server. If two runs part here, the question is named.</summary>
    public void Answers(string question, ReadOnlySpan<byte> answer)
    {
        Mix(answer);
        _step.To ??= question;
    }

    /// <summary>A line for each step: the hash after it, a space, and what it did.</summary>
    public IEnumerable<string> Lines() => Steps.Append(_step with { Hash = Hash }).Select(step => $"{step.Hash:x16} {TextOf(step)}");

    /// <returns>The asynchronous method that work of this type continues; null for other work.</returns>
    public static string? MethodOf(Type work) => work.GenericTypeArguments is [.., { DeclaringType: { } owner } machine]
        && Method().Match(machine.Name) is { Success: true } name ? $"{owner.Name.Split('`')[0]}.{name.Groups[1]}" : null;

    private static string TextOf(Step step) =>
        string.Create(CultureInfo.InvariantCulture, $"{step.Process} at {step.At / 1e7:0.000000} s ") + step switch
        {
            { Message: { } message } => $"sends {message.Name} to {step.To}",
            { To: string { Length: > 0 } question } => $"answers \"{question[..Math.Min(question.Length, 200)].ReplaceLineEndings(" ")}\"",
            { Work: Type type } when MethodOf(type) is { } method => $"continues {method}",
            { Work: Type type } => $"runs {type.Name}",
            _ => $"continues the thread {step.Work}",
        };

    [GeneratedRegex(@"^<+([^>]+)>")]
    private static partial Regex Method();

    /// <summary>Its work is a type, or the name of a thread.</summary>
    private record struct Step(long At, string Process, object Work, Type? Message, object? To, ulong Hash);
}
