using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>
/// Logs in the manner of Kafka. A client sends to any key, and polls those that are assigned to it, each from its own position. At the end
/// new clients read all logs from the beginning.
/// </summary>
public sealed class KafkaWorkload(WorkloadOptions options) : ProgramWorkload(options)
{
    /// <summary>As in Maelstrom 0.2.3, which the challenges name. In 0.2.4 it is 64, and most polls then find nothing.</summary>
    private const int OperationsPerAssign = 8;

    /// <summary>One assign in so many also takes every key with messages that nobody has polled.</summary>
    private const int AssignsPerCatchUp = 3;

    /// <summary>The largest share of operations that begin with a new client, at a very low rate.</summary>
    private const double MaxReplaced = 0.25;

    /// <summary>On average. It is converted to a number of operations, so that the seed decides it.</summary>
    private static readonly TimeSpan ClientLife = TimeSpan.FromSeconds(30);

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

    /// <summary>The keys whose last acknowledged message has not been polled since.</summary>
    private readonly HashSet<string> _unpolled = [];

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
        if (dice.NextDouble() < Math.Min(MaxReplaced, Clients.Count / (ClientLife.TotalSeconds * Options.Rate)))
        {
            client = Roster.Replace(client);
        }

        // A new client has no keys, and polls all the same. A run begins with such a poll, so that none is without one.
        if (_positions.TryAdd(client, []) && _positions.Count == 1)
        {
            return Poll(client, isFinal: false);
        }

        if (dice.Next(OperationsPerAssign) == 0)
        {
            IEnumerable<string> behind = dice.Next(AssignsPerCatchUp) == 0 ? _unpolled : [];
            return Assign(client, [.. behind.Prepend($"{_keys.AnyKey(dice)}").Distinct()]);
        }

        return _keys.NextStep(dice) is (var key, { } value) ? Send(client, (key, value)) : Poll(client, isFinal: false);
    }

    private static Edn.Vector Step(params Edn[] parts) => new([new Edn.Vector(parts)]);

    private static PlainCall AssignOf(string[] keys) => new("assign", Value: new Edn.Vector([.. keys.Select(key => new Edn.Atom(key))]));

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
                _unpolled.Add(key.Value);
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
                if (offset >= _ends.GetValueOrDefault(key))
                {
                    _unpolled.Remove(key);
                }
            }
        }
    }

    /// <summary>Maelstrom asks for the committed offset and then does not use it, and programs are written against that.</summary>
    private Call Assign(Address client, string[] keys) => List(client, AssignOf(keys), keys, () =>
    {
        lock (Gate)
        {
            _positions[client] = keys.ToDictionary(key => key, _positions[client].GetValueOrDefault);
        }
    });

    private Call List(Address client, PlainCall assign, string[] keys, Action done) =>
        Ask(client, assign, new() { ["type"] = "list_committed_offsets", ["keys"] = new JsonArray([.. keys]) }, Committed, offsets =>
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

        await send(List(client, AssignOf(keys) with { IsFinal = true }, keys[..1], () => { })).ConfigureAwait(false);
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
                client = Roster.Replace(client);
                Roster.Replace(client); // a load that goes on afterwards must not inherit these positions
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
