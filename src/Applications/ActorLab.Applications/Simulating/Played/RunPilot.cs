using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The worker's side of a played run. It holds the world at a breakpoint, and takes the lab's orders there. An order that only looks is
/// answered at once. One that acts becomes a step of the lab's own process, after which the world stands again.
/// </summary>
/// <param name="exchange">Sends an answer to the lab, and waits for the next order.</param>
internal sealed class RunPilot(Func<object, PlayOrder> exchange)
{
    private readonly List<CommandReply> _replies = [];
    private readonly List<(string? PersistenceId, JournalFault Fault)> _writes = [];
    private World _world = null!;
    private SimulatedCluster _cluster = null!;
    private PlayedClients _clients = null!;
    private RunWatcher _watcher = null!;
    private PaletteSet _commands = null!;
    private Func<object> _answer = () => new OrderAnswer();
    private Act? _typed;
    private bool _isEndOrdered;

    private ActLog Acts => _world.Acts!;

    private MessageHolds Holds => Acts.Holds!;

    /// <summary>Call it before any node starts.</summary>
    /// <param name="cluster">Of the run.</param>
    /// <param name="nodes">The same, as the runner sees them.</param>
    /// <param name="isOpenEnded">Whether a person chooses the load, and says when the faults are over.</param>
    public void Take(SimulatedCluster cluster, SimulatedRunNodes nodes, bool isOpenEnded)
    {
        _world = World.Current;
        _cluster = cluster;
        _clients = new PlayedClients(cluster, isOpenEnded) { Finishing = EndMessageFaults };
        _watcher = new RunWatcher(cluster, nodes, _clients) { HasMessageFaults = () => Holds.AreInForce || _writes.Count > 0 };
        _commands = new PaletteSet(new PlayedCommands(cluster.Application, () => _clients).Palettes([]));
        cluster.FaultOfWrite = FaultOfWrite;
        _world.Breakpoint = (TimeSpan.Zero, Serve);
    }

    /// <summary>The run that a storm would have, with a person's load and faults.</summary>
    public Run Steer(Run run, DeployedNodes nodes, TimeSpan patience)
    {
        _watcher.Follow(nodes);
        return _clients.Steer(run, _watcher.Users, patience);
    }

    public void Conclude(RunResult result) => _clients.Conclude(result);

    /// <summary>The world is over, but the lab may still want its last steps.</summary>
    public void ServeAfter(StormOutcome outcome)
    {
        while (!_isEndOrdered)
        {
            var order = exchange(_answer());
            _isEndOrdered = order is PlayOrder.End;
            _answer = order is PlayOrder.Look ? () => LastLook(outcome.Record) : () => new OrderAnswer();
        }
    }

    private void Serve()
    {
        for (var stands = true; stands;)
        {
            var answer = _answer();
            Acts.StepsToHalt = null;
            _answer = () => new OrderAnswer();
            stands = Obey(_world.StandStill(() => exchange(answer)));
        }
    }

    /// <returns>Whether the world goes on standing.</returns>
    private bool Obey(PlayOrder order)
    {
        switch (order)
        {
            case PlayOrder.Pass(var until, var steps):
                Acts.StepsToHalt = steps;
                _world.Breakpoint = (TimeSpan.FromMicroseconds(until), Serve);
                _answer = () => new OrderAnswer(IsTrue: Acts.StepsToHalt == 0);
                return false;
            case PlayOrder.Look(var onlySteps):
                _answer = () => Look(onlySteps);
                return true;
            case PlayOrder.Inspect(var node, var route, Acts: false):
                _answer = () => Inspect(node, "GET", route);
                return true;
            case PlayOrder.Inspect(var node, var route, Acts: true):
                return InStep(() => Inspect(node, "POST", route));
            case PlayOrder.Strike strike:
                return InStep(() => Strike(strike));
            case PlayOrder.Execute command:
                return InStep(() => Execute(command));
            case PlayOrder.Break:
                Acts.BreaksAt = TimeSpan.Zero;
                return true;
            case PlayOrder.End:
                _isEndOrdered = true;
                _world.End(new CannotSimulate("The run was closed."));
                return false;
            default:
                _cluster.Reports.Judges.IsDisturbed = true;
                var hasEnded = ChangeMessageFaults(order);
                _answer = () => new OrderAnswer(hasEnded);
                return true;
        }
    }

