using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The commands of <c>bank</c> that act on its nodes, for the lessons. Its description has those of its customers.</summary>
public static class BankOperator
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(6);

    public static Command[] CommandsOver(IBankHost host) =>
    [
        FaultSyntax.Of(
            "bank configure split-brain-resolver.stable-after=7s", "Sets keys of akka.cluster for the nodes that start from now on.",
            Parameter.Text("settings", "key=value, or several in quotes; they replace those given before", 1_000).Optional().OrEmpty())
            .Doing(c => Configure(host, c)),
        FaultSyntax.Of("bank restart", "Kills all nodes, and starts a new cluster.", Parameter.Flag("fresh", "erase the journal too")) with
        {
            TimeLimit = Limit,
            Handler = (c, stopped) => host.Restart(c, c.Flag("fresh"), stopped),
        },
        FaultSyntax.Of("bank wait 5s", "Lets the bank run for a while.", OperationPalettes.Time("time", "how long")) with
        {
            TimeLimit = Limit,
            Handler = (c, stopped) => Task.Delay(c.Duration("time"), stopped),
        },
        FaultSyntax.Reading(
            "bank defaults akka.cluster gossip-interval,roles", "Looks keys up in Akka's own default settings.",
            Parameter.Text("section", "such as akka.cluster", 200), Parameter.Text("keys", "within it, with commas between them", 1_000))
            .Doing(ShowDefaults),
    ];

    private static void ShowDefaults(CommandContext c)
    {
        foreach (var key in c.Text("keys").Split(',', StringSplitOptions.TrimEntries))
        {
            c.Line(Cell.Strong(key), $" = {AkkaKeys.DefaultOf($"{c.Text("section")}.{key}")}");
        }
    }

    private static void Configure(IBankHost host, CommandContext c)
    {
        host.Configure(BankTuning.Parse(c.TextOrNull("settings") ?? "", host.Nodes));
        c.Line("A node reads its settings when it starts.");
    }
}
