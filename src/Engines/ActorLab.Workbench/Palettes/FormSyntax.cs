using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The commands that a <see cref="ClusterForm"/> declares. Hosts add handlers.</summary>
public static class FormSyntax
{
    public const int MaxEntries = 1_000;
    public const int UsualEntries = 20;

    public static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(5);

    /// <summary>An operation, with <c>--node</c> and <c>--timeout</c> unless it has parameters of those names itself.</summary>
    public static Command Operation(string palette, OperationKind kind)
    {
        var usualNode = kind switch
        {
            { AskedOfAll: not null } => "all that it concerns",
            { IsBalanced: true } => "the next in turn",
            _ => "the first that takes it (a cluster tries a leader first)",
        };
        Parameter[] parameters =
        [
            .. kind.Parameters.Select(OperationSyntax.ParameterOf),
            Parameter.Node("node", $"the node to ask; if omitted, {usualNode}").AsSwitch(),
            Parameter.Duration("timeout", "how long to wait for an answer").AsSwitch()
                .Between(TimeSpan.FromMilliseconds(10), TimeSpan.FromMinutes(1)).Or(kind.Limit ?? UsualLimit),
        ];
        return new Command(kind.Name, kind.Summary is [var first, .. var rest] ? $"{char.ToUpperInvariant(first)}{rest.TrimEnd('.')}." : "")
        {
            Parameters = [.. parameters.DistinctBy(parameter => parameter.Name)],
            Example = OperationSyntax.ExampleOf(palette, kind),
        };
    }

    public static TimeSpan LimitOf(OperationKind kind, CommandContext c) =>
        kind.Parameters.Any(parameter => parameter.Name == "timeout") ? kind.Limit ?? UsualLimit : c.Duration("timeout");

    public static Command Status(string palette, StatusForm? status = null) =>
        FaultSyntax.Reading($"{palette} status", status?.Summary ?? "Shows where the roles run, and their state.");

    public static Command Read(ClusterForm form, Excerpt excerpt) => FaultSyntax.Reading(
        $"{form.Name} {excerpt.Name} n1 --limit=10", excerpt.Summary,
        Parameter.Node("node", "whose"),
        Parameter.Integer("from", "the first index; the end if omitted").AsSwitch().Between(1, long.MaxValue),
        Parameter.Integer("limit", "how many entries").AsSwitch().Between(1, MaxEntries).Or(UsualEntries));

    public static Command Elect(ClusterForm form, Leading leading) => FaultSyntax.Of(
        $"{form.Name} elect n2", $"Makes a {leading.Role} stand for election now, and waits for the outcome.",
        Parameter.Node("node", "who stands"));

    public static Command CrashAfter(ClusterForm form) => FaultSyntax.Of(
        $"{form.Name} crash-after {form.CrashMoments[0].Name}", "Makes a node crash the next time it reaches a critical point.",
        Parameter.Choice("point", "when", [.. form.CrashMoments.Select(moment => moment.Name)]),
        Parameter.Node("node", "the node to crash; if omitted, the first running node, which also receives operations").AsSwitch());

    public static Command Recover(ClusterForm form) =>
        FaultSyntax.Of($"{form.Name} recover", "Restarts the nodes that are down from their disks.");

    /// <summary>Makes the node the first argument of an operation that is about its node.</summary>
    public static Command WithNodeFirst(ClusterForm form, OperationKind kind, Command command) => !kind.NamesNode ? command : command with
    {
        Parameters = [Parameter.Node("node", "the node that does it"), .. command.Parameters.Where(parameter => parameter.Name != "node")],
        Example = command.Example.Insert($"{form.Name} {kind.Name}".Length, " n1"),
    };
}
