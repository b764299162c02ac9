using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Programs;

/// <summary>
/// Logs in the manner of Kafka. A client sends to any key, and polls those that are assigned to it, each from its own position. At the end
/// every client reads all logs from the beginning.
/// </summary>
internal sealed class KafkaWorkload(WorkloadOptions options) : ProgramWorkload(options)
{
    private const int OperationsPerAssign = 64;

    private static readonly TimeSpan FinalPolls = TimeSpan.FromSeconds(10), BetweenEmptyPolls = TimeSpan.FromMilliseconds(100);
    private static readonly Edn SendWord = new Edn.Atom("send", IsKeyword: true), PollWord = new Edn.Atom("poll", IsKeyword: true);

    private static readonly AnswerField Offset = new("offset", "1000");
    private static readonly AnswerField Messages = new("msgs", "{\"9\":[[1000,1],[1001,2]]}");
    private static readonly AnswerField Committed = new("offsets", "{\"9\":1000}");

    private static readonly string[] Violations =
    [
        "inconsistent-offsets", "duplicate", "lost-write", "int-poll-skip", "poll-skip", "int-nonmonotonic-poll", "nonmonotonic-poll",
        "nonmonotonic-send", "G1a", "unseen",
    ];

    private readonly KeyPool _keys = new(options);

    /// <summary>For each client, the next offset to poll in each of its keys.</summary>
    private readonly Dictionary<Address, Dictionary<string, long>> _positions = [];

    /// <summary>For each key that was sent to, the highest offset that was acknowledged, or -1.</summary>
    private readonly Dictionary<string, long> _ends = [];

    public override string Promise => "Every acknowledged message has one offset, and polls return the messages in order, skipping none.";

    public override Claim Claim => Claim.Plain(
        "Ordered Logs", "log", new() { Only = Violations, KeepsCases = true, UnconfirmedBreaks = !Options.JudgesSilence }) with
    {
        Early = Claim.Plain("Ordered Logs", "log", new() { Only = [.. Violations.Except(["unseen"])] }),
    };

    public override Seq<Claim> Stricter =>
    [
        Claim.Plain("Nothing Invented", "log", new() { Only = ["never-sent"] }, "No poll returned a message that nobody sent.")
            with { IsOfAnyMoment = true },
    ];

    public override QuietEnd End =>
        new(Patience, UsualSettle, (send, stopped) => Task.WhenAll(Clients.Select(client => ReadAll(client, send, stopped))));

    protected override bool IsHarmless(string function) => function == "assign";

    protected override Call Draw(Address client, Random dice)
    {
        var (assigns, sends) = (dice.Next(OperationsPerAssign) == 0, dice.Next(2) == 0);
        return assigns || (!sends && !_positions.ContainsKey(client)) ? Assign(client, $"{_keys.ToRead(dice)}")
            : sends ? Send(client, _keys.ToWrite(dice))
            : Poll(client, isFinal: false);
    }

    private static Edn.Vector Step(params Edn[] parts) => new([new Edn.Vector(parts)]);

    private static JsonObject Offsets(IEnumerable<KeyValuePair<string, long>> offsets) =>
        new(offsets.Select(one => KeyValuePair.Create<string, JsonNode?>(one.Key, one.Value)));

    private static Edn Pair(JsonElement pair) =>
        new Edn.Vector([new Edn.Whole(pair.Tuple(2, "a pair of an offset and a message")[0].Whole()), pair[1].Value()]);

    private Call Send(Address client, (int Key, int Value) next)
    {
        var (key, message) = (new Edn.Atom($"{next.Key}"), new Edn.Whole(next.Value));
        var body = new JsonObject { ["type"] = "send", ["key"] = key.Value, ["msg"] = next.Value };
        _ends.TryAdd(key.Value, -1);
        return Ask(client, new PlainCall("send", Value: Step(SendWord, key, message)), body, Offset, offset =>
        {
            lock (Gate)
            {
                _ends[key.Value] = Math.Max(_ends[key.Value], offset.Whole());
            }

            return new(Outcome.Ok, Step(SendWord, key, new Edn.Vector([new Edn.Whole(offset.Whole()), message])));
        });
    }

