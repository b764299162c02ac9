using System.Diagnostics;
using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>
/// Changes the nodes of an application one at a time: a new node must be up before an old one stops, and the old one must have ended
/// before the next begins. Kubernetes does not wait for that end. Any thread may ask which hosts there are.
/// </summary>
/// <param name="hosts">What it starts and stops.</param>
/// <param name="joinLimit">How long it waits for a new node. After that, a rolling restart goes no further.</param>
internal sealed class Orchestrator(IAppHosts hosts, TimeSpan joinLimit)
{
    /// <summary>The time between taking a node out of the load balancer and asking it to stop.</summary>
    private static readonly TimeSpan Drain = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(250);

    private readonly Application _application = hosts.Application;
    private Seq<NodeId> _serving = [.. NodeId.Range(hosts.Application.Nodes.Count)];
    private Seq<NodeId> _joining = [];
    private bool _isOlder = hosts.Application.Older is not null;

    /// <summary>How often it has started or stopped a node.</summary>
    public int Changes { get; private set; }

    /// <summary>The hosts that should be running.</summary>
    public Seq<NodeId> Wanted => [.. _serving.Union(_joining)];

    public static NodeId PlaceOf(NodeId host) => new(Twins.PlaceOf(host.Name));

    /// <summary>Where the load balancer sends a place's clients: to its own host, or else to one with the same program.</summary>
    public NodeId ServerOf(NodeId place) =>
        _serving.Where(host => PlaceOf(host) == place).Concat(_serving.Where(host => AreAlike(host, place))).FirstOrDefault(place);

    /// <summary>A program with a single node may keep its state in that node's files, so it is never moved.</summary>
    public bool IsReplaceable(NodeId place) =>
        _application is { HasCluster: true, Request.KeepsSeeds: false } && hosts.MinSize < int.MaxValue
        && _application.ProgramOf(place.Name) is { HasStableIdentity: false, Count: > 1 };

    /// <returns>False if a new node did not come up in time.</returns>
    public async Task<bool> Take(FaultAction.Deploy deploy, CancellationToken stopped)
    {
        var grace = deploy.Grace ?? Application.StopLimit;
        if (_joining is [var added])
        {
            // One that never comes up stays, so that the judges see it.
            if (!await AwaitUp(_joining, stopped).ConfigureAwait(false))
            {
                return false;
            }

            await Keep(_serving.Contains(TwinOf(added)) ? TwinOf(added) : added, grace, stopped).ConfigureAwait(false);
        }

        var host = ServerOf(deploy.Node);
        switch (deploy.Step)
        {
            case DeployStep.ScaleUp when IsReplaceable(host):
                await Launch(TwinOf(host)).ConfigureAwait(false);
                return await AwaitUp(_joining, stopped).ConfigureAwait(false);
            case DeployStep.Leave or DeployStep.Lose when CanSpare(host) && PlaceOf(host) == deploy.Node:
                await Retire(host, deploy.Step == DeployStep.Lose ? TimeSpan.Zero : grace, stopped).ConfigureAwait(false);
                return true;
            case DeployStep.Roll or DeployStep.Upgrade or DeployStep.RollBack:
                _isOlder = deploy.Step == DeployStep.Roll ? _isOlder : deploy.Step == DeployStep.RollBack;
                return await Roll(host, grace, stopped).ConfigureAwait(false);
            default:
                return true; // it has scaled down, or these nodes must stay as they are
        }
    }

