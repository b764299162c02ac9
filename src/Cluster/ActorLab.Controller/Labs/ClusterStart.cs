using ActorLab.Console;
using Serilog;

namespace ActorLab.Controller;

/// <summary>The ways in which one start of a cluster differs from another.</summary>
public sealed record StartOptions
{
    /// <summary>
    /// Whether to end as soon as a majority serves, for somebody waiting at a prompt. Scripts get the whole cluster, because their next
    /// command may name any node.
    /// </summary>
    public bool MajorityIsEnough { get; init; }

    /// <summary>Whether the lab's folder goes with a start that failed, so that nobody can look into its logs.</summary>
    public bool IsTemporary { get; init; }

    /// <summary>Work that the nodes do not depend on. It is done once, while their processes start.</summary>
    public Func<Task>? Meanwhile { get; init; }
}

/// <summary>
/// Starts all nodes but those that are to be down at first, and waits until they are one cluster whose roles run, with leaders
/// where the algorithms have some.
/// </summary>
internal sealed class ClusterStart(
    UpOptions options, StartOptions how, DataFolder folder, NodePreparation setup, Supervisor supervisor, NodeSurvey survey,
    NodeClient client, ScenarioBoard board, LabMachines machines, ILogger log)
{
    private const int Attempts = 4;

    /// <summary>How a node ends that Ctrl-C reaches: it has not left the terminal's group yet.</summary>
    private const int Interrupted = 128 + 2;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly IReadOnlyList<string> _wanted = [.. supervisor.Names.Except(options.Without)];

    /// <exception cref="CommandFailed">A node ended, or there was no leader within 90 s.</exception>
    public async Task Run(Action<LaunchProgress> show, CancellationToken stopped)
    {
        for (var attempt = 1; ; attempt++)
        {
            setup.TakePorts([.. supervisor.Names.Union(Enumerable.Range(1, options.MayGrowTo).Select(number => $"n{number}"))]);
            folder.Update(run => run with { Nodes = [.. supervisor.Names.Select(node => setup.Ports[node])] });
            foreach (var node in _wanted)
            {
                stopped.ThrowIfCancellationRequested();
                await supervisor.Start(node).ConfigureAwait(false);
            }

            if (attempt == 1 && how.Meanwhile is not null)
            {
                await how.Meanwhile().ConfigureAwait(false);
            }

            if (await WaitUntilReady(show, stopped).ConfigureAwait(false) is not { } ended)
            {
                return;
            }

            var portTaken = machines.Of(ended.Name) is null && PortTaken(ended.Name);
            await supervisor.KillAll().ConfigureAwait(false);
            if (ended.LastEnd == NodeProcess.EndOf(Interrupted))
            {
                await Task.Delay(10 * Pause, stopped).ConfigureAwait(false); // the node may have heard of Ctrl-C before this process
            }

            if (options.Programs is { } programs && !portTaken)
            {
                stopped.ThrowIfCancellationRequested();
                throw new BadInput(programs.WhyNotStarted(ended));
            }

            if (!portTaken || attempt == Attempts)
            {
                var sentence = SentenceOf(ended.Name, supervisor.LastLines(ended.Name), ended.LastEnd);
                throw ended.Refused ? new BadInput(sentence)
                    : new CommandFailed($"{sentence.TrimEnd('.')}.{IfKept($"Its full output is in {folder.NodeOutput(ended.Name)}.")}");
            }

            log.Warning("{Node} found its port taken by another program: all nodes start again with other ports", ended.Name);
        }
    }

    /// <returns>The node that ended, or null when all is well.</returns>
    private async Task<NodeInfo?> WaitUntilReady(Action<LaunchProgress> show, CancellationToken stopped)
    {
        var deadline = DateTimeOffset.Now + Limit;
        var progress = new LaunchProgress(_wanted.Count, 0, 0, 0, null);
        while (true)
        {
            show(progress = progress with { IsOfPrograms = options.Programs is not null });
            if (progress.Done || (how.MajorityIsEnough && MajorityServes(progress)))
            {
                return null;
            }

            if (supervisor.Nodes.FirstOrDefault(node => node.Life == NodeLife.Failed) is { } ended)
            {
                return ended;
            }

            if (DateTimeOffset.Now > deadline)
            {
                await supervisor.KillAll().ConfigureAwait(false);
                throw new CommandFailed(options.Programs is not null
                    ? $"The application was not ready within {Durations.Format(Limit)}: {progress.Missing}."
                        + IfKept($"What it printed is in {Path.Combine(folder.Root, LabFiles.Output)}.")
                    : $"The lab was not ready within {Durations.Format(Limit)}: {progress.Missing}. This machine may be busy: try again later, or with fewer --nodes."
                    + IfKept($"The nodes' logs are in {Path.Combine(folder.Root, "n1", "logs")} and so on."));
            }

            await Task.Delay(Pause, stopped).ConfigureAwait(false);

            // A request to a closed port ends in exceptions, which take processor time from the starting nodes.
            if (progress.Answering > 0 || await AnyListens().ConfigureAwait(false))
            {
                progress = await Look(stopped).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Every process must answer, which shows that it got its ports and opened its disk. Only a leader proves that a majority hears
    /// each other, so scenarios without one wait for all links.
    /// </summary>
    private bool MajorityServes(LaunchProgress progress) =>
        progress.Answering == progress.Wanted && 2 * progress.Running > progress.Wanted && progress.Leader is not null
        && board.Current.Scenarios is { Count: > 0 } plans && plans.All(plan => board.LeadingOf(plan.Name) is not null);

    private async Task<bool> AnyListens() =>
        (await Task.WhenAll(_wanted.Select(node => Ports.IsOpen(setup.Ports[node].ControlPort))).ConfigureAwait(false)).Contains(true);

    private async Task<LaunchProgress> Look(CancellationToken stopped)
    {
        var statuses = (await survey.Statuses(stopped).ConfigureAwait(false)).Where(status => _wanted.Contains(status.Node.Name))
            .ToList();
        var up = statuses.Where(status => status.Answer?.ClusterStatus == "Up").ToList();
        up.ForEach(status => setup.Joined(status.Node));
        var leaders = up.Count > 0 ? await survey.Leaders(stopped).ConfigureAwait(false) : null;
        return new LaunchProgress(
            statuses.Count,
            statuses.Count(status => status.Answer is not null),
            up.Count,
            statuses.Count(status => status.Answer is { } answer && answer.Roles.All(role => role.Running)),
            leaders is null || leaders.Any(known => known.Leader is null) ? null
                : string.Join(", ", leaders.Select(known => $"{known.Leader!.Node} of {known.Scenario} in term {known.Leader.Term}").DefaultIfEmpty("not needed")),
            up.Count == statuses.Count ? await Heard(stopped).ConfigureAwait(false) : 0);
    }

    /// <summary>Directions of links that carry something, as the receiving nodes observe it.</summary>
    private async Task<int> Heard(CancellationToken stopped)
    {
        if (options.Programs is not null)
        {
            return _wanted.Count * (_wanted.Count - 1); // an application has no probes, and may leave links unused
        }

        var heard = 0;
        foreach (var node in _wanted)
        {
            try
            {
                heard += (await client.Links(node, stopped).ConfigureAwait(false)).Count(link => link.Reachable && _wanted.Contains(link.Peer));
            }
            catch (NodeSilent)
            {
                // It is busy; the next look asks again.
            }
        }

        return heard;
    }

    private string IfKept(string whereLogsAre) => how.IsTemporary ? "" : $" {whereLogsAre}";

    private bool PortTaken(string node) =>
        !Ports.CanListen(setup.Ports[node].RemotingPort) || !Ports.CanListen(setup.Ports[node].ControlPort);

    private static string SentenceOf(string node, IReadOnlyList<string> lines, string? end) =>
        $"{node} exited during startup ({end}){NodeProcess.ReasonIn(lines)}";
}
