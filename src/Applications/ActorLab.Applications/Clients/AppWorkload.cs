using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>
/// Draws the operations of a description. Without one, clients only ask each node whether it is a member. The last reads also ask
/// every node whether it sees the whole cluster.
/// </summary>
public sealed class AppWorkload(Application application) : IWorkload
{
    public const string Whole = "whole", Member = "member";

    /// <summary>How long an operation may take.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(4);

    private static readonly TimeSpan WarmUpLimit = TimeSpan.FromSeconds(20);

    private readonly List<WorkloadManifest> _drawn = [.. application.Workloads.Where(one => one.Kind != WorkloadKind.Check)];
    private readonly Seq<Address> _all = [.. NodeId.Range(application.Nodes.Count).Select(node => new Address(node, "client"))];
    private readonly ConcurrentDictionary<long, AppOperation> _own = [];
    private readonly ConcurrentDictionary<(Address Client, string Key), bool> _answers = [];

    public Application Application => application;

    public Seq<Address> Clients => [.. _all.Where((_, i) => application.Nodes[i].HasClients || _drawn.Count == 0)];

    /// <summary>
    /// The operations to send, each at its time. Those that are drawn besides only read, if the description has anything to read.
    /// </summary>
    public Seq<ScheduledOperation>? Script { get; init; }

    /// <summary>Whether it runs on the simulated machine.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>A key for which this is true is only read: see <see cref="AppWatch.IsInDoubt"/>.</summary>
    public Func<string, bool> IsInDoubt { get; set; } = _ => false;

    /// <summary>Gives the client that sends an operation in the place of the one that it was drawn for, as a load balancer may.</summary>
    public Func<Address, Address> Route { get; init; } = client => client;

    public Seq<Call> First => [.. (Script ?? []).Select(CallOf)];

    public TimeSpan Think => TimeSpan.FromMilliseconds(_drawn.Count == 0 ? 2_000 : 500);

    /// <summary>Whether, in one round of last reads, every node saw all nodes as up and reachable.</summary>
    public bool WasWhole { get; private set; }

    /// <summary>The keys that no round of last reads got an answer for, on some node.</summary>
    public IReadOnlyList<(Address Client, string Key)> Silent => [.. _answers.Where(one => !one.Value).Select(one => one.Key)];

    /// <summary>How many workloads have operations.</summary>
    public int Count => _drawn.Count;

    public int LastReads => _answers.Count;

    /// <summary>Whether it has operations of the description's own, and nothing that reads their replies.</summary>
    public bool HasOnlyOwn => _drawn.Count > 0 && application.Workloads.All(one => one.Kind == WorkloadKind.Operation)
        && application.Demands is { Claims: [], Scenario: [] };

    /// <summary>Gives the timers that the program had before its first request.</summary>
    public Func<IReadOnlyList<PendingTimer>> Background { get; set; } = () => [];

    /// <summary>See <see cref="WorkInFlight.WatchesTimers"/>.</summary>
    public bool WatchesTimers { get; init; }

    public bool HasFinalChecks =>
        application.Workloads.Any(one => one.Kind == WorkloadKind.Check) || application.Demands.Lasting.Length > 0;

    public WorkLeft WorkLeft { get; private set; } = new();

    public int OwnCalls => _own.Count;

    public int OwnAcknowledged => _own.Values.Count(one => one.IsAcknowledged);

    private IEnumerable<WorkloadManifest> Readable =>
        _drawn.Where(one => one.Kind is not (WorkloadKind.Queue or WorkloadKind.Operation or WorkloadKind.Linearizable));

    /// <summary>The keys under which a workload's operations stand in the history.</summary>
    public static IEnumerable<string> KeysOf(WorkloadManifest workload) =>
        workload.Kind is WorkloadKind.Set or WorkloadKind.Counter or WorkloadKind.Register or WorkloadKind.Linearizable
            ? Enumerable.Range(0, workload.Keys).Select(number => $"{workload.Name}-{number}")
            : [workload.Name];

    /// <summary>Reads every key once, for a while, so that the first faults meet an application that serves. Nobody judges these.</summary>
    public static async Task WarmUp(Application application, IRunNodes nodes, CancellationToken stopped)
    {
        var workload = new AppWorkload(application);
        var clients = new RunClients(nodes.Ask, workload, 0) { KeepsHistory = false };
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(WarmUpLimit);
        do
        {
            await Task.WhenAll(workload.Reads(isFinal: false).Select(call => clients.Send(call, limit.Token))).ConfigureAwait(false);
            await Task.Delay(200, stopped).ConfigureAwait(false);
        }
        while (workload.Silent.Count > 0 && !limit.IsCancellationRequested);
    }

    /// <summary>An operation of the description's own has no key, so a verdict names the call: see <see cref="CallNamedIn"/>.</summary>
    public string? KeyOf(ScheduledOperation operation) => CallOf(operation).Command switch
    {
        PlainCall(var name, null, long number) => $"{name} {number}",
        var command => AppJudges.KeyIn(command),
    };

