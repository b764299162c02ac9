using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BankCommands;

/// <summary>
/// Writes the steps of a run of the bank. Shards get other places on real nodes, so a round of customers on all nodes and accounts stands
/// for the time between two faults.
/// </summary>
internal sealed class BankSteps(PlayedBank run, SpecScript script)
{
    /// <summary>Faults that are closer than this, in microseconds, strike together.</summary>
    private const long Together = 150_000;

    private const string CheckAll = "await Task.WhenAll(_possible.Keys.Select(key => Check(key, mustAnswer: true)));";

    /// <summary>With a slower journal, correct code may not answer a queue of customers before they give up.</summary>
    private static readonly TimeSpan BearableDelay = TimeSpan.FromMilliseconds(250);

    private readonly Set<NodeId> _nodes = NodeId.Range(run.Nodes);
    private readonly Literals _literals = new(script.Name);
    private readonly List<FaultAction> _faults = [];

    /// <summary>The time of the last fault, while no customers have met it.</summary>
    private long? _unservedSince;
    private FaultPlan _inForce = FaultPlan.None;

    public void Write()
    {
        script.OnAll("await ServeCustomers();", script.NextBarrier());
        RequireRecovery();
        script.OnAll(CheckAll, script.NextBarrier());
        foreach (var step in run.Steps)
        {
            switch (step)
            {
                case PlayedRequest request:
                    Ask(request);
                    break;
                case PlayedStep.Fault { Action: FaultAction.Pause or FaultAction.Resume or FaultAction.Starve } pause:
                    script.Strike(pause.Action);
                    break;
                case PlayedStep.Fault { Action: FaultAction.SetLinks(var rules) }:
                    script.LeaveOut(rules.IsEmpty ? "link clear" : $"the link rules {string.Join("; ", rules)}");
                    break;
                case PlayedStep.Fault repair when FaultsInForce.HealsJournal(repair.Action):
                    HealJournal(repair.Action);
                    break;
                case PlayedStep.Fault fault:
                    Strike(fault.At, fault.Action);
                    break;
                case PlayedStep.Leaving
                    when !run.Steps.Exists(later => later.At >= step.At && later is PlayedStep.Fault { Action: FaultAction.Stop }):
                    script.LeaveOut("cluster leave: the node had not left yet");
                    break;
                case PlayedStep.LeftOut { At: 0 } setting:
                    script.LeaveOutOfSetup(setting.What);
                    break;
                case PlayedStep.LeftOut leftOut:
                    script.LeaveOut(leftOut.What);
                    break;
            }
        }

        AwaitDowning();
        Serve();
        script.Once("await TestConductor.RecoverAsync();");
        script.EndBlock();
        RequireRecovery();
        script.OnAll(
            "Assert.True(_possible.Values.Any(totals => !totals.Contains(0)), \"No write was acknowledged, so there is no evidence.\");",
            CheckAll,
            script.NextBarrier());
        script.Once("await AssertOneInstanceAsync();");
        if (run.Broken.Contains(BankProperties.Answers))
        {
            script.Once("await ServeQueue();");
        }

        script.FailFor(run.Broken.Where(property => !CanCheck(property)));
    }

    /// <summary>If the run had a lasting outage, each kind of request must be answered on each node.</summary>
    private void RequireRecovery()
    {
        if (run.Broken.Contains(BankProperties.Recovery))
        {
            script.OnAll("await AssertRecovery();", script.NextBarrier());
        }
    }

    /// <summary>
    /// A split or an outage needs all settings and steps of the run. A second instance that ends with its node is too brief to see.
    /// </summary>
    private bool CanCheck(string property) => property switch
    {
        BankProperties.Writes or BankProperties.Answers => true,
        BankProperties.WholeCluster or BankProperties.Recovery => script.LeftOut.Count == 0,
        BankProperties.OneInstance => script.LeftOut.Count == 0 && !_faults.OfType<FaultAction.Stop>().Any(),
        _ => false,
    };

