using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The body of a saved spec while it is written. Steps of one node share a block, and a barrier follows each block.</summary>
public sealed class SpecScript(Set<NodeId> nodes)
{
    private const int MaxLines = 3_000;

    private readonly List<string> _lines = [];
    private readonly List<string> _block = [];
    private readonly List<string> _leftOut = [];
    private string? _blockNode;
    private int _barriers;

    /// <summary>The variables that stand for nodes of the played run, such as <c>leader</c>.</summary>
    public Dictionary<NodeId, string> Aliases { get; } = [];

    public Set<NodeId> Down { get; set; }

    public Set<Link> Cuts { get; private set; }

    public List<string> LeftOut =>
        [.. _leftOut.CountBy(what => what).Select(same => same.Value == 1 ? same.Key : $"{same.Key} ({same.Value} times)")];

    public string Name(NodeId node) => Aliases.GetValueOrDefault(node)
        ?? (node.Name is ['n', >= '1' and <= '5'] ? node.Name : $"new ActorLab.Core.NodeId({Literals.Quote(node.Name)})");

    public string Names(IEnumerable<NodeId> some) => string.Join(", ", some.Select(Name));

    /// <summary>A node, and those that it reaches in both directions.</summary>
    public Set<NodeId> SideOf(NodeId node) =>
        [.. nodes.Where(other => !Cuts.Contains(new Link(node, other)) && !Cuts.Contains(new Link(other, node)))];

    /// <summary>Adds a statement for one node, which is given as an expression.</summary>
    public void On(string node, string statement)
    {
        if (_blockNode is not null && _blockNode != node)
        {
            EndBlock();
        }

        _blockNode = node;
        _block.Add(statement);
    }

    /// <summary>Adds a statement that runs once, on whichever node.</summary>
    public void Once(string statement) => _block.Add(statement);

    public void OnAll(params string[] statements)
    {
        EndBlock();
        _lines.AddRange([.. statements, ""]);
    }

    public string NextBarrier() => $"await EnterBarrierAsync(\"step-{++_barriers}\");";

    public void LeaveOut(string what)
    {
        var comment = $"// Left out: {Literals.Printable(what)}.";
        var place = _block.Count > 0 ? _block : _lines;
        _leftOut.Add(Literals.Printable(what));
        if (place.LastOrDefault() != comment)
        {
            place.Add(comment);
        }
    }

    /// <summary>Names something that has no place among the steps, such as a setting.</summary>
    public void LeaveOutOfSetup(string what) => _leftOut.Add(Literals.Printable(what));

    /// <summary>Ends with a failure for each broken property that the spec cannot check, because a pass would look like a fix.</summary>
    public void FailFor(IEnumerable<string> properties)
    {
        foreach (var property in properties.ToList())
        {
            LeaveOutOfSetup($"a check of {property}, so the spec fails until you write one");
            var advice = $"The saved run broke {property}, which this spec cannot check. Put your own assertion here.";
            OnAll($"Assert.Fail({Literals.Quote(advice)});");
        }
    }

    /// <summary>Adds a fault of a node or of the network, or names it as left out.</summary>
    public void Strike(FaultAction fault)
    {
        switch (fault)
        {
            case IOfNode { Node: var stranger } when !nodes.Contains(stranger):
                LeaveOut($"a fault of {stranger}, which is not in the spec");
                break;
            case FaultAction.Crash(var node):
                Down = Down.Add(node);
                Once($"await TestConductor.ExitAsync({Name(node)});");
                break;
            case FaultAction.Stop(var node):
                Down = Down.Add(node);
                Once($"await TestConductor.ShutdownAsync({Name(node)});");
                break;
            case FaultAction.Restart(var node):
                Down = Down.Remove(node);
                Once($"await TestConductor.RestartAsync({Name(node)});");
                break;
            case FaultAction.Cut(var links):
                Cut([.. links.Where(link => nodes.Contains(link.From) && nodes.Contains(link.To))]);
                if (links.Any(LeaseLinks.Has))
                {
                    LeaveOut("the cut of the leases' store, which only the playground has");
                }

                break;
            case FaultAction.Heal:
                Cut([]);
                break;
            case FaultAction.Pause(var node):
                LeaveOut($"the pause of {node}: all nodes are in one process");
                break;
            case FaultAction.Resume or FaultAction.Starve { Share: 1 }:
                break; // What it ends has been named.
            case FaultAction.Starve:
                LeaveOut("node starve");
                break;
            default:
                LeaveOut(FaultWords.Of(fault));
                break;
        }
    }

    /// <exception cref="BadInput">Nobody would read it.</exception>
    public string ToText()
    {
        EndBlock();
        return _lines.Count > MaxLines
            ? throw new BadInput($"A spec of this run would have more than {MaxLines:N0} lines: save a shorter run.")
            : string.Join('\n', _lines.Select(line => line == "" ? "" : $"        {line}")).TrimEnd();
    }

    private void Cut(Set<Link> cuts)
    {
        var before = Cuts;
        Cuts = cuts;
        var smallest = nodes.Select(SideOf).MinBy(side => side.Count);
        if (cuts == before)
        {
            return;
        }

        if (cuts.IsEmpty)
        {
            Once("await TestConductor.HealAsync();");
        }
        else if (cuts == Partition.Split(nodes, [smallest, nodes.Except(smallest)]))
        {
            Once($"await TestConductor.IsolateAsync({Names(smallest)});");
        }
        else
        {
            ChangeLinks("BlackholeAsync", cuts.Except(before));
            ChangeLinks("PassThroughAsync", before.Except(cuts));
        }
    }

    private void ChangeLinks(string method, Set<Link> links)
    {
        foreach (var (from, to) in links)
        {
            if (!links.Contains(new Link(to, from)))
            {
                Once($"await TestConductor.{method}({Names([from, to])}, Akka.Remote.Transport.ThrottleTransportAdapter.Direction.Send);");
            }
            else if (from.CompareTo(to) < 0)
            {
                Once($"await TestConductor.{method}({Names([from, to])});");
            }
        }
    }

    public void EndBlock()
    {
        if (_block.Count == 0)
        {
            return;
        }

        var node = _blockNode ?? Name(nodes[0]);
        var awaits = _block.Exists(statement => statement.StartsWith("await ", StringComparison.Ordinal));
        if (_block is [var only])
        {
            var end = only.LastIndexOf(';');
            var call = awaits ? $"await RunOnAsync(() => {only["await ".Length..end]}" : $"RunOn(() => {only[..end]}";
            _lines.Add($"{call}, {node}){only[end..]}");
        }
        else
        {
            _lines.AddRange([awaits ? "await RunOnAsync(async () =>" : "RunOn(() =>", "{"]);
            _lines.AddRange([.. _block.Select(statement => $"    {statement}"), $"}}, {node});"]);
        }

        _lines.AddRange([NextBarrier(), ""]);
        _block.Clear();
        _blockNode = null;
    }
}
