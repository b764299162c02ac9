using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>A run's history as Jepsen has it: an event for each invocation and each completion.</summary>
internal sealed class JepsenHistory
{
    private readonly ProgramWorkload _workload;
    private readonly List<(long At, bool IsEnd, int Place)> _events;
    private readonly long[] _processes;
    private readonly int[] _completions;

    public JepsenHistory(ProgramWorkload workload, History history)
    {
        (_workload, Operations, _events) = (workload, history.Operations, HistoryWriter.EventsOf(history));
        (_processes, _completions) = (new long[Operations.Count], new int[Operations.Count]);

        // What is of unknown outcome stays open for good, so its client goes on as another process.
        var processes = new Dictionary<Address, long>();
        foreach (var (place, operation) in Operations.Index())
        {
            processes.TryAdd(operation.Client, workload.Roster.ProcessOf(operation.Client));
            _processes[place] = processes[operation.Client];
            processes[operation.Client] += workload.OutcomeOf(operation) == Outcome.Unknown ? workload.Clients.Count : 0;
        }

        // A client can be answered and ask again within one microsecond, and a process has one operation open at a time.
        var open = new Dictionary<Address, int>();
        for (var i = 0; i < _events.Count; i++)
        {
            var (at, isEnd, place) = _events[i];
            if (!isEnd && open.TryGetValue(Operations[place].Client, out var before) && Operations[before].CompletedAt == at)
            {
                var end = _events.IndexOf((at, true, before), i);
                _events.RemoveAt(end);
                (isEnd, place) = (true, before);
                _events.Insert(i, (at, isEnd, place));
            }

            _completions[place] = i;
            _ = isEnd ? open.Remove(Operations[place].Client) : open.TryAdd(Operations[place].Client, place);
        }
    }

    public Seq<HistoryOperation> Operations { get; }

    public IEnumerable<EdnMap> Events => Enumerable.Range(0, _events.Count).Select(EventAt);

    public long ProcessOf(int place) => _processes[place];

    public EdnMap CompletionOf(int place) => EventAt(_completions[place]);

    /// <summary>The text of a number is that number, and any other is the JSON that a node wrote.</summary>
    private static object? Scalar(string? text) => text is not null && new Edn.Atom(text).Integer() is { } number ? number : text;

    private static object? ValueOf(object command, object? reply) => (command, reply) switch
    {
        (PlainCall call, _) => reply ?? call.Value,
        (ObjectCommand.Read read, _) => new[] { Scalar(read.Key), Scalar((reply as ObjectReply.Value)?.Text) },
        (ObjectCommand.Write write, _) => new[] { Scalar(write.Key), Scalar(write.Value) },
        (ObjectCommand.CompareAndSet cas, _) => new[] { Scalar(cas.Key), new[] { Scalar(cas.Expected), Scalar(cas.Value) } },
        _ => ((Txn)(reply ?? command)).Steps.Select(step => new[]
        {
            new Keyword(TxnWorkload.NameOf(step.Kind)), Scalar(step.Key),
            step.Elements.IsEmpty ? Scalar(step.Value) : step.Elements.Select(Scalar),
        }),
    };

    private static object ErrorOf(HistoryOperation operation) => operation switch
    {
        { Reply: ErrorAnswer error } => new object?[] { new Keyword(error.Name), error.Text },
        { Reply: MalformedAnswer } => $"indeterminate: {operation.Reason}",
        { Outcome: Outcome.Failed } => new object[] { new Keyword("node-down"), operation.Reason },
        _ => new Keyword("net-timeout"),
    };

    private EdnMap EventAt(int index)
    {
        var (at, isEnd, place) = _events[index];
        var operation = Operations[place];
        var outcome = _workload.OutcomeOf(operation);
        var fields = new EdnMap
        {
            ["index"] = index,
            ["time"] = at * 1_000,
            ["type"] = new Keyword(!isEnd ? "invoke" : outcome switch { Outcome.Ok => "ok", Outcome.Failed => "fail", _ => "info" }),
            ["process"] = _processes[place],
            ["f"] = new Keyword(_workload.FunctionOf(operation.Command)),
            ["value"] = ValueOf(operation.Command, isEnd && outcome == Outcome.Ok ? operation.Reply : null),
        };
        if (operation.Command is PlainCall { IsFinal: true } final)
        {
            fields[final.F == "assign" ? "seek-to-beginning?" : "final?"] = true;
        }

        if (isEnd && outcome != Outcome.Ok)
        {
            fields["error"] = ErrorOf(operation);
        }

        return fields;
    }
}
