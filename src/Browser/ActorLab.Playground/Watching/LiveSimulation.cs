using ActorLab.Core.Figures;
using ActorLab.Simulation;
using NodeSlot = ActorLab.Simulation.NodeSlot;

namespace ActorLab.Playground;

/// <summary>A simulator in the middle of a run, and the scenes that it shows.</summary>
internal sealed class LiveSimulation
{
    /// <summary>Above the numbers of the scenario's own operations and of its load.</summary>
    private const long OperationsBefore = 1_000_000;

    /// <summary>A message that waits for a disk has no number yet. Its id is made from its turn and its place in that turn.</summary>
    private const long IdsPerTurn = 1 << 16;

    /// <summary>Noon of 1 January 2026 in Unix microseconds, so that clocks show a time of day as real ones do.</summary>
    private const long ClusterEpoch = 1_767_268_800_000_000;

    private readonly Subject _subject;
    private readonly SimulatorSetup _setup;
    private readonly SimulationRun _run;
    private readonly SimulatedNodes _nodes;
    private readonly SimulatedCommands _commands;
    private readonly List<Reply> _replies = [];
    private readonly SimulatedFindings _findings;
    private readonly HashSet<object> _lies = new(ReferenceEqualityComparer.Instance);
    private readonly List<FaultAction> _faults = [];
    private List<TurnSeen> _turns = [];
    private int _commandCount;

    public LiveSimulation(Subject subject, SimulatorSetup setup, SimulatedCommands commands)
    {
        _subject = subject;
        _setup = setup;
        _commands = commands;
        var options = setup.Options with { Watch = See, WatchFault = _faults.Add, WatchUndone = one => Undone = Undone.Add(one) };
        var isCluster = setup.Form is not null;
        _nodes = new SimulatedNodes(commands.Form, setup.Scenario, options)
        {
            LastOperation = isCluster ? 0 : OperationsBefore,
            PrefersLeader = isCluster,
        };
        _run = _nodes.Run;
        if (isCluster)
        {
            Array.ForEach(_run.Places.Nodes, node => node.Clock.Epoch = ClusterEpoch);
        }

        _findings = new SimulatedFindings(subject, setup.Options.Properties ?? [], _run);
        _nodes.Verdicts = () => _findings.Verdicts(IsDisturbed);
        RunTo(0);
    }

    /// <summary>The scene at which the simulator stands.</summary>
    public Scene? Shown { get; private set; }

    public Seq<UndoneTurns> Undone { get; private set; }

    private bool IsDisturbed => _commandCount > 0;

    private long Now => _run.Now.Ticks / TimeSpan.TicksPerMicrosecond;

    private long End => _setup.Options.VirtualTime.Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Lets all happen that comes due by a time, and then carries out a line, unless it is empty.</summary>
    /// <exception cref="BadInput">The line makes no sense then.</exception>
    public void Do(long time, string line)
    {
        RunTo(time);
        if (line == WatchedRun.RoundWaits)
        {
            RunTo(NextDue(skipsWaitingTimers: true) ?? time);
        }
        else if (line != "")
        {
            _replies.Add(_commands.Start(_nodes, _commands.WithNode(_nodes, line), $"{++_commandCount}@{time} {line}"));
            RunTo(time);
        }
    }

    public SimulationResult Result() => _run.Result();

    /// <summary>Answers a line that only reads.</summary>
    public Reply Read(string line) => _commands.Start(_nodes, line);

    /// <summary>Notes that a scene shows all that has happened so far.</summary>
    public void MarkShown(Scene scene)
    {
        Shown = scene;
        _turns = [];
        _faults.Clear();
        _replies.RemoveAll(reply => !reply.IsWaiting);
    }

    /// <param name="before">The scene that this one follows; null for the first.</param>
    /// <param name="lines">The source that ran since then.</param>
    /// <param name="command">What the person did since then; null for nothing.</param>
    public Scene Look(Scene? before, IReadOnlyList<SourceLine> lines, string? command)
    {
        var turns = _turns;
        var nodes = _run.Places.Nodes;
        Scene? scene = null;
        scene = new Scene
        {
            Time = Now,
            NextDue = NextDue(skipsWaitingTimers: false),
            NextChange = NextDue(skipsWaitingTimers: true),
            States = [.. _run.Places.Roles.Where(role => role.State is not null).Select(StateOf)],
            Undone = Undone,
            Faults = _faults.ToArray(),
            Down = NodesWhere(nodes, node => !node.IsUp),
            Paused = NodesWhere(nodes, node => node.IsPaused),
            Cuts = _run.Cuts,
            Rules = _run.Rules,
            Waiting = _replies.FindAll(reply => reply.IsWaiting),
            Answered = _replies.FindAll(reply => !reply.IsWaiting),
            ReplyId = command is null ? null : _replies[^1].Id,
            Flights = FlightsAfter(before),
            Timers = TimersAfter(before),
            Turns = turns.ConvertAll(turn => turn.AsHappening()),
            Told = new(() => Tell(_subject, before, scene!, turns, command)),
            Findings = _findings.Now(hasSteps: before is not null, IsDisturbed),
            Lines = new(lines),
            Ending = Ending(),
        };
        MarkShown(scene);
        return scene;
    }

    /// <summary>Of a node that is down, the last state that reached its disk.</summary>
    private static RoleState StateOf(RoleSlot role) => new(role.Address, role.Node.IsUp ? role.State! : role.Shown!);