    /// <summary>The client moves on only once it has committed: the history has no messages of an operation that did not succeed.</summary>
    private Call Poll(Address client, bool isFinal)
    {
        var command = new PlainCall("poll", Value: Step(PollWord)) { IsFinal = isFinal };
        return Ask(client, command, new() { ["type"] = "poll", ["offsets"] = Offsets(_positions[client]) }, Messages, messages =>
        {
            var logs = messages.Fields().Select(log => (log.Name, Pairs: (Edn[])[.. log.Value.Items().Select(Pair)])).ToList();
            var highest = logs.Where(log => log.Pairs.Length > 0)
                .ToDictionary(log => log.Name, log => log.Pairs.Max(pair => ((Edn.Vector)pair).Items[0].Integer()!.Value));
            var done = new CallEnd(Outcome.Ok, Step(PollWord, new Edn.Map([.. logs.Select(log => (log.Name, new Edn.Vector(log.Pairs)))])));
            return highest.Count == 0 ? done : done with
            {
                Then = Ask(client, command, new() { ["type"] = "commit_offsets", ["offsets"] = Offsets(highest) }, () =>
                {
                    Advance(client, highest);
                    return done;
                }),
            };
        });
    }

    private void Advance(Address client, Dictionary<string, long> polled)
    {
        lock (Gate)
        {
            foreach (var (key, offset) in polled)
            {
                _positions[client][key] = Math.Max(_positions[client].GetValueOrDefault(key), Math.Min(offset, long.MaxValue - 1) + 1);
            }
        }
    }

    /// <summary>Maelstrom asks for the committed offset and then does not use it, and programs are written against that.</summary>
    private Call Assign(Address client, string key) => List(client, new("assign", Value: new Edn.Vector([new Edn.Atom(key)])), key, () =>
    {
        lock (Gate)
        {
            _positions[client] = new() { [key] = _positions.GetValueOrDefault(client)?.GetValueOrDefault(key) ?? 0 };
        }
    });

    private Call List(Address client, PlainCall assign, string key, Action done) =>
        Ask(client, assign, new() { ["type"] = "list_committed_offsets", ["keys"] = new JsonArray(key) }, Committed, offsets =>
        {
            foreach (var offset in offsets.Fields())
            {
                offset.Value.Whole();
            }

            done();
            return new(Outcome.Ok, assign.Value);
        });

    private async Task ReadAll(Address client, Func<Call, Task<HistoryOperation>> send, CancellationToken stopped)
    {
        var (watch, keys) = (Stopwatch.StartNew(), Rewind());
        if (keys.Length == 0)
        {
            return;
        }

        var all = new PlainCall("assign", Value: new Edn.Vector([.. keys.Select(key => new Edn.Atom(key))])) { IsFinal = true };
        await send(List(client, all, keys[0], () => { })).ConfigureAwait(false);
        var (poll, missing) = Look();
        do
        {
            var before = missing;
            await send(poll).ConfigureAwait(false);
            (poll, missing) = Look();
            await Task.Delay(missing == before && missing > 0 ? BetweenEmptyPolls : TimeSpan.Zero, stopped).ConfigureAwait(false);
        }
        while (missing > 0 && watch.Elapsed < FinalPolls);

        string[] Rewind()
        {
            lock (Gate)
            {
                _positions[client] = _ends.Keys.ToDictionary(key => key, _ => 0L);
                return [.. _ends.Keys];
            }
        }

        // How far the client is from the ends of the logs.
        (Call Poll, Int128 Missing) Look()
        {
            lock (Gate)
            {
                var gaps = _ends.Select(end => Int128.Max(0, (Int128)end.Value + 1 - _positions[client][end.Key]));
                return (Poll(client, isFinal: true), gaps.Aggregate(Int128.Zero, (sum, gap) => sum + gap));
            }
        }
    }
}
