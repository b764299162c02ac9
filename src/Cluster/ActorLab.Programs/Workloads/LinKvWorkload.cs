using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>
/// Registers with the values 0 to 4. Of the 2n clients of a key, n only read, so that reads go on while the others wait for their writes.
/// If the clients cannot be divided in that way, each does both.
/// </summary>
public sealed class LinKvWorkload(WorkloadOptions options) : ProgramWorkload(options)
{
    private const int Values = 5;

    /// <summary>Each write of unknown outcome makes the search harder, so a key is left once it has had so many.</summary>
    private const int MaxUnknown = 10;

    private static readonly AnswerField Value = new("value", "3");
    private static readonly LinearizabilityJudge Judge = new(ValueModel.CasRegister, typeof(ObjectCommand));

    private readonly Dictionary<int, (int Key, int Unknown)> _groups = [];
    private readonly HashSet<Address> _unanswered = [];
    private int _keys;

    public override string Promise => "Every read, write and cas takes effect at one moment between its request and its answer.";

    public override TimeSpan Patience => TimeSpan.FromSeconds(Math.Max(1, 10 * Options.Latency.TotalSeconds));

    public override Claim Claim => new("Linearizability", Judge.Examine);

    /// <summary>To Maelstrom, a read that says that its key does not exist has merely failed.</summary>
    public override Seq<Claim> Stricter =>
    [
        new("Missing Keys", (history, stopped) => !history.Operations.Any(FindsNothing) ? null : Judge.Examine(
            new([.. history.Operations.Select(one => FindsNothing(one) ? AsReadOfNil(one) : one)]), stopped)),
    ];

    public override string FunctionOf(object command) =>
        command switch { ObjectCommand.Read => "read", ObjectCommand.Write => "write", _ => "cas" };

    protected override bool IsHarmless(string function) => function == "read";

    protected override bool ReplacesClients => false;

    protected override Call Draw(Address client, Random dice)
    {
        var (place, size) = (Clients.Span.IndexOf(client), 2 * Options.Nodes.Count);
        var (mayRead, kind, from, to) = (dice.Next(2) == 0, dice.Next(3), dice.Next(Values), dice.Next(Values));
        var key = KeyOf(Math.Min(place / size, Math.Max(Clients.Count / size, 1) - 1), _unanswered.Remove(client));
        if (Clients.Count % size == 0 ? place % size < size / 2 : mayRead)
        {
            return Ask(client, new ObjectCommand.Read { Key = $"{key}" }, new() { ["type"] = "read", ["key"] = key }, Value, value =>
                new(Outcome.Ok, new ObjectReply.Value(value.Text())));
        }

        var call = kind == 0
            ? Ask(client, new ObjectCommand.Write($"{to}") { Key = $"{key}" }, new() { ["type"] = "write", ["key"] = key, ["value"] = to },
                () => new(Outcome.Ok, ObjectReply.Ok))
            : Ask(client, new ObjectCommand.CompareAndSet($"{from}", $"{to}") { Key = $"{key}" },
                new() { ["type"] = "cas", ["key"] = key, ["from"] = from, ["to"] = to },
                () => new(Outcome.Ok, new ObjectReply.Swapped(true)));
        _unanswered.Add(client);
        return call with { Read = answer => Settle(client, call.Read(answer)) };
    }

    private static bool FindsNothing(HistoryOperation operation) =>
        operation is { Command: ObjectCommand.Read, Reply: ErrorAnswer { Code: ErrorAnswer.KeyDoesNotExist } };

    private static HistoryOperation AsReadOfNil(HistoryOperation read) =>
        read with { Outcome = Outcome.Ok, Reply = new ObjectReply.Value(null), Reason = "" };

    private int KeyOf(int group, bool wasUnknown)
    {
        var (key, unknown) = _groups.TryGetValue(group, out var known) && known.Unknown < MaxUnknown ? known : (_keys++, 0);
        _groups[group] = (key, unknown + (wasUnknown ? 1 : 0));
        return key;
    }

    private CallEnd Settle(Address client, CallEnd end)
    {
        lock (Gate)
        {
            _ = end.Outcome != Outcome.Unknown && _unanswered.Remove(client);
            return end;
        }
    }
}