    private static Set<NodeId> NodesWhere(NodeSlot[] nodes, Predicate<NodeSlot> condition) =>
        Array.Exists(nodes, condition) ? Array.FindAll(nodes, condition).Select(node => node.Id).ToSet() : default;

    private static List<ToldTurn> Tell(Subject subject, Scene? before, Scene after, List<TurnSeen> turns, string? command)
    {
        if (before is null)
        {
            return [];
        }

        List<string> faults = command is not null ? [$"Command: {command}"] :
        [
            .. after.Down.Except(before.Down).Select(node => $"{node} crashes"),
            .. after.Paused.Except(before.Paused).Select(node => $"{node} is paused"),
            .. before.Paused.Except(after.Paused).Except(after.Down).Select(node => $"{node} goes on"),
        ];
        if (command is null && after.Cuts != before.Cuts)
        {
            faults.Add(after.Cuts.IsEmpty ? "All links heal" : $"{Counted.Of(after.Cuts.Count, "link")} cut");
        }

        var headline = command is null ? null : Commands.CaptionOf(command);
        return
        [
            .. faults.Select(fault => new ToldTurn("", fault, "", "", null) { IsAsked = true, Headline = headline }),
            .. turns.Select(turn => subject.Tell(turn.AsHappening())).OfType<ToldTurn>(),
        ];
    }

    /// <summary>It is a moment only if nothing else comes due, so that the moments of a link keep their numbers.</summary>
    private long? FirstDeadline() =>
        _nodes.Waiting.MinBy(reply => reply.Deadline.Ticks)?.Deadline.Ticks / TimeSpan.TicksPerMicrosecond;

    private long? NextDue(bool skipsWaitingTimers)
    {
        var next = _run.NextDue(skipsWaitingTimers) ?? FirstDeadline();
        return _setup.HasEnd || next > End ? Math.Min(next ?? End, End) : next;
    }

    private void RunTo(long time)
    {
        if (time < End)
        {
            _nodes.RunUntil(TimeSpan.FromMicroseconds(time));
            return;
        }

        while (_run.Step())
        {
        }
    }

    private void See(TurnSeen turn)
    {
        _setup.Options.Watch?.Invoke(turn);
        _turns.Add(turn);
        if (turn.Effects.Any(effect => effect is Effect.Note))
        {
            _lies.UnionWith(
                turn.Effects.OfType<Effect.Send>().Where(send => TraitorNotes.IsLie(turn.Effects, send)).Select(send => send.Message));
        }
    }

    /// <summary>A message and its copy have one number. The copy is shown when the message has arrived.</summary>
    private List<Flight> FlightsAfter(Scene? before)
    {
        var flights = new List<Flight>();
        foreach (var (envelope, due) in _run.MessagesUnderWay())
        {
            if (flights.Exists(flight => flight.Id == envelope.Number))
            {
                continue;
            }

            var earlier = before?.Flights.FirstOrDefault(flight => flight.Id == envelope.Number);
            var commands = SimulatedCommands.For(_setup.Scenario, envelope);
            flights.Add(earlier is not null && earlier.Due == due
                ? earlier
                : new Flight(envelope.Number, envelope.From.Address, envelope.To.Address, envelope.Message, commands)
                {
                    Left = Now,
                    Due = due,
                    IsLie = _lies.Contains(envelope.Message),
                });
        }

        foreach (var role in _run.Places.Roles.Where(role => !role.Disk.IsIdle))
        {
            AddUnsent(flights, role);
        }

        return flights;
    }

    /// <summary>The sender's state already counts these messages as sent, so a figure that is drawn from states shows them.</summary>
    private void AddUnsent(List<Flight> flights, RoleSlot role)
    {
        foreach (var turn in role.Disk.Waiting)
        {
            for (var place = 0; place < turn.Effects.Count; place++)
            {
                if (turn.Effects[place] is Effect.Send { Early: false } send && _subject.Nodes.Contains(send.To.Node))
                {
                    flights.Add(new Flight(-1 - place - (turn.Index * IdsPerTurn), role.Address, send.To, send.Message, [])
                    {
                        Left = Now,
                        Due = Now,
                        IsLie = _lies.Contains(send.Message),
                        WaitsForDisk = true,
                    });
                }
            }
        }
    }

    private List<RunningTimer> TimersAfter(Scene? before)
    {
        var timers = new List<RunningTimer>();
        foreach (var (role, timer) in _run.ArmedTimers())
        {
            var earlier =
                before?.Timers.FirstOrDefault(one => one.Due == timer.Deadline && one.Role == role.Address && one.Name == timer.Name);
            timers.Add(earlier ?? new RunningTimer(role.Address, timer.Name, timer.Deadline, timer.Deadline - Now));
        }

        return timers;
    }

    private string? Ending()
    {
        if (_run.IsOutsideAssumption && !_setup.Options.OutlivesAssumption)
        {
            return $"The run ends, because the algorithm assumes what is no longer true: {_setup.Scenario.Assumption!.Claim}";
        }

        if (_run.Violation is null && Now < End)
        {
            return null;
        }

        var why = _run.Violation is null ? "The time is up." : "The run ends at its first violation.";
        if (_run.Violation is not null && IsDisturbed && _subject.Form.Test.Promise is var promise && promise != new TestForm().Promise)
        {
            return $"{why} Mind what the algorithm promises: {promise}";
        }

        return IsDisturbed || !_setup.HasEnd ? why
            : $"{why} Its trace hash is {Result().TraceHash:x32}{(_setup.Command is { } command ? $", as in: {command}" : ".")}";
    }
}
