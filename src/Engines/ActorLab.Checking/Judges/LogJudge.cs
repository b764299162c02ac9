using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Logs in the manner of Kafka, one for each key. A value is a list of steps: <c>[:send key message]</c>, answered by
/// <c>[:send key [offset message]]</c>, and <c>[:poll]</c>, answered by <c>[:poll {key [[offset message] ...]}]</c>. Offsets may have gaps.
/// </summary>
public sealed class LogJudge() : PlainJudge(
    "log", "Every message has one offset, and each client polls the messages in order, without skipping any.",
    "send", "poll", "txn", "assign", "subscribe", "crash", "debug-topic-partitions")
{
    public override bool MayBeKeyed => false;

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("sent", "polled", "lost", "doubled", "reordered", "skipped", "overwritten", "never-sent", "unseen");
        var logs = new Dictionary<string, KeyLog>();
        foreach (var operation in operations.Where(one => one.F is "send" or "txn"))
        {
            foreach (var step in StepsOf(operation, operation.Value))
            {
                if (step is Edn.Vector { Items: [{ Text: "send" }, { Text: { } key }, var message] })
                {
                    LogOf(key).Attempt(message, operation);
                }
            }
        }

        var answered = operations.Where(HasRecords);
        foreach (var operation in answered.OrderBy(one => one.End))
        {
            foreach (var record in RecordsOf(operation))
            {
                LogOf(record.Key).Note(record, operation);
            }
        }

        FollowClients(operations, logs);
        var (lastPoll, assigned) = LastFinalPoll(operations);
        var failedFinal = operations.Where(one => one is { F: "poll", IsOk: false, Call.IsFinal: true })
            .Select(one => (PlainOperation?)one).LastOrDefault();
        foreach (var (key, log) in logs)
        {
            log.FindLost(assigned.Contains(key) ? lastPoll : null, failedFinal);
        }

        findings.Judged(findings["polled"] + findings["lost"] + findings["overwritten"] + findings["reordered"] > 0 ? answered.Count() : 0);

        KeyLog LogOf(string key) => logs.GetValueOrDefault(key) ?? (logs[key] = new KeyLog(key, findings));
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) => (
        $"{Counted.Of(findings["sent"], "message")} sent and {findings["polled"]:N0} polled: none was lost, doubled or reordered"
        + (findings["unseen"] > 0 ? $", but nobody polled as far as the last {findings["unseen"]:N0}." : "."),
        "No poll returned a message");

    /// <summary>
    /// A client's position is forgotten when it may have moved: by an operation of unknown outcome, a poll that failed, a rewind, or a
    /// subscription's rebalancing. An assign keeps the positions of the keys that stay assigned.
    /// </summary>
    private static void FollowClients(List<PlainOperation> operations, Dictionary<string, KeyLog> logs)
    {
        var isSubscribed = operations.Exists(one => one.F == "subscribe");
        var (polled, sent) = (new Dictionary<Address, Dictionary<string, Position>>(), new Dictionary<(Address, string), Position>());
        foreach (var operation in operations)
        {
            var client = operation.Operation.Client;
            if (!isSubscribed && operation is { F: "assign", Call.IsFinal: false, Value: Edn.Vector keys }
                && (operation.IsOk || operation.HasFailed))
            {
                var kept = keys.Items.Select(key => key.Text).ToHashSet();
                polled[client] = new(polled.GetValueOrDefault(client, []).Where(one => operation.HasFailed || kept.Contains(one.Key)));
            }
            else if (operation.F != "send" && (isSubscribed || !operation.IsOk || operation.F == "assign"))
            {
                polled.Remove(client);
            }

            foreach (var record in HasRecords(operation) ? RecordsOf(operation) : [])
            {
                var now = new Position(record.Offset, operation);
                if (record.IsPolled)
                {
                    var positions = polled.GetValueOrDefault(client) ?? (polled[client] = []);
                    if (positions.TryGetValue(record.Key, out var before) && before.Precedes(operation))
                    {
                        logs[record.Key].ComparePolls(before, now);
                    }

                    positions[record.Key] = now;
                }
                else
                {
                    if (sent.TryGetValue((client, record.Key), out var before) && before.Precedes(operation))
                    {
                        logs[record.Key].CompareSends(before, now);
                    }

                    sent[(client, record.Key)] = now;
                }
            }
        }
    }

    /// <summary>
    /// The last poll by a client that went back to the beginning to read everything, and the keys whose end it has reached.
    /// </summary>
    /// <remarks>Some of Maelstrom's stores have final polls without their answers. They show nothing.</remarks>
    private static (PlainOperation? Poll, HashSet<string> Keys) LastFinalPoll(List<PlainOperation> operations)
    {
        var assigns = new Dictionary<Address, PlainOperation>();
        (PlainOperation Assign, PlainOperation Poll)? last = null;
        foreach (var operation in operations)
        {
            if (operation.F is "assign" or "subscribe")
            {
                assigns[operation.Operation.Client] = operation;
            }
            else if (operation is { F: "poll", IsOk: true } && assigns.TryGetValue(operation.Operation.Client, out var assign)
                && assign is { IsOk: true, Call.IsFinal: true }
                && operation.Reply is Edn.Vector { Items: [Edn.Vector { Items: [_, Edn.Map] }] })
            {
                last = (assign, operation);
            }
        }

        return last is ({ Value: Edn.Vector keys }, var poll)
            ? (poll, [.. keys.Items.Select(key => key.Text ?? "nil").Except(RecordsOf(poll).Select(record => record.Key))])
            : (null, []);
    }

    private static bool HasRecords(PlainOperation operation) => operation is { IsOk: true, F: "send" or "poll" or "txn" };

    private static Edn[] StepsOf(PlainOperation operation, Edn value) => value is Edn.Vector { Items: var steps }
        && Array.TrueForAll(steps, step =>
            step is Edn.Vector { Items: [{ Text: "send" }, { Text: not null }, _] or [{ Text: "poll" }] or [{ Text: "poll" }, _] })
        ? steps
        : throw operation.Malformed($"{value.Brief()} is not a list of steps such as [[:send key message] [:poll]]");

    private static IEnumerable<LogRecord> RecordsOf(PlainOperation operation)
    {
        foreach (var step in StepsOf(operation, operation.Reply))
        {
            switch (((Edn.Vector)step).Items)
            {
                case [_, _, Edn.Vector { Items: [Edn.Nil, _] }]: // acknowledged without an offset
                case [_] or [_, Edn.Nil or Edn.Vector { Items: [] }]:
                    break;
                case [_, var key, var pair]:
                    yield return RecordOf(key.Text!, pair, isPolled: false);
                    break;
                case [_, Edn.Map { Fields: var keys }]:
                    foreach (var (key, pairs) in keys.Where(one => one.Value is not Edn.Nil))
                    {
                        foreach (var pair in pairs is Edn.Vector vector ? vector.Items : [pairs])
                        {
                            yield return RecordOf(key, pair, isPolled: true);
                        }
                    }

                    break;
                default:
                    throw operation.Malformed($"{step.Brief()} does not have a map from keys to lists of [offset message]");
            }
        }

        LogRecord RecordOf(string key, Edn pair, bool isPolled) =>
            pair is Edn.Vector { Items: [var offset, var message] } && offset.Integer() is { } at
            ? new LogRecord(key, at, message, isPolled)
            : throw operation.Malformed($"{pair.Brief()} is not [offset message]");
    }
}
