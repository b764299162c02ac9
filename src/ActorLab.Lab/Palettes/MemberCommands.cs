using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands of <c>cluster</c> that join nodes and remove unreachable ones, and how all of them name a member.</summary>
internal static class MemberCommands
{
    public static readonly Parameter Address = Parameter.Text("address", "its Akka address, in the place of its name", 300).AsSwitch();

    private static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public static IEnumerable<Command> For(LabContext lab) =>
    [
        new Command("join", "Makes a node that is in no cluster join that of another node.")
        {
            Parameters = [Parameter.Node("joiner", "who joins"), Parameter.Node("node", "a member to join").Optional(), Address],
            Example = "cluster join n3 n1",
            Handler = LabPalettes.OrFailed((c, stopped) => Join(lab, c, stopped)),
        },
        new Command("down-unreachable", "Marks all members as down that one node cannot reach.")
        {
            Parameters = [Parameter.Node("node", "whose view counts; the best-connected node's if omitted").AsSwitch()],
            Example = "cluster down-unreachable",
            Handler = LabPalettes.OrFailed((c, stopped) => DownUnreachable(lab, c, stopped)),
        },
    ];

    /// <summary>The node that <c>node</c> or <see cref="Address"/> names.</summary>
    /// <exception cref="BadInput">Both or neither are given, or no node has that address.</exception>
    public static string Named(LabContext lab, CommandContext c) => (c.NodeOrNull("node"), c.TextOrNull(Address.Name)) switch
    {
        ({ } node, null) => node,
        (null, { } address) => lab.Setup.Ports.Values.FirstOrDefault(ports =>
                Akka.Actor.Address.TryParse(address, out var parsed) && parsed.Port == ports.RemotingPort
                && parsed.Host == (lab.Setup.Remoting?[ports.Name].Address.ToString() ?? "127.0.0.1"))?.Name
            ?? throw new BadInput($"No node has the address {SafeText.Shorten(address, 100)}: cluster show lists them."),
        _ => throw new BadInput("Name one node, such as n2, or give its address with --address."),
    };

    private static async Task Join(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var (joiner, member) = (lab.Asked(c.Node("joiner")), Named(lab, c));
        if ((await lab.Nodes.Status(joiner, stopped).ConfigureAwait(false)).Members.Count > 0)
        {
            throw new CommandFailed(
                $"{joiner} is in a cluster already, and a process joins only once: node restart {joiner} starts another.");
        }

        await lab.Nodes.Join(joiner, member, stopped).ConfigureAwait(false);
        for (var end = DateTimeOffset.Now + JoinLimit; DateTimeOffset.Now < end; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            if ((await lab.Nodes.Status(joiner, stopped).ConfigureAwait(false)).Members is { Count: > 0 } members)
            {
                c.Line(Cell.Strong(joiner), $" joined the cluster of {string.Join(", ", members.Select(one => one.Node))}");
                return;
            }
        }

        throw new CommandFailed(
            $"{member} did not let {joiner} in within {Durations.Format(JoinLimit)}: cluster status shows who reaches whom.");
    }

    private static async Task DownUnreachable(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var view = await ClusterPalette.ViewOf(lab, c, stopped).ConfigureAwait(false);
        var lost = view.Members.Where(member => !member.Reachable && member.Status != "Down").Select(member => member.Node).ToList();
        if (lost.Count == 0)
        {
            c.Line($"{view.Node} reaches all members");
        }

        await Task.WhenAll(lost.Select(node => Departure.Down(lab, c, view.Node, node, stopped))).ConfigureAwait(false);
    }
}
