using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Call = ActorLab.Controller.Call;

namespace ActorLab.Applications;

/// <summary>
/// The console commands of a played run that need its clients or its members. The lab knows their definitions, and has the worker run
/// them, inside the simulation.
/// </summary>
public sealed class PlayedCommands : IOperationHost
{
    public const string Members = "cluster";

    private readonly Application _application;
    private readonly Func<PlayedClients> _clients;

    /// <summary>Only for the definitions.</summary>
    public PlayedCommands(Application application)
        : this(application, () => throw new InvalidOperationException("Only a worker can run this command."))
    {
    }

    internal PlayedCommands(Application application, Func<PlayedClients> clients)
    {
        _application = application;
        _clients = clients;
    }

    public Command[] OfMembers =>
    [
        AkkaSyntax.Leave.Doing(Leave), AkkaSyntax.Down.Doing(Down), AkkaSyntax.Join.Doing(Join), AkkaSyntax.DownUnreachable.Doing(DownLost),
    ];

    /// <param name="others">Those that the host has besides, whose names a description must not take.</param>
    /// <exception cref="BadInput">A command of the description cannot be typed.</exception>
    public IReadOnlyList<Palette> Palettes(IReadOnlyList<Palette> others)
    {
        List<Palette> own = [.. others, new RequestCommands(_clients).ToRoutesAndActors];
        if (_application.HasCluster && others.All(palette => palette.Name != Members))
        {
            own.Add(new(Members, "The members.", OfMembers));
        }

        List<Command> ofClients =
        [
            FaultSyntax.Of("client finish", "Ends all faults, restarts the nodes that are down, and checks the whole history.")
                with { Handler = (c, _) => ShowResult(c, _clients().Finish()) },
            LateStorm.Syntax with { Handler = (c, _) => ShowResult(c, _clients().Storm(LateStorm.In(c))) },
        ];
        if (_application.Description is null)
        {
            return [.. own, new(OperationPalettes.Client, "Check the run.", ofClients)];
        }

        var rate = Parameter.Integer("rate", "operations a second; 0 stops them").Between(0, RequestCommands.MaxRate);
        ofClients.Add(FaultSyntax.Of("client load 10", "Sets how often the description's clients ask.", rate).Doing(SetRate));
        return new OperationPalettes(_application.Workloads, _application.Commands, this).AddTo(own, ofClients);
    }

    string IOperationHost.Asked(string? node)
    {
        var withClients = _clients().Workload.Clients.Select(client => client.Node.Name).ToList();
        var first = withClients.Find(name => _clients().Cluster[new NodeId(name)].IsRunning);
        var asked = _clients().Asked(node ?? first).Name;
        return withClients.Contains(asked) ? asked : throw new CommandFailed($"{asked} has no clients.");
    }

    Task<HistoryOperation> IOperationHost.Send(Func<AppWorkload, Call> make, TimeSpan limit, CancellationToken cancellationToken) =>
        _clients().Send(make(_clients().Workload));

    private static List<(string Name, bool IsReachable)> MembersOf(SimulatedNode node) =>
    [
        .. from member in node.Peek("GET", "status")?["members"]!.AsArray() ?? []
           select ((string)member!["node"]!, (bool)member["reachable"]!),
    ];

    private static void Change(SimulatedNode asked, string verb, string member)
    {
        if (asked.AskNow("POST", $"cluster/{verb}", new { Node = member }) is { Status: >= 300 } refusal)
        {
            throw new CommandFailed(refusal.Sentence);
        }
    }

    private void SetRate(CommandContext c)
    {
        _clients().SetRate((int)c.Integer("rate"));
        c.Line($"{Counted.Of(c.Integer("rate"), "operation")} a second");
    }

    private async Task ShowResult(CommandContext c, Task<RunResult> checking)
    {
        var result = await checking.ConfigureAwait(false);
        var verdicts = WatchedOrders.VerdictsOf(result, now: 0).Select(finding => _clients().Excused(finding) with { At = null });
        VerdictTable.Show(c, [.. verdicts], _ => "");
    }

    private string? NodeAt(string address) =>
        _clients().Cluster.Nodes.FirstOrDefault(node => (string?)node.Peek("GET", "status")?["selfAddress"] == address.TrimEnd('/'))?.Name;

    private IEnumerable<SimulatedNode> BestConnectedFirst() => _clients().Cluster.Nodes.Where(node => node.IsRunning)
        .OrderByDescending(node => MembersOf(node).Count(member => member.IsReachable));

    private void Leave(CommandContext c)
    {
        var name = AkkaSyntax.Leaver(c, NodeAt, () => _clients().Asked(null).Name);
        Change(_clients().Asked(name), "leave", name);
        c.Line(Cell.Strong(name), " is leaving");
    }

    private void Down(CommandContext c)
    {
        var name = AkkaSyntax.Named(c, NodeAt);
        var asked = BestConnectedFirst().Where(node => MembersOf(node).Exists(member => member.Name == name))
            .MinBy(node => node.Name == name) ?? throw new CommandFailed($"No running node has {name} as a member.");
        Down(asked, name, c);
    }

    private void Down(SimulatedNode asked, string member, CommandContext c)
    {
        _clients().Cluster.Reports.Judges.IsDisturbed = true;
        Change(asked, "down", member);
        c.Line($"{asked.Name} marks ", Cell.Strong(member), " as down");
    }

    private void DownLost(CommandContext c)
    {
        var asked = _clients().Asked(c.NodeOrNull("node") ?? BestConnectedFirst().FirstOrDefault()?.Name);
        var lost = MembersOf(asked).FindAll(member => !member.IsReachable);
        lost.ForEach(member => Down(asked, member.Name, c));
        if (lost.Count == 0)
        {
            c.Line($"{asked.Name} reaches all members");
        }
    }

    private void Join(CommandContext c)
    {
        var joiner = _clients().Asked(c.Node("joiner"));
        var member = AkkaSyntax.Named(c, NodeAt);
        if (MembersOf(joiner).Count > 0)
        {
            throw new CommandFailed($"{joiner.Name} is in a cluster already, and a process joins only once.");
        }

        Change(joiner, "join", member);
        c.Line(Cell.Strong(joiner.Name), $" asks {member} to let it in");
    }
}