    /// <summary>The call of an own operation that a check's message names, such as <c>order 7</c>; null if it names none.</summary>
    public string? CallNamedIn(string message) => _own.Values.Select(call => $"{call.Name} {call.Number}")
        .Where(call => message.Split(call) is [_, var rest, ..] && rest is not [>= '0' and <= '9', ..])
        .OrderByDescending(call => call.Length).ThenBy(call => call, StringComparer.Ordinal).FirstOrDefault();

    public Call Next(Address client, long number, int seed, int users)
    {
        if (Script is null)
        {
            return Draw(client, number, seed, onlyReads: false) with { Client = Route(client) };
        }

        // Beside a script, reads are sent only to see the nodes recover.
        var call = Draw(client, number + ScheduledOperation.MaxPerRun, seed, onlyReads: true);
        return Readable.Any() ? call with { IsProbe = true } : call;
    }

    public async Task AwaitIdle(IRunNodes nodes, TimeSpan recoversWithin, CancellationToken cancellationToken)
    {
        if (HasFinalChecks)
        {
            var work = new WorkInFlight(Background(), IsSimulated, recoversWithin) { WatchesTimers = WatchesTimers };
            WorkLeft = await work.AwaitEnd(nodes, this, cancellationToken).ConfigureAwait(false);
        }
    }

    public Seq<Call> Last(bool isFinal)
    {
        var whole = 0;
        return
        [
            .. _all.Select(client => Noting(
                Plain(client, OperationRunner.Membership, Whole, null), _ => WasWhole |= Interlocked.Increment(ref whole) == _all.Count)),
            .. Reads(isFinal),
            .. from queue in _drawn
               where isFinal && queue.Kind == WorkloadKind.Queue
               select Plain(Clients[0], queue.Name, "drain", queue.Name, limit: 10 * Limit),
            .. from check in application.Workloads
               where check.Kind == WorkloadKind.Check
               from client in Clients
               where isFinal || !check.HasCheckedCalls || client == Clients[0] // It sends a request for each call, so once is enough here.
               select Check(client, check.Name, isFinal),
        ];
    }

    public IEnumerable<Func<int, Call>> WritesLike(History history)
    {
        const long firstNumber = 100_000_000; // beyond those of the run, so that every element is new
        var written = history.Operations.Where(one => one.Outcome == Outcome.Ok).Select(one => one.Command switch
        {
            PlainCall(var own, null, _) => own,
            PlainCall("add" or "transfer" or "enqueue" or "call", var key, _) => key,
            ObjectCommand.Write write => write.Key,
            _ => null,
        }).ToHashSet();
        foreach (var workload in _drawn.Where(one => KeysOf(one).Any(written.Contains)))
        {
            foreach (var client in Clients)
            {
                if (DrawnFor(client).IndexOf(workload) is >= 0 and var place)
                {
                    yield return attempt => Draw(client, firstNumber + attempt, attempt, onlyReads: false, writes: place);
                }
            }
        }
    }

    /// <summary>A read of every key through every node.</summary>
    public IEnumerable<Call> Reads(bool isFinal)
    {
        foreach (var workload in Readable)
        {
            foreach (var place in Clients.SelectMany(_ => KeysOf(workload), (client, key) => (client, key)))
            {
                _answers.TryAdd(place, false);
                yield return Noting(Read(place.client, workload, place.key, isFinal), _ => _answers[place] = true);
            }
        }
    }

    public static Call Plain(Address client, string workload, string f, string? key, long? value = null, TimeSpan? limit = null) => new(
        client, new PlainCall(f, key, value), RequestFor(new OperationOrder(workload, f, key ?? "", value ?? 0, limit ?? Limit)),
        answer => new CallEnd(Outcome.Ok, answer.Body?["reply"]));

    private static NodeRequest RequestFor(OperationOrder order) => new("operations", order, order.Limit);

    private static Call Noting(Call call, Action<CallEnd> answered) => call with
    {
        Read = answer =>
        {
            var end = call.Read(answer);
            answered(end);
            return end;
        },
    };

    /// <summary>Sets are sorted, so that equal ones look the same to the runner.</summary>
    public static Call Read(Address client, WorkloadManifest workload, string key, bool isFinal) =>
        Plain(client, workload.Name, "read", key) with
        {
            Command = workload.Kind == WorkloadKind.Register
                ? new ObjectCommand.Read { Key = key }
                : new PlainCall("read", key) { IsFinal = isFinal },
            Read = answer => new CallEnd(Outcome.Ok, (workload.Kind, answer.Body?["reply"]) switch
            {
                (WorkloadKind.Register, var value) => new ObjectReply.Value(value?.ToString()),
                (WorkloadKind.Set, JsonArray set) => new JsonArray([.. set.GetValues<long>().Order().Select(one => JsonValue.Create(one))]),
                (_, var reply) => reply,
            }),
        };

