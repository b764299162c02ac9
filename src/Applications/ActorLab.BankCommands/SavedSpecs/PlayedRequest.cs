using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.BankCommands;

/// <summary>A request to the bank. Without a node, it went to the first that was running.</summary>
public sealed record PlayedRequest(long At, string? Node, string Name, string Account = "", long Amount = 1) : PlayedStep(At)
{
    /// <summary>The step for any command in a run of the bank; null as for <see cref="PlayedStep.OfCommand"/>.</summary>
    public static PlayedStep? StepOf(long at, string palette, string command, CommandContext c) => (palette, command) switch
    {
        ("bank", "deposit") => new PlayedRequest(at, c.NodeOrNull("node"), command, c.Text("account"), c.Integer("amount")),
        ("bank", "balance") => new PlayedRequest(at, c.NodeOrNull("node"), command, c.Text("account")),
        ("bank", "ticket" or "visit" or "visits" or "display") => new PlayedRequest(at, c.NodeOrNull("node"), command),
        ("cluster", "leave") => new Leaving(at),
        ("bank", "stall") => new LeftOut(at, "bank stall, which lasts for a time"),
        ("bank", "restart") when c.Flag("fresh") => new LeftOut(at, "the erasing of the journal by bank restart --fresh"),
        ("bank", "configure") => new LeftOut(at, "bank configure"),
        _ => OfCommand(at, palette, command),
    };
}
