using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The roles that a lesson would start on real nodes, in the simulator. Time passes only while a command waits.</summary>
internal sealed class SimulatedCluster
{
    /// <summary>Noon of 1 January 2026 in Unix microseconds, so that clocks show a time of day as real ones do.</summary>
    private const long Epoch = 1_767_268_800_000_000;

    private static readonly TimeSpan StartTime = TimeSpan.FromSeconds(1);

    /// <summary>A role is told the time limit of an operation, and its own sentence says more than that it was silent.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(100);

    private readonly ClusterForm _form;
    private readonly RunStandings _standings;
    private readonly Dictionary<(Address Role, long Operation), HistoryEvent.Completed> _answers = [];
    private long _operations;
    private bool _isAtCrashPoint;

    public SimulatedCluster(AlgorithmSet algorithms, ClusterForm form, LessonPlan plan, ISettings settings)
    {
        _form = form;
        var given = plan.Run.SelectMany(word => word.Split(',')).Select(pair => pair.Split('=')).Where(parts => parts.Length > 1)
            .ToDictionary(parts => parts[^2], parts => parts[^1]);
        var values = given.ToMap(pair => pair.Key, pair => form.Parameters.First(known => known.Name == pair.Key).Read(pair.Value));

        // A violation ends a run, so it is judged only if the lesson asks.
        Scenario = form.For(new ScenarioRequest([.. NodeId.Range(plan.Nodes)], values, settings)) with { Workload = [] };
        var isJudged = plan.Commands.Any(command => CommandLine.Split(command.Line) is ["live", "verdict", ..]);
        var properties = isJudged ? Scenario.Properties : [];
        Run = new SimulationRun(Scenario, new SimulationOptions
        {
            VirtualTime = TimeSpan.FromDays(1),
            Network = new NetworkOptions { Tail = 0 },
            Properties = properties,
            IsTrial = true,
            OutlivesAssumption = true,
            Watch = See,
        });
        foreach (var node in Run.Places.Nodes)
        {
            node.Clock.Epoch = Epoch;
        }

        var subject = new Subject(algorithms, form.Test.Family!.Name, Scenario);
        Hand = new HandCommands(subject, Commands.ForWatching(form.Name, []), Run);
        _standings = new RunStandings(subject, properties, Run);
        Wait(StartTime);
    }

    public event Action<TurnSeen>? TurnTaken;

    public Scenario Scenario { get; }

    public SimulationRun Run { get; }

    public HandCommands Hand { get; }

    public bool IsPaused { get; set; }

    /// <summary>The role whose node crashes in its next turn with such a note, before that turn reaches the disk.</summary>
    public (Address Role, string Note)? CrashPoint { get; set; }

    public IEnumerable<RoleSlot> Running => Run.Places.Roles.Where(role => role.Node is { IsUp: true, IsPaused: false });

    public LeaderInTerm? Leader => (
        from role in Running
        let term = RoleGlance.TermLed(_form, role.Address.Role, StateOf(role))
        where term is not null
        select new LeaderInTerm(role.Node.Id.Name, term.Value)).MaxBy(leader => leader.Term);

    public static object StateOf(RoleSlot role) => ReliableLinks.RoleState(role.State!);

    /// <summary>Forms expect JSON that came over the wire, where a number has no particular type.</summary>
    public static JsonObject AsSent(JsonObject json) => JsonNode.Parse(json.ToJsonString())!.AsObject();

    /// <summary>The role on a named node, or else on the leader, or else on the first node that runs it.</summary>
    public RoleSlot Find(string role, string? node)
    {
        var hosts = Running.Where(one => one.Address.Role == role).ToList();
        var preferred = node ?? Leader?.Node;
        return hosts.Find(one => one.Node.Id.Name == preferred) ?? (node is null ? hosts.FirstOrDefault() : null)
            ?? throw new CommandFailed($"No {role} is running on {node ?? "any node"}.");
    }

    public Seq<Fact> FactsOf(RoleSlot role) =>
        _form.Inspectors.TryGetValue(role.Address.Role, out var inspect) ? inspect(StateOf(role)) : [];

