using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Writes the steps of a run of roles. Real nodes elect other leaders and order messages differently, and the played code may have been
/// wrong. So nodes are named by their part, and a reply is required only where correct code must give one.
/// </summary>
internal sealed class RoleSteps(PlayedRoles run, SpecScript script, Literals literals)
{
    /// <summary>Of a steady load, this many operations are kept after each fault and each election.</summary>
    private const int MaxInARow = 20;

    private readonly Set<NodeId> _electors =
        [.. run.Scenario.Placements.Select(placed => placed.Address).Where(role => role.Role == run.Subject.Form.Leading?.Role)
            .Select(role => role.Node)];

    private readonly List<Awaited> _open = [];
    private NodeId? _leader;
    private bool _hasRules;
    private bool _hasOverlaps;
    private bool _hasLeaderCrashed;
    private int _elections;
    private int _operations;
    private int _inARow;

    public void Write(List<string> asserted)
    {
        foreach (var step in run.Steps)
        {
            switch (step)
            {
                case PlayedStep.Invoked operation:
                    Begin(operation);
                    break;
                case PlayedStep.Completed end when _open.Find(open => open.Operation == end.Operation) is { } awaited:
                    End(awaited, end.Reply);
                    break;
                case PlayedStep.Elected elected:
                    NameLeader(elected.Leader);
                    break;
                case PlayedStep.Fault fault:
                    Strike(fault.Action);
                    break;
                case PlayedStep.Reached reached when _electors.IsEmpty && run.Checkable(reached.Properties) is [_, ..] names:
                    script.Once(Assertion(names));
                    break;
                case PlayedStep.LeftOut leftOut:
                    script.LeaveOut(leftOut.What);
                    break;
            }
        }

        while (_open is [var unanswered, ..])
        {
            End(unanswered, reply: null);
        }

        script.Strike(new FaultAction.Heal()); // Correct code may need a whole network for the evidence that wrong code gave without.
        script.OnAll(Assertion(asserted));
        script.FailFor(run.Broken.Intersect(run.Properties.Select(property => property.Name)).Except(asserted));
    }

    /// <summary>
    /// A property's evidence may have come from a step that is left out, or from the winner of a race. Then evidence for the clients'
    /// history is enough, or for any property if the algorithm promises nothing about that.
    /// </summary>
    private string Assertion(List<string> reached)
    {
        var names = reached.FindAll(name => (script.LeftOut.Count == 0 && !_hasOverlaps) || name == run.Subject.Judge?.Property.Name);
        var newLine = names.Count > 4 ? "\n            " : "";
        return $"await AssertPropertiesAsync({newLine}{string.Join(", ", names.Select(Literals.Quote))});";
    }

    private void Begin(PlayedStep.Invoked operation)
    {
        var (node, role) = operation.Role;
        if (!operation.IsTyped && ++_inARow > MaxInARow)
        {
            script.LeaveOut($"an operation after the first {MaxInARow} in a row");
            return;
        }

        string command;
        try
        {
            command = literals.Of(operation.Command);
        }
        catch (NotSupportedException refusal)
        {
            script.LeaveOut($"an operation of {operation.Role}: {refusal.Message}");
            return;
        }

        var isCalm = !_hasRules && script.Cuts.IsEmpty && script.Down.IsEmpty;
        var reachesLeader = _leader is { } leader && MajorityAround(leader).Contains(node);
        var isAnswered = operation.Number != 0;
        var timeout = isCalm || !MajorityAround(node).IsEmpty || !isAnswered ? "" : ", timeout: TimeSpan.FromSeconds(3)";
        var sender = isAnswered ? "TestActor" : "CreateTestProbe()";
        script.On(script.Name(node), $"Role({Literals.Quote(role)}{timeout}).Tell({command}, {sender});");

        // Overlapping operations may refuse each other, and their replies come in any order.
        _open.ForEach(open => open.MustSucceed = false);
        _hasOverlaps |= _open.Count > 0;
        var isServed = _electors.IsEmpty ? isCalm && _operations == 0 : reachesLeader && role != run.Subject.Form.Leading!.Role;
        _operations++;
        if (isAnswered)
        {
            _open.Add(new Awaited(operation, script.Name(node), _elections) { MustSucceed = isServed && _open.Count == 0 });
        }
    }