    /// <summary>Ends the first processes, which have been asked nothing, and starts the nodes in any order, under one fault.</summary>
    public async Task Form(NodeId first, long seed, TimeSpan patience, CancellationToken stopped)
    {
        var dice = StormDice.ForForming(seed);
        var all = _serving.ToSet();
        await Task.WhenAll(all.Select(host => hosts.Retire(host, TimeSpan.Zero))).ConfigureAwait(false);
        var gap = TimeSpan.FromMilliseconds(dice.Chance(0.3) ? 0 : 4_000);
        var order = all.Remove(first).OrderBy(_ => dice.Next()).Prepend(first).ToList();
        var struckAfter = (int)dice.Below(order.Count);
        var fault = Task.CompletedTask;
        foreach (var (place, host) in order.Index())
        {
            Changes++;
            await hosts.Launch(host, _isOlder).ConfigureAwait(false);
            fault = place == struckAfter ? Strike(order[(int)dice.Below(place + 1)]) : fault;
            await Task.Delay(dice.UpTo(gap), stopped).ConfigureAwait(false);
        }

        await fault.ConfigureAwait(false);
        await AwaitUp(_serving, stopped).ConfigureAwait(false);

        async Task Strike(NodeId host)
        {
            (FaultAction Begin, FaultAction End) actions = dice.Below(3) switch
            {
                0 => (new FaultAction.Crash(host), new FaultAction.Restart(host)),
                1 => (new FaultAction.Pause(host), new FaultAction.Resume(host)),
                _ => (new FaultAction.Cut(Partition.Isolate(all.Add(host), host)), new FaultAction.Heal()),
            };
            var lasts = dice.UpTo(patience);
            await Task.Delay(dice.UpTo(patience / 2), stopped).ConfigureAwait(false);
            await hosts.Strike(actions.Begin, stopped).ConfigureAwait(false);
            await Task.Delay(lasts, stopped).ConfigureAwait(false);
            await hosts.Strike(actions.End, stopped).ConfigureAwait(false);
        }
    }

    private async Task<bool> Roll(NodeId first, TimeSpan grace, CancellationToken stopped)
    {
        foreach (var host in _serving.Prepend(first).Distinct().ToList())
        {
            var isReplaced = IsReplaceable(host);
            await (isReplaced ? Task.CompletedTask : Retire(host, grace, stopped)).ConfigureAwait(false);
            await Launch(isReplaced ? TwinOf(host) : host).ConfigureAwait(false);
            if (!await AwaitUp(_joining, stopped).ConfigureAwait(false))
            {
                return false;
            }

            await Keep(_joining[0], grace, stopped).ConfigureAwait(false);
        }

        return true;
    }

    private static NodeId TwinOf(NodeId host) => new(Twins.OtherOf(host.Name));

    /// <summary>Leaves a place to one of its hosts.</summary>
    private Task Keep(NodeId host, TimeSpan grace, CancellationToken stopped)
    {
        _serving = Wanted;
        _joining = [];
        return _serving.Contains(TwinOf(host)) ? Retire(TwinOf(host), grace, stopped) : Task.CompletedTask;
    }

    private Task Launch(NodeId host)
    {
        Changes++;
        _joining = [host];
        return hosts.Launch(host, _isOlder);
    }

    private async Task Retire(NodeId host, TimeSpan grace, CancellationToken stopped)
    {
        Changes++;
        _serving = [.. _serving.Where(other => other != host)];
        await Task.Delay(grace > TimeSpan.Zero ? Drain : TimeSpan.Zero, stopped).ConfigureAwait(false);
        await hosts.Retire(host, grace).WaitAsync(stopped).ConfigureAwait(false);
    }

    private async Task<bool> AwaitUp(Seq<NodeId> starting, CancellationToken stopped)
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < joinLimit;)
        {
            await Task.Delay(Poll, stopped).ConfigureAwait(false);
            if ((await Task.WhenAll(starting.Select(host => hosts.IsReady(host, stopped))).ConfigureAwait(false)).All(up => up == true))
            {
                return true;
            }
        }

        return false;
    }

    private bool CanSpare(NodeId host) =>
        IsReplaceable(host) && _serving.Count > Math.Max(2, hosts.MinSize)
        && _serving.Any(other => other != host && AreAlike(other, host));

    private bool AreAlike(NodeId one, NodeId other) =>
        AgentJson.Write(_application.ProgramOf(one.Name)) == AgentJson.Write(_application.ProgramOf(other.Name));
}