    public Seq<RoleReport> Reports(Seq<string> roles) => [.. Run.Places.Nodes.Select(node =>
    {
        var facts = Running.Where(role => role.Node == node && roles.Contains(role.Address.Role)).ToMap(role => role.Address.Role, JsonOf);
        var life = !node.IsUp ? Cell.Dim("down") : node.IsPaused ? Cell.Warn("paused") : Cell.Good("running");
        return new RoleReport(node.Id.Name, life, node.IsUp && !node.IsPaused, facts.FindOr(roles[0], null!), null) { Roles = facts };
    })];

    /// <summary>The simulator's findings, as a lab has them of real nodes.</summary>
    public List<LiveVerdict> Verdicts() =>
    [
        .. from standing in _standings.Now(hasSteps: true, isDisturbed: true).Value
           let since = Run.Violation is { } violation && violation.Property == standing.Name ? violation.At : TimeSpan.Zero
           select new LiveVerdict(standing.Name, standing.Claim, standing.Verdict, (long)since.TotalMicroseconds, standing.Sentence),
    ];

    public void Wait(TimeSpan time)
    {
        if (!IsPaused)
        {
            RunUntil(() => false, Run.Now + time);
        }
    }

    public bool RunUntil(Func<bool> condition, TimeSpan deadline)
    {
        while (Run.RunUntil(_ => _isAtCrashPoint || condition(), deadline - Run.Now) && _isAtCrashPoint)
        {
            var role = CrashPoint!.Value.Role;
            CrashPoint = null;
            _isAtCrashPoint = false;
            Run.Strike(new FaultAction.Crash(role.Node) { Losses = [new WriteLoss(role, Written: 0)] });
        }

        return condition();
    }

    /// <summary>Gives a role an operation, and waits for the answer. Returns null at once while time is paused.</summary>
    public OperationAnswer? Ask(RoleSlot role, object command, TimeSpan limit)
    {
        var key = (role.Address, Number: ++_operations);
        var request = new OperationRequest(role.Address.Role, key.Number, command, limit);
        var before = StateOf(role);
        var deadline = Run.Now + limit + Grace;
        Run.Operate(role.Address, _form.Invoke?.Invoke(request) ?? role.Binding.MessageFor(request));
        if (IsPaused)
        {
            return null;
        }

        RunUntil(() => !role.Node.IsUp || _answers.ContainsKey(key), deadline);
        var answer = _answers.Remove(key, out var completed) ? AnswerOf(completed) : null;
        if (answer is { Status: NodeAnswer.Done } && _form.FinalAnswerTo(command) is { } final)
        {
            RunUntil(() => !role.Node.IsUp || final(before, StateOf(role)) is not null, deadline);
            answer = role.Node.IsUp ? final(before, StateOf(role)) : null;
        }

        var silence = role.Node.IsUp ? "did not answer in time" : "reached its crash point before it answered";
        return answer ?? OperationAnswer.Error(504, $"{role.Address} {silence}. It is unknown whether this took effect.");
    }

    private OperationAnswer AnswerOf(HistoryEvent.Completed completed) => completed switch
    {
        { Outcome: Outcome.Unknown } => OperationAnswer.Error(504, completed.Reason),
        { Outcome: Outcome.Failed } => OperationAnswer.Error(NodeAnswer.SurelyNotDone, completed.Reason),
        { Reply: { } reply } => _form.Answer?.Invoke(reply) ?? OperationAnswer.Ok(new JsonObject { ["reply"] = Canonical.Text(reply) }),
        _ => OperationAnswer.Ok([]),
    };

    private JsonObject JsonOf(RoleSlot role) =>
        new(FactsOf(role).Select(fact => KeyValuePair.Create(fact.Name, JsonSerializer.SerializeToNode(fact.Value))));

    private void See(TurnSeen turn)
    {
        TurnTaken?.Invoke(turn);
        if (CrashPoint is { } point && point.Role == turn.Where
            && turn.Effects.OfType<Effect.Note>().Any(note => note.Text.StartsWith(point.Note, StringComparison.Ordinal)))
        {
            _isAtCrashPoint = true;
            return;
        }

        foreach (var effect in turn.Effects)
        {
            if (effect is Effect.Report { Event: HistoryEvent.Completed completed })
            {
                _answers[(turn.Where, completed.Operation)] = completed;
            }
        }
    }
}