    /// <summary>Which reply is right is for the properties to say, so only its base type is expected.</summary>
    private void End(Awaited awaited, Type? reply)
    {
        _open.Remove(awaited);
        while (reply?.BaseType is { IsAbstract: true, Namespace: not "System" } general)
        {
            reply = general;
        }

        script.On(awaited.Node, awaited.MustSucceed && reply is not null && literals.CanName(reply)
            ? $"await ExpectMsgAsync<{(reply == typeof(string) ? "string" : literals.NameOf(reply))}>();"
            : "await ExpectMsgAsync<object>(); // a reply, or Status.Failure");
    }

    private void Strike(FaultAction fault)
    {
        _inARow = 0;
        _open.ForEach(open => open.MustSucceed = false);
        if (fault is FaultAction.Crash(var crashed))
        {
            // A test actor ends with its node, and a name from before the last election may stand for that node.
            foreach (var awaited in _open.FindAll(open => open.Election != _elections))
            {
                End(awaited, reply: null);
            }

            _open.RemoveAll(open => open.Operation.Role.Node == crashed);
            _hasLeaderCrashed |= crashed == _leader;
        }

        if (fault is FaultAction.SetLinks(var all))
        {
            var rules = all.Where(rule => rule.IsOf(run.Scenario.Name)).Select(rule => literals.Of(rule with { Scenario = null })).ToList();
            _hasRules = rules.Count > 0;
            script.Once($"await TestConductor.SetLinkRulesAsync({string.Join(", ", rules)});");
            return;
        }

        script.Strike(fault);
    }

    /// <summary>The nodes of a majority are alike, so whichever wins the real election takes the part of the played leader.</summary>
    private void NameLeader(NodeId leader)
    {
        var majority = MajorityAround(leader);
        var isForced = _leader is not { } old || _hasLeaderCrashed || !majority.Contains(old);
        if (majority.IsEmpty || !isForced)
        {
            script.LeaveOut("an election that no crash or clean partition forces");
        }

        if (majority.IsEmpty || (!isForced && leader == _leader))
        {
            return;
        }

        var number = ++_elections == 1 ? "" : $"{_elections}";
        var among = majority == run.Scenario.Nodes ? "" : script.Names(majority);
        _leader = leader;
        _hasLeaderCrashed = false;
        _inARow = 0;
        if (majority.Select(RolesOn).Distinct().Count() > 1)
        {
            script.OnAll($"await AwaitLeaderAsync({among});");
            script.LeaveOut($"that {leader} is the leader: the nodes have different roles, so they keep their names");
            return;
        }

        script.OnAll($"var (leader{number}, followers{number}) = await AwaitLeaderAsync({among}); // {leader} led in the saved run");
        script.Aliases[leader] = $"leader{number}";
        foreach (var (place, follower) in majority.Remove(leader).Index())
        {
            script.Aliases[follower] = $"followers{number}[{place}]";
        }
    }

    private Set<string> RolesOn(NodeId node) =>
        [.. run.Scenario.Placements.Where(placed => placed.Address.Node == node).Select(placed => placed.Address.Role)];

    /// <summary>The running electors on a node's side, if they are a majority that is cleanly apart from the rest. Else empty.</summary>
    private Set<NodeId> MajorityAround(NodeId node)
    {
        var side = script.SideOf(node);
        var isClean = script.Cuts.All(cut => script.Cuts.Contains(new Link(cut.To, cut.From)))
            && side.All(other => script.SideOf(other) == side);
        var running = side.Intersect(_electors).Except(script.Down);
        return isClean && !_hasRules && running.Contains(node) && running.Count * 2 > _electors.Count ? running : [];
    }

    /// <summary>An operation whose reply will come to the test actor of a node, which has its name from that election.</summary>
    private sealed record Awaited(PlayedStep.Invoked Operation, string Node, int Election)
    {
        public bool MustSucceed { get; set; }
    }
}
