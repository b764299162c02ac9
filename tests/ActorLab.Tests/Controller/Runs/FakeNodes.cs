using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

/// <summary>Three nodes that answer at once with what they were sent, and a workload for them. n1 leads.</summary>
internal sealed class FakeNodes : IRunNodes, IWorkload
{
    private readonly ConcurrentDictionary<NodeId, bool> _down = [];
    private long _lost;
    private bool _isCut;

    public Set<NodeId> Ids { get; } = NodeId.Range(3).ToSet();

    public Seq<Address> Clients => [.. Ids.Select(node => new Address(node, "client"))];

    public TimeSpan Think => TimeSpan.Zero;

    /// <summary>Which nodes refuse everything, though they run.</summary>
    public Func<NodeId, bool> Refuses { get; init; } = _ => false;

    /// <summary>Which nodes let a request time out, though they run.</summary>
    public Func<NodeId, bool> Ignores { get; init; } = _ => false;

    /// <summary>Whether a message is lost whenever somebody looks at a cut.</summary>
    public bool TalksOverCuts { get; init; } = true;

    public Seq<RunFinding> Findings { get; set; } = [new("Own", Basis.Turns, VerdictKind.Holds, "It held.")];

    /// <summary>How each attempt to write after the run ends; null for a workload without writes.</summary>
    public Func<int, CallEnd>? WriteEnds { get; set; }

    /// <summary>Like <see cref="WriteEnds"/>, for another kind of write.</summary>
    public Func<int, CallEnd>? SecondWriteEnds { get; init; }

    public Action Asked { get; set; } = () => { };

    public bool IsTakenBack { get; private set; }

    public Run Run(params ScriptedFault[] faults) => new(this, this, FaultPlan.None with { Schedule = [.. faults] }, [])
    {
        Seed = 1,
        Time = TimeSpan.FromMilliseconds(300),
        Pace = new Pace(3, 300),
        RecoversWithin = TimeSpan.FromSeconds(20),
    };

    public Task Begin(CancellationToken stopped) => Task.CompletedTask;

    public Call Next(Address client, long number, int seed, int users) =>
        new(client, seed, new NodeRequest("echo", seed, TimeSpan.FromSeconds(1)), answer => new CallEnd(Outcome.Ok, (int)answer.Body!));

    public IEnumerable<Func<int, Call>> WritesLike(History history) =>
        from end in new[] { WriteEnds, SecondWriteEnds }.OfType<Func<int, CallEnd>>()
        select (Func<int, Call>)(attempt => Next(Clients[0], attempt, 0, 1) with { Read = _ => end(attempt) });

    public Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        Asked();
        return _down.ContainsKey(node) ? throw new NodeSilent($"{node} is down.") { NeverAsked = true }
            : Ignores(node) ? throw new NodeSilent($"{node} did not answer.")
            : Task.FromResult(Refuses(node)
                ? new NodeAnswer(node.Name, NodeAnswer.SurelyNotDone, new JsonObject { ["error"] = "No leader is known." })
                : new NodeAnswer(node.Name, NodeAnswer.Done, (int)request.Body!));
    }

    public Task Strike(FaultAction action, CancellationToken stopped)
    {
        _isCut = action is FaultAction.Cut || (_isCut && action is not FaultAction.Heal);
        if (action is FaultAction.Crash crash)
        {
            _down[crash.Node] = true;
        }
        else if (action is FaultAction.RestartAll)
        {
            _down.Clear();
        }

        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<string>> TakeBack(CancellationToken stopped)
    {
        (IsTakenBack, _isCut) = (_isCut || IsTakenBack, false);
        return Task.FromResult<IReadOnlyList<string>>([]);
    }

    public Task<bool?> IsReady(NodeId node, CancellationToken stopped) => Task.FromResult(_down.ContainsKey(node) ? null : (bool?)true);

    public Task<NodeFacts> Look(TimeSpan limit, CancellationToken stopped) => Task.FromResult(new NodeFacts(
        Ids.Where(node => !_down.ContainsKey(node)).ToSet(), Ids[0], Map.Of((NodeFacts.Cuts, _lost += _isCut && TalksOverCuts ? 1 : 0))));

    public Task<Seq<RunFinding>> Judge(CancellationToken stopped) => Task.FromResult(Findings);
}
