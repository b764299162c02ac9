using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>One field of one actor.</summary>
public sealed record FieldRow(string Node, string Actor, string Name, string Value)
{
    public static IEnumerable<FieldRow> Of(NodeId node, ActorDetails role) =>
    [
        .. role.Disk.Select(field => new FieldRow(node.Name, role.Path, $"{field.Name} (on disk)", field.Text)),
        .. role.Memory.Select(field => new FieldRow(node.Name, role.Path, field.Name, field.Text)),
    ];

    /// <summary>Whether a name such as <c>server</c> or <c>n1/server</c> means a role.</summary>
    public static bool Names(string name, Address role) => name == role.Role || name == $"{role}";
}

/// <summary>A host that can read its actors.</summary>
public interface IActorHost
{
    /// <summary>The fields of all living actors that have this name. The host may add a remark to the command's output.</summary>
    Task<List<FieldRow>> FieldsOf(string actor, CommandContext c, CancellationToken cancellationToken);
}

/// <summary><c>actor fields</c>, on every host.</summary>
public static class ActorFieldsCommand
{
    public static Command OfRoles(IActorHost host, string example) =>
        Of(host, example, "a role, or a node and a role", "Name a role, with or without its node.");

    public static Command OfAkka(IActorHost host) =>
        Of(host, "basket-1", "its path, its name or its class", "Only the program's own are known: actor hierarchy lists them.");

    private static Command Of(IActorHost host, string example, string howToName, string advice) => FaultSyntax.Reading(
        $"actor fields {example}", "Shows the fields of an actor, on every node where it lives.", Parameter.Text("actor", howToName, 1_000))
        with
    {
        Handler = async (c, cancellationToken) =>
        {
            var rows = await host.FieldsOf(c.Text("actor"), c, cancellationToken).ConfigureAwait(false);
            if (rows.Count == 0)
            {
                throw new CommandFailed($"No actor {SafeText.Shorten(c.Text("actor"), 100)} lives at this time. {advice}");
            }

            c.Table(
                ["node", "actor", "field", "value"], rows.Select(Cell[] (row) => [row.Node, Cell.Strong(row.Actor), row.Name, row.Value]));
        },
    };
}