    /// <summary>If the run had a split brain, a partition lasts until the sides have given each other up.</summary>
    private void AwaitDowning()
    {
        if (script.Cuts.IsEmpty || !run.Broken.Any(property => property is BankProperties.OneInstance or BankProperties.WholeCluster))
        {
            return;
        }

        var largestSide = _nodes.Max(node => script.SideOf(node).Except(script.Down).Count);
        script.EndBlock();
        script.OnAll(
            "await AwaitAssertAsync(() => Assert.True(",
            "    !TestConductor.IsUp(Myself) || Cluster.DowningProvider is Akka.Cluster.NoDowning",
            $"        || Cluster.State.Members.Count <= {largestSide},",
            "    \"No side of the partition was downed.\"), Limit);",
            "await ServeCustomers();",
            script.NextBarrier());
        script.Once("await AssertOneInstanceAsync(allowNone: true); // The resolver may have downed every side.");
    }

    private void Serve()
    {
        if (_unservedSince is not null)
        {
            script.EndBlock();
            script.OnAll("await ServeCustomers();", script.NextBarrier());
            if (_unservedSince >= run.AnswersFrom
                && _faults.TrueForAll(fault => fault is FaultAction.Journal { Fails: false } slow && slow.Delay <= BearableDelay))
            {
                script.Once("await ServeQueue();");
            }

            _unservedSince = null;
        }
    }

    private void Ask(PlayedRequest request)
    {
        var node = request.Node is { } named ? new NodeId(named) : _nodes.Except(script.Down).FirstOrDefault();
        var call = request.Name switch
        {
            "deposit" => $"Deposit({Literals.Quote(request.Account)}, {_literals.Of(request.Amount)})",
            "balance" => $"Check({Literals.Quote(request.Account)}, mustAnswer: {_literals.Of(_faults.Count == 0)})",
            "ticket" => "TakeTickets(1)",
            "visit" => "Try(branch => branch.Visit())",
            "visits" => "Try(branch => branch.KnownVisits())",
            "display" => "Try(branch => branch.DisplayedTicket())",
            _ => null,
        };
        if (call is null || !_nodes.Contains(node))
        {
            script.LeaveOut($"bank {request.Name} on {node.Name ?? "a later node"}");
            return;
        }

        script.On(script.Name(node), $"await {call};");
    }

    /// <summary>A spec heals all journals at once, so it does that when the last one has healed.</summary>
    private void HealJournal(FaultAction repair)
    {
        _inForce = _inForce.After(repair)!;
        if (_inForce.OfJournals.IsEmpty)
        {
            Serve();
            script.Once("TestConductor.HealJournals();");
        }
    }

    private void Strike(long at, FaultAction fault)
    {
        if (fault is FaultAction.Cut or FaultAction.Heal)
        {
            AwaitDowning();
        }

        // In a whole cluster, the node that had a write in the played run gets one here too.
        var isAtWrite = fault is FaultAction.Crash(var crashed) && _faults is [FaultAction.CrashAtWrite armed] && armed.Node == crashed;
        if (at - _unservedSince > Together || isAtWrite)
        {
            Serve();
        }

        _unservedSince = at;
        _faults.Add(fault);
        _inForce = fault is FaultAction.Crash or FaultAction.Stop
            ? _inForce.WithoutCrashAtWrite(((IOfNode)fault).Node)
            : _inForce.After(fault) ?? _inForce;
        switch (fault)
        {
            case FaultAction.Crash(var node) when isAtWrite && _nodes.Contains(node):
                script.Once(
                    $"await AwaitAssertAsync(() => Assert.False(TestConductor.IsUp({script.Name(node)}), \"{node} had no write.\"));");
                script.Down = script.Down.Add(node);
                break;
            case FaultAction.Stop(var node) when IsDowned(node):
                script.Once("// The split-brain resolver downs one side.");
                script.Once("await AwaitAssertAsync(() => Assert.Contains(Nodes, node => !TestConductor.IsUp(node)), Limit);");
                script.Down = script.Down.Add(node);
                break;
            case FaultAction.Journal journal when _nodes.Contains(journal.Node):
                script.Once(journal.Fails
                    ? $"TestConductor.FailJournal({script.Name(journal.Node)});"
                    : $"TestConductor.DelayJournal({script.Name(journal.Node)}, {_literals.Of(journal.Delay)});");
                break;
            case FaultAction.CrashAtWrite(var node, var isStored) when _nodes.Contains(node):
                script.Once($"TestConductor.ExitAtNextWrite({script.Name(node)}{(isStored ? ", stored: true" : "")});");
                break;
            default:
                script.Strike(fault);
                break;
        }
    }

    /// <summary>Whether a node that ends by itself does so during a partition, where it cannot have left in order.</summary>
    private bool IsDowned(NodeId node) => _nodes.Contains(node) && script.SideOf(node) != _nodes;
}
