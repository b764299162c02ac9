using System.Globalization;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BankCommands;

/// <summary><c>bank</c>: single requests to the built-in application, and its settings.</summary>
public sealed class BankPalette(IBankHost host)
{
    public const string Name = "bank";

    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);
    private static readonly Parameter Account = Parameter.Text("account", "its name; the first request opens it", 30);
    private static readonly Parameter Time = Parameter.Duration("time", "how long").Between(TimeSpan.FromMilliseconds(100), MaxWait);

    /// <summary>The only command that does not touch the nodes.</summary>
    public static Command Defaults { get; } = FaultSyntax.Reading(
        "bank defaults akka.cluster gossip-interval,roles", "Looks keys up in Akka's own default settings.",
        Parameter.Text("section", "such as akka.cluster", 200), Parameter.Text("keys", "within it, with commas between them", 1_000))
        .Doing(ShowDefaults);

    public Palette Palette => new(Name, "Be a customer of the bank, or change its settings.",
    [
        Request("bank deposit ann 10", "Adds to an account, which is a sharded, persistent entity.", "the new balance is",
            Account, Parameter.Integer("amount", "how much").Between(1, 1_000_000)),
        Request("bank balance ann", "Reads an account.", "the balance is", Account),
        Request("bank ticket", "Takes the next number from the ticket machine, which is a singleton.", "you have ticket"),
        Request("bank display", "Reads a node's display, which subscribes to the tickets.", "the display shows"),
        Request("bank stall 10s", "Keeps a node's display busy, so that its mailbox fills.", "the display is busy, and shows", Time),
        Request("bank visit", "Counts a visit in a node's replica of a counter.", "that makes"),
        Request("bank visits", "Reads that replica.", "the count is"),
        FaultSyntax.Of(
            "bank configure split-brain-resolver.stable-after=7s", "Sets keys of akka.cluster for the nodes that start from now on.",
            Parameter.Text("settings", "key=value, or several in quotes; they replace those given before", 1_000).Optional().OrEmpty())
            .Doing(Configure),
        FaultSyntax.Of("bank restart", "Kills all nodes, and starts a new cluster.", Parameter.Flag("fresh", "erase the journal too")) with
        {
            TimeLimit = 3 * MaxWait,
            Handler = (c, stopped) => host.Restart(c, c.Flag("fresh"), stopped),
        },
        FaultSyntax.Of("bank wait 5s", "Lets the bank run for a while.", Time) with
        {
            TimeLimit = 2 * MaxWait,
            Handler = (c, stopped) => Task.Delay(c.Duration("time"), stopped),
        },
        Defaults,
    ]);

    private static void ShowDefaults(CommandContext c)
    {
        foreach (var key in c.Text("keys").Split(',', StringSplitOptions.TrimEntries))
        {
            c.Line(Cell.Strong(key), $" = {AkkaKeys.DefaultOf($"{c.Text("section")}.{key}")}");
        }
    }

    /// <summary>The lab counts tickets and balances in one table, so no account may have the tickets' key.</summary>
    private static string AccountIn(CommandContext c)
    {
        var name = c.Text("account");
        if (!name.EnumerateRunes().All(FitsInName) || name.StartsWith("tickets", StringComparison.Ordinal))
        {
            throw new BadInput("An account's name has only letters, digits and hyphens, and does not begin with tickets.");
        }

        return name;
    }

    /// <summary>Accents and the vowels of many scripts are marks of their own.</summary>
    private static bool FitsInName(Rune character) => Rune.IsLetterOrDigit(character) || character.Value == '-'
        || Rune.GetUnicodeCategory(character) is UnicodeCategory.NonSpacingMark or UnicodeCategory.SpacingCombiningMark;

    private void Configure(CommandContext c)
    {
        host.Configure(BankTuning.Parse(c.TextOrNull("settings") ?? "", host.Nodes));
        c.Line("A node reads its settings when it starts.");
    }

    private Command Request(string example, string description, string answer, params Parameter[] own)
    {
        var syntax = FaultSyntax.Of(example, description,
        [
            .. own,
            Parameter.Node("node", "where to ask; the first running node if omitted").AsSwitch(),
            (Time with { Name = "timeout", Description = "how long to wait for the answer" }).AsSwitch().Or(TimeSpan.FromSeconds(30)),
        ]);
        return syntax with { TimeLimit = 2 * MaxWait, GoesOn = "The request may still take effect.", Handler = Ask };

        async Task Ask(CommandContext c, CancellationToken stopped)
        {
            var request = syntax.Name switch
            {
                "deposit" => new BankRequest(syntax.Name, AccountIn(c), c.Integer("amount")),
                "balance" => new BankRequest(syntax.Name, AccountIn(c)),
                "stall" => new BankRequest(syntax.Name, Amount: (long)c.Duration("time").TotalMilliseconds),
                _ => new BankRequest(syntax.Name),
            };
            var node = host.Asked(c.NodeOrNull("node"));
            var limit = c.Duration("timeout");
            var number = await host.Ask(node, request, limit, stopped).ConfigureAwait(false)
                ?? throw new CommandFailed($"{node} has no answer after {Durations.Format(limit)}. The request may still take effect.");
            c.Line(Cell.Strong(node), $" answers: {answer} {number}");
        }
    }
}
