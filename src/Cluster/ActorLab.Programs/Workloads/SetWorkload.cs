using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary><c>g-set</c>: half of the operations add 0, 1, 2 and so on, and half read all elements.</summary>
/// <param name="options">The flags.</param>
/// <param name="add">The type of the request that adds.</param>
/// <param name="element">Its field.</param>
/// <param name="elements">The field of the answer to a read.</param>
public class SetWorkload(WorkloadOptions options, string add = "add", string element = "element", string elements = "value")
    : ProgramWorkload(options)
{
    /// <summary>How many elements that nobody added are kept of one read.</summary>
    private const int MaxStrangers = 8;

    private readonly AnswerField _elements = new(elements, "[0,1,2]");
    private int _added;

    public override string Promise => "Every acknowledged element reaches every node, and stays there.";

    public override Claim Claim => Claim.Plain(
        "Nothing Lost", "set",
        new() { Only = ["lost"], LastReadDecides = true, KeepsCases = true, UnconfirmedBreaks = !Options.JudgesSilence },
        "The last read lacks no known element.");

    public override Seq<Claim> Stricter =>
    [
        Claim.Plain("Every Final Read", "set", new() { Only = ["lost"] }, "No node's final read lacks a known element."),
        Claim.Plain("Nothing Invented", "set", new() { Only = ["never-added"] }, "No read shows an element that nobody added.")
            with { IsOfAnyMoment = true },
        Claim.Plain("Nothing Doubled", "set", new() { Only = ["doubled"] }, "No read shows an element twice.")
            with { IsOfAnyMoment = true },
    ];

    public override QuietEnd End => FinalReads(client => Read(client, isFinal: true));

    protected override bool TrustsErrors => false;

    protected override Call Draw(Address client, Random dice)
    {
        if (dice.Next(2) == 0)
        {
            return Read(client, isFinal: false);
        }

        var value = _added++;
        return Ask(client, new PlainCall(add, Value: value), new() { ["type"] = add, [element] = value }, () => new(Outcome.Ok, value));
    }

    private Call Read(Address client, bool isFinal) =>
        Ask(client, new PlainCall("read") { IsFinal = isFinal }, new() { ["type"] = "read" }, _elements, all => new(Outcome.Ok, Pack(all)));

    private PackedSet Pack(JsonElement all)
    {
        var added = Volatile.Read(ref _added);
        var (bits, strangers, doubled) = (new ulong[(added + 63) / 64], new List<Edn>(), default(int?));
        foreach (var item in all.Items())
        {
            if (item.ValueKind == JsonValueKind.Number && item.TryGetInt32(out var number) && number >= 0 && number < added)
            {
                doubled ??= (bits[number / 64] & (1UL << number)) != 0 ? number : null;
                bits[number / 64] |= 1UL << number;
            }
            else if (strangers.Count < MaxStrangers)
            {
                // To Maelstrom 1.0 is not the element 1, and the judge would take it for that.
                strangers.Add(item.Value() is Edn.Atom { IsBare: true } ? new Edn.Atom(item.GetRawText(), IsBare: true) : item.Value());
            }
        }

        return new PackedSet(bits, [.. strangers], doubled);
    }
}
