using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The commands of <c>node</c> that end, start and hold up nodes, on every host.</summary>
public sealed class NodeFaultCommands(Func<IFaultHost> host)
{
    /// <summary>Those that labs, the simulator and the browser's cluster all offer.</summary>
    public Command[] Common =>
    [
        Kill,
        Of("pause", "Freezes processes (SIGSTOP): they keep their ports and answer nobody.",
            (_, node) => (new FaultAction.Pause(node), $" is paused; node resume {node} resumes it")),
        Of("resume", "Resumes paused processes (SIGCONT).", (_, node) => (new FaultAction.Resume(node), " is running again")),
    ];

    public Command Kill => Of(
        "kill", "Ends processes at once (SIGKILL), as a power cut would; a paused one too.",
        (_, node) => (new FaultAction.Crash(node), AnswerText.Killed(node.Name, process: null)));

    public Command Start => Of("start", "Starts stopped nodes from their data.", (_, node) => (new FaultAction.Restart(node), " is up"));

    public Command Restart => Of("restart", "Kills nodes and starts them again.", (_, node) => (new FaultAction.Reboot(node), " is up"));

    public Command GracefulRestart =>
        Restart with { Description = "Stops nodes gracefully and starts them again. A simulated node stops at once." };

    public Command Starve => Of(
        "starve", "Lets processes run for only a share of the time, in uneven slices, until node resume.",
        (c, node) => (
            new FaultAction.Starve(node, c.Number("share")),
            FormattableString.Invariant($" runs only {100 * c.Number("share"):0.#}% of the time; node resume {node} ends that")),
        Parameter.Number("share", "the share of the time in which they run").Between(0.05, 0.95).AsSwitch().Or("0.2"));

    public Command Stop(TimeSpan limit) => Of(
        "stop", $"Asks processes to exit gracefully (SIGTERM), and kills them after {Durations.Format(limit)}.",
        (_, node) => (new FaultAction.Stop(node), " stopped"));

    /// <summary>Waits for all, so that one node's failure does not hide what happened to the others.</summary>
    private static async Task AllOf(List<Task> works)
    {
        await Task.WhenAll(works).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var failures = works.Where(work => work.Exception is not null).Select(work => work.Exception!.InnerException!).ToList();
        if (failures.Count > 1 && failures.All(failure => failure is CommandFailed))
        {
            throw new CommandFailed(string.Join(" ", failures.Select(failure => failure.Message)));
        }

        await Task.WhenAll(works).ConfigureAwait(false);
    }

    /// <summary>A command that injects one action for each named node, all at one time. The answer follows the node's name.</summary>
    private Command Of(
        string name, string description, Func<CommandContext, NodeId, (FaultAction Action, string Answer)> read, params Parameter[] own)
    {
        return FaultSyntax.Of($"node {name} n1", description, [FaultSyntax.Nodes, .. own]) with
        {
            Handler = (c, _) => AllOf([.. c.Nodes("nodes").Select(node => Inject(c, node))]),
        };

        async Task Inject(CommandContext c, string node)
        {
            var (action, answer) = read(c, new NodeId(node));
            var injected = await host().Inject(new(action) { Progress = c.Progress }, CancellationToken.None).ConfigureAwait(false);
            c.Line(Cell.Strong(node), injected.Remark ?? answer);
        }
    }
}
