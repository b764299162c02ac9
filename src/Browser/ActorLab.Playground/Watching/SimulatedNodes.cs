using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>A simulator's nodes as the console sees them, and the commands that wait for them.</summary>
internal sealed class SimulatedNodes
{
    private const int MaxLogLines = 40;

    private readonly ClusterForm _form;
    private readonly Dictionary<long, SimulatedOperation> _open = [];

    public SimulatedNodes(ClusterForm form, Scenario scenario, SimulationOptions options)
    {
        _form = form;
        Scenario = scenario;
        Run = new SimulationRun(scenario, options with { Watch = options.Watch + See, WatchReleased = Complete });
        Faults = new SimulatorFaults(Run, options.ClockError);
    }

    public Scenario Scenario { get; }

    public SimulationRun Run { get; }

    public SimulatorFaults Faults { get; }

    /// <summary>Whether a command that names no node goes to the leader. Links to watched runs rely on the first node instead.</summary>
    public bool PrefersLeader { get; init; }

    public long LastOperation { get; set; }

    public int LastRule { get; set; }

    /// <summary>Judges the run so far.</summary>
    public Func<List<RunFinding>> Verdicts { get; set; } = () => [];

    public List<Reply> Waiting { get; } = [];

    public SimulatedCrash? CrashPoint { get; set; }

    /// <summary>The latest notes that name a request, each with the time on its node's clock.</summary>
    public Queue<(long At, Address Role, string Text)> Log { get; } = [];

    public IEnumerable<RoleSlot> Running => Run.Places.Roles.Where(role => role.Node is { IsUp: true, IsPaused: false });

    public LeaderInTerm? Leader => Running
        .Select(role =>
            RoleGlance.TermLed(_form, role.Address.Role, StateOf(role)) is { } term ? new LeaderInTerm(role.Node.Id.Name, term) : null)
        .OfType<LeaderInTerm>().MaxBy(leader => leader.Term);

    public static object StateOf(RoleSlot role) => ReliableLinks.RoleState(role.State!);

    /// <summary>Forms expect JSON that came over the wire, where a number has no particular type.</summary>
    public static JsonObject AsSent(JsonObject json) => JsonNode.Parse(json.ToJsonString())!.AsObject();

    public static Cell LifeOf(Simulation.NodeSlot node) =>
        !node.IsUp ? Cell.Dim("down") : node.IsPaused ? Cell.Warn("paused") : Cell.Good("running");

    /// <summary>The role on a named node, or else on the default node.</summary>
    public RoleSlot Find(string role, string? node)
    {
        var hosts = Running.Where(one => one.Address.Role == role).ToList();
        var preferred = node ?? (PrefersLeader ? Leader?.Node : null);
        return hosts.Find(one => one.Node.Id.Name == preferred) ?? (node is null ? hosts.FirstOrDefault() : null)
            ?? throw new CommandFailed($"No {role} is running on {node ?? "any node"}.");
    }

    public Seq<Fact> FactsOf(RoleSlot role) =>
        _form.Inspectors.TryGetValue(role.Address.Role, out var inspect) ? inspect(StateOf(role)) : [];

    public Seq<RoleReport> Reports(Seq<string> roles) => [.. Run.Places.Nodes.Select(node =>
    {
        var facts = Running.Where(role => role.Node == node && roles.Contains(role.Address.Role)).ToMap(role => role.Address.Role, JsonOf);
        var isRunning = node.IsUp && !node.IsPaused;
        return new RoleReport(node.Id.Name, LifeOf(node), isRunning, facts.FindOr(roles[0], null!), null) { Roles = facts };
    })];

    /// <summary>Lets time pass, and resumes each waiting command at the step that it waits for.</summary>
    public void RunUntil(TimeSpan deadline)
    {
        while (Run.RunUntil(ShouldStop, deadline - Run.Now) && CrashPoint?.Due() is { } crash)
        {
            CrashPoint = null;
            Run.Strike(crash);
        }

        bool ShouldStop(IWorld world)
        {
            foreach (var reply in Waiting)
            {
                reply.Poll(Run.Now);
            }

            Waiting.RemoveAll(reply => !reply.IsWaiting);
            return CrashPoint?.Due() is not null;
        }
    }

    public SimulatedOperation Submit(RoleSlot role, object command, TimeSpan limit)
    {
        var operation = new SimulatedOperation(_form, role, new OperationRequest(role.Address.Role, ++LastOperation, command, limit))
        {
            CrashClause = $"{(CrashPoint?.Role == role.Address ? "reached its crash point" : "crashed")} before it answered",
        };
        _open[LastOperation] = operation;
        Run.Operate(role.Address, operation.Message);
        return operation;
    }

    private JsonObject JsonOf(RoleSlot role) =>
        new(FactsOf(role).Select(fact => KeyValuePair.Create(fact.Name, JsonSerializer.SerializeToNode(fact.Value))));

    private void See(TurnSeen turn)
    {
        CrashPoint?.See(turn);
        foreach (var effect in turn.Effects)
        {
            if (effect is Effect.Note note && turn.Input is not Input.Boot && RequestNotes.IdIn(note.Text) is not null)
            {
                var now = (long)Run.Now.TotalMicroseconds;
                var clock = Run.Places.NodeAt(turn.Where.Node).Clock;
                Log.Enqueue((clock.Epoch + now + clock.OffsetAt(now), turn.Where, note.Text));
            }
        }

        while (Log.Count > MaxLogLines)
        {
            Log.Dequeue();
        }
    }

    private void Complete(Address role, IReadOnlyList<Effect> effects)
    {
        if (_open.Count == 0 || (CrashPoint is { IsReached: true } point && point.Role == role))
        {
            return;
        }

        foreach (var effect in effects)
        {
            if (effect is Effect.Report { Event: HistoryEvent.Completed completed }
                && _open.TryGetValue(completed.Operation, out var operation) && operation.Role.Address == role)
            {
                operation.Completion = completed;
                _open.Remove(completed.Operation);
            }
        }
    }
}
