using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>actor</c>: the actors of the nodes' Akka systems.</summary>
internal static class ActorPalette
{
    public static Palette For(LabContext lab) => new("actor", "The nodes' actors: their tree, the singletons, and dead letters.",
    [
        new Command("hierarchy", "Shows the live actors of a node as a tree.")
        {
            Parameters =
            [
                Parameter.Node("node", "whose; the first running node's if omitted").AsSwitch(),
                Parameter.Text("start", "the path to begin at", 1_000).AsSwitch().Or("/user"),
                Parameter.Integer("depth", "how many levels below it").AsSwitch().Between(0, 100).Or(4),
            ],
            Example = "actor hierarchy --start /system --depth 1",
            Handler = LabPalettes.OrFailed((c, stopped) => Hierarchy(lab, c, stopped)),
        },
        new Command("singletons", "Shows where each cluster singleton lives, sharding's coordinators included.")
        {
            Example = "actor singletons",
            Handler = (c, stopped) => Singletons(lab, c, stopped),
        },
        new Command("dead-letters", "Counts the messages that reached no actor, since each node started.")
        {
            Example = "actor dead-letters",
            Handler = (c, stopped) => DeadLetters(lab, c, stopped),
        },
    ]);

    /// <summary>Asks every node, and says which did not answer: their part is missing from what the command shows.</summary>
    /// <exception cref="CommandFailed">None answered.</exception>
    public static async Task<List<(string Node, T Answer)>> AskAll<T>(
        LabContext lab, OutputWriter c, string question, CancellationToken stopped)
        where T : class
    {
        var all = await lab.AskAll((node, token) => lab.Nodes.Read<T>(node, $"akka/{question}", token), stopped).ConfigureAwait(false);
        if (all.Where(one => one.Answer is null).Select(one => one.Node.Name).ToList() is { Count: > 0 } silent)
        {
            c.Line(
                silent.Count < all.Count
                    ? $"No answer from {string.Join(", ", silent)}."
                    : throw new CommandFailed("No node answers. node list shows their processes."),
                Tone.Warn);
        }

        return [.. all.Where(one => one.Answer is not null).Select(one => (one.Node.Name, one.Answer!))];
    }

    private static async Task Hierarchy(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var question = $"akka/actors?path={Uri.EscapeDataString(c.Text("start"))}&depth={c.Integer("depth")}";
        var actors = await lab.Nodes.Read<List<ActorLine>>(lab.Asked(c.NodeOrNull("node")), question, stopped).ConfigureAwait(false);
        c.Table(
            ["actor", "type", Column.Right("children"), Column.Right("queued")],
            actors.Select(actor => new Cell[] { actor.Path, Cell.Dim(actor.Type), actor.Children, actor.Queued }));
    }

    private static async Task Singletons(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var homes = (await AskAll<Agent.Placement>(lab, c, "placement", stopped).ConfigureAwait(false))
            .SelectMany(one => one.Answer.Singletons, (one, path) => (one.Node, Path: path)).ToLookup(one => one.Path, one => one.Node);
        if (homes.Count == 0)
        {
            c.Line("No singleton is running. After a node is removed, the next one waits a while before it takes over.");
            return;
        }

        c.Table(["singleton", "lives on"], homes.OrderBy(home => home.Key, StringComparer.Ordinal).Select(home => new Cell[]
        {
            home.Key, home.Count() == 1 ? Cell.Good(home.Single()) : Cell.Bad(string.Join(" and ", home)),
        }));
    }

    private static async Task DeadLetters(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var letters = (await AskAll<List<DeadLetterLine>>(lab, c, "dead-letters", stopped).ConfigureAwait(false))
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
