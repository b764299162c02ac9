using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands that a <see cref="ClusterForm"/> declares beside its operations. Hosts add handlers.</summary>
internal static class FormSyntax
{
    public const int MaxEntries = 1_000;
    public const int UsualEntries = 20;

    public static Command Read(ClusterForm form, Excerpt excerpt) => FaultSyntax.Of(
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