    /// <summary>At a breakpoint this may be any thread of the program's, in the middle of its own work.</summary>
    private bool InStep(Func<OrderAnswer> act)
    {
        _world.Post(_world.Driver, () =>
        {
            var answer = act();
            _answer = () => answer;
            _world.Breakpoint = (TimeSpan.Zero, Serve);
        });
        return false;
    }

    private OrderAnswer Inspect(string node, string method, string route) =>
        new(Json: _cluster[new NodeId(node)].Peek(method, $"akka/{route}")?.ToJsonString());

    private OrderAnswer Strike(PlayOrder.Strike strike)
    {
        foreach (var action in strike.Actions.Concat(strike.Disarmed.Select(node => new FaultAction.Disarm(new NodeId(node)))))
        {
            _clients.Strike(action);
        }

        return new OrderAnswer();
    }

    private OrderAnswer Execute(PlayOrder.Execute order)
    {
        var before = Acts.LastOperation;
        _ = Run();
        if (Acts.LastOperation != before)
        {
            _typed = Acts.LastOperation;
        }

        return new OrderAnswer();

        async Task Run()
        {
            var outputs = new List<Output>();
            Exception? failure = null;
            try
            {
                var (palette, command) = _commands.Find(order.Call.Palette, order.Call.Command);
                var arguments = ArgumentBinder.Bind(palette.Name, command, order.Call.Arguments, null);
                await command.Handler!(new CommandContext(arguments, outputs.Add), CancellationToken.None).ConfigureAwait(false);
            }
            catch (Exception e) when (e is not ProcessEnded)
            {
                failure = e;
            }

            _replies.Add(new CommandReply(order.Id, [.. outputs.Select(OutputJson.Write)], failure?.Message, failure is BadInput));
        }
    }

    /// <returns>Whether any rule was ended.</returns>
    private bool ChangeMessageFaults(PlayOrder order)
    {
        switch (order)
        {
            case PlayOrder.MoveMessage(var hop, var fate):
                Action<int> move = fate == HopEvent.Held ? Holds.Hold : fate == HopEvent.Released ? Holds.Release : Holds.Drop;
                move(hop);
                return false;
            case PlayOrder.AddRule(var rule):
                Holds.Rules.Add(rule);
                return false;
            case PlayOrder.StrikeWrite(var writer, var fault):
                _writes.Add((writer, fault));
                return false;
            default:
                var covered = ((PlayOrder.EndRules)order).Covered;
                return Holds.Rules.RemoveAll(rule => covered.Covers(new(rule.Type, rule.From, rule.To))) > 0;
        }
    }

    private void EndMessageFaults()
    {
        _writes.Clear();
        Holds.EndAll();
    }

    private string? FaultOfWrite(string[] persistenceIds)
    {
        var place = _writes.FindIndex(write => write.PersistenceId is null || persistenceIds.Contains(write.PersistenceId));
        if (place < 0)
        {
            return null;
        }

        var fault = _writes[place].Fault;
        _writes.RemoveAt(place);
        return AgentJson.Write(fault);
    }

    private Sighting Look(bool onlySteps) => Steps() with { Standing = onlySteps ? null : _watcher.Look() };

    /// <summary>The threads of a world that is stuck may be anywhere, so its last steps are not read.</summary>
    private Sighting LastLook(TestRecord record)
    {
        var hasEndedWell = _cluster.HasProgramEnded || record.Verdict == Checking.VerdictKind.Holds;
        return (_world.IsStuck ? new Sighting($"{_world.Log.Hash:x16}", [], [], [], []) : Steps()) with
        {
            Standing = _watcher.LookBack(),
            Ending = _cluster.HasProgramEnded ? "The program has ended, with exit code 0."
                : _clients.Final is null ? record.Sentence
                : "The run has ended, and its whole history is checked.",
            HasEndedWell = hasEndedWell,
        };
    }

    private Sighting Steps()
    {
        var steps = HookSwitch.Outside(() => Acts.StepReaders.Select(read => AgentJson.Read<NodeSteps>(read(0))).ToList());
        steps.RemoveAll(own => own.Steps.Length == 0);
        var sighting = new Sighting($"{_world.Log.Hash:x16}", [.. steps], _watcher.TakePrinted(), [.. Holds.Struck], [.. _replies])
        {
            TypedHop = _typed?.FirstHop ?? 0,
            NewFaults = _watcher.TakeFaults(),
        };
        Holds.Struck.Clear();
        _replies.Clear();
        Acts.ForgetOld();
        return sighting;
    }
}
