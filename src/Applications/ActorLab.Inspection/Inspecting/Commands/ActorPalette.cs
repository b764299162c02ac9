using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary><c>actor</c>: the actors of the nodes' Akka systems.</summary>
public sealed class ActorPalette(IAkkaSurvey akka)
{
    public Palette Palette => new("actor", "The nodes' actors: their tree, the singletons, and dead letters.",
    [
        FaultSyntax.Reading(
            "actor hierarchy --start /system --depth 1", "Shows the live actors of a node as a tree.",
            Parameter.Node("node", "whose; the first running node's if omitted").AsSwitch(),
            Parameter.Text("start", "the path to begin at", 1_000).AsSwitch().Or("/user").Short('s'),
            Parameter.Integer("depth", "how many levels below it").AsSwitch().Between(0, 100).Or(4).Short('d'))
            with { Handler = Hierarchy },
        FaultSyntax.Reading("actor singletons", "Shows where each cluster singleton lives, sharding's coordinators included.")
            with { Handler = Singletons },
        FaultSyntax.Reading("actor dead-letters", "Counts the messages that reached no actor, since each node started.")
            with { Handler = DeadLetters },
    ]);

    /// <summary>People paste paths from logs, with an address in front and an incarnation after them.</summary>
    public static string LocalPath(string path)
    {
        var address = path.IndexOf("://", StringComparison.Ordinal);
        var start = address < 0 ? 0 : path.IndexOf('/', address + "://".Length);
        return start < 0 ? "/" : "/" + path[start..].Split('#')[0].Trim('/');
    }

    private async Task Hierarchy(CommandContext c, CancellationToken stopped)
    {
        var question = $"actors?path={Uri.EscapeDataString(LocalPath(c.Text("start")))}&depth={c.Integer("depth")}";
        var actors = await akka.Ask<List<ActorLine>>(c.NodeOrNull("node"), question, stopped).ConfigureAwait(false);
        c.Table(
            ["actor", "type", Column.Right("children"), Column.Right("queued")],
            actors.Select(actor => new Cell[] { actor.Path, Cell.Dim(actor.Type), actor.Children, actor.Queued }));
    }

    private async Task Singletons(CommandContext c, CancellationToken stopped)
    {
        var homes = (await akka.AskAll<Agent.Placement>(c, "placement", stopped).ConfigureAwait(false))
            .SelectMany(one => one.Answer.Singletons, (one, path) => (one.Node, Name: NameOf(path, one.Answer)))
            .ToLookup(one => one.Name, one => one.Node);
        if (homes.Count == 0)
        {
            c.Line("No singleton is running. After a node is removed, the next one waits a while before it takes over.");
            return;
        }

        c.Table(["singleton", "lives on"], homes.OrderBy(home => home.Key, StringComparer.Ordinal).Select(home => new Cell[]
        {
            home.Key, home.Count() == 1 ? Cell.Good(home.Single()) : Cell.Bad(string.Join(" and ", home)),
        }));

        static string NameOf(string path, Agent.Placement placement) =>
            placement.SingletonRoles.TryGetValue(path, out var role) ? $"{path} (role {role})" : path;
    }

    private async Task DeadLetters(CommandContext c, CancellationToken stopped)
    {
        var letters = (await akka.AskAll<List<DeadLetterLine>>(c, "dead-letters", stopped).ConfigureAwait(false))
            .SelectMany(one => one.Answer, (one, letter) => (one.Node, Letter: letter)).OrderByDescending(one => one.Letter.Count).ToList();
        if (letters.Count == 0)
        {
            c.Line("There has been no dead letter.");
            return;
        }

        c.Table(["node", "message", "to", Column.Right("count"), "last"], letters.Select(one => new Cell[]
        {
            Cell.Strong(one.Node), one.Letter.Message, SafeText.Shorten(one.Letter.To, 100), one.Letter.Count,
            ClockText.Moment(one.Letter.LastAt),
        }));
    }
}
