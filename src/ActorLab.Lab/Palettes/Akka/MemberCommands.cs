using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The commands of <c>cluster</c> that add and remove members.</summary>
internal sealed class MemberCommands(
    NodeSurvey survey, NodeClient client, NodePreparation setup, AkkaSurvey akka, MemberDeparture departure)
{
    private static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public IEnumerable<Command> All =>
    [
        AkkaSyntax.Leave with
        {
            GoesOn = "The node still leaves: cluster show has the members.",
            Handler = Handlers.OrFailed(Leave),
        },
        AkkaSyntax.Down with
        {
            GoesOn = "The node may still be marked as down: cluster show has the members.",
            Handler = Handlers.OrFailed((c, stopped) => departure.Down(c, AkkaSyntax.Named(c, NodeAt), stopped)),
        },
        AkkaSyntax.Join with { Handler = Handlers.OrFailed(Join) },
        AkkaSyntax.DownUnreachable with { Handler = Handlers.OrFailed(DownUnreachable) },
    ];

    private string? NodeAt(string address) => survey.Ids.Select(id => id.Name).FirstOrDefault(node =>
        Akka.Actor.Address.TryParse(address, out var parsed) && parsed.Port == setup.Ports.GetValueOrDefault(node)?.RemotingPort
        && parsed.Host == (setup.Remoting?[node].Address.ToString() ?? "127.0.0.1"));

    private Task Leave(CommandContext c, CancellationToken stopped) =>
        departure.Leave(c, AkkaSyntax.Leaver(c, NodeAt, () => survey.Asked(null)), stopped);

    private async Task Join(CommandContext c, CancellationToken stopped)
    {
        var joiner = survey.Asked(c.Node("joiner"));
        var member = AkkaSyntax.Named(c, NodeAt);
        if ((await client.Status(joiner, stopped).ConfigureAwait(false)).Members.Count > 0)
        {
            throw new CommandFailed(
                $"{joiner} is in a cluster already, and a process joins only once: node restart {joiner} starts another.");
        }

        await client.Join(joiner, member, stopped).ConfigureAwait(false);
        for (var end = DateTimeOffset.Now + JoinLimit; DateTimeOffset.Now < end; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            if ((await client.Status(joiner, stopped).ConfigureAwait(false)).Members is { Count: > 0 } members)
            {
                c.Line(Cell.Strong(joiner), $" joined the cluster of {string.Join(", ", members.Select(one => one.Node))}");
                return;
            }
        }

        throw new CommandFailed(
            $"{member} did not let {joiner} in within {Durations.Format(JoinLimit)}: cluster status shows who reaches whom.");
    }

    private async Task DownUnreachable(CommandContext c, CancellationToken stopped)
    {
        var view = await akka.ViewOf(c.NodeOrNull("node"), stopped).ConfigureAwait(false);
        var lost = view.Members.Where(member => !member.Reachable && member.Status != "Down").Select(member => member.Node).ToList();
        if (lost.Count == 0)
        {
            c.Line($"{view.Node} reaches all members");
        }

        await Task.WhenAll(lost.Select(node => departure.Down(c, view.Node, node, stopped))).ConfigureAwait(false);
    }
}