    /// <summary>Adds to a set or a counter, or writes a register.</summary>
    public static Call Write(Address client, WorkloadManifest workload, string key, long value) => workload.Kind == WorkloadKind.Register
        ? Plain(client, workload.Name, "write", key, value) with { Command = new ObjectCommand.Write($"{value}") { Key = key } }
        : Plain(client, workload.Name, "add", key, value);

    private static Call Transfer(Address client, WorkloadManifest bank, Random dice)
    {
        var from = dice.Next(bank.Keys);
        var amount = dice.Next(1, 6);
        var to = (from + dice.Next(1, bank.Keys)) % bank.Keys;
        return new Call(
            client, new PlainCall("transfer", bank.Name, new JsonObject { ["from"] = from, ["to"] = to, ["amount"] = amount }),
            RequestFor(new OperationOrder(bank.Name, "transfer", $"{from}", amount, Limit) { To = $"{to}" }), _ => new(Outcome.Ok, null));
    }

    private Call CallOf(ScheduledOperation operation)
    {
        var client = Clients[operation.Client % Clients.Count];
        var writes = operation.Writes;

        // A write that is aimed at a fault shows something only if it is checked.
        var checkedPlaces = DrawnFor(client).Index().Where(drawn => drawn.Item.HasCheckedCalls).Select(drawn => drawn.Index).ToList();
        if (writes is { } aimed && checkedPlaces.Count > 0)
        {
            writes = checkedPlaces[aimed % checkedPlaces.Count];
        }

        return Draw(client, operation.Number, operation.Seed, onlyReads: false, writes) with { After = operation.At };
    }

    private List<WorkloadManifest> DrawnFor(Address client) =>
        _drawn.FindAll(one => one.Program is null || one.Program == Path.GetFileName(application.ProgramOf(client.Node.Name).Path));

    private Call Draw(Address client, long number, int seed, bool onlyReads, int? writes = null)
    {
        var drawn = DrawnFor(client);
        if (drawn.Count == 0)
        {
            return Plain(client, OperationRunner.Membership, Member, null) with { IsProbe = true };
        }

        var dice = new Random(seed);
        var choice = onlyReads && Readable.Any() ? [.. Readable] : drawn;
        if (writes is null && choice.Exists(one => one.HasCheckedCalls) && dice.Next(2) == 0)
        {
            choice = choice.FindAll(one => one.HasCheckedCalls);
        }

        var workload = choice[writes % choice.Count ?? dice.Next(choice.Count)];
        var unique = (number * application.Nodes.Count) + (client.Node.Name[^1] - '0');
        var key = KeysOf(workload).ElementAt(dice.Next(KeysOf(workload).Count()));
        var reads = onlyReads || IsInDoubt(key) ? 0 : writes is null ? dice.Next(10) : 9;
        return workload.Kind switch
        {
            WorkloadKind.Set when reads > 1 => Write(client, workload, key, unique),
            WorkloadKind.Counter when reads > 1 => Write(client, workload, key, dice.Next(1, 10)),
            WorkloadKind.Register when reads > 4 => Write(client, workload, key, unique),
            WorkloadKind.Queue => reads > 3
                ? Plain(client, workload.Name, "enqueue", key, unique)
                : Plain(client, workload.Name, "dequeue", key),
            WorkloadKind.Bank when reads > 3 => Transfer(client, workload, dice),
            WorkloadKind.Linearizable => Plain(client, workload.Name, "call", key, dice.Next()),
            WorkloadKind.Operation => Own(client, workload.Name, CallNumberOf(unique)),
            _ => Read(client, workload, key, isFinal: false),
        };
    }

    /// <summary>A checked call's number is its key, so a verdict and the data agree: see <see cref="ClusterApp.Eventually"/>.</summary>
    private long CallNumberOf(long unique) => _drawn.Exists(one => one.HasCheckedCalls) ? (2 * unique) + 100 : unique;

    /// <summary>Calls an operation of the description's own, with a number that no other call has.</summary>
    public Call Own(Address client, string name, long number)
    {
        var sent = _own[number] = new AppOperation(name, client.Node.Name, number, IsAcknowledged: false, null);
        return Noting(Plain(client, name, name, null, number), end =>
            _own[number] = sent with { IsAcknowledged = true, Reply = JsonSerializer.SerializeToElement(end.Reply) });
    }

    /// <summary>A check that finds something wrong counts as failed, so that the runner repeats it.</summary>
    private Call Check(Address client, string claim, bool isFinal) => new(
        client, new PlainCall("check", claim) { IsFinal = isFinal },
        RequestFor(new OperationOrder(claim, "check", "", 0, 5 * Limit) { History = [.. _own.Values.OrderBy(one => one.Number)] }),
        answer => answer.Body?["reply"] switch
        {
            JsonValue wrong => new CallEnd(Outcome.Failed, (string)wrong!, (string)wrong!),
            var nullOrNoEvidence => new CallEnd(Outcome.Ok, nullOrNoEvidence),
        })
    {
        MayFailBriefly = true,
    };
}
