using System.Diagnostics;
using System.Net;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Controller;

/// <summary>What <c>lab up --listen</c> does before any node starts: it invites machines and, with <c>--spread</c>, places the nodes on them.</summary>
public sealed class MachineGathering(
    LabMachines machines, DataFolder data, NodePreparation setup, Supervisor supervisor, UpOptions asked, ILaunchView view)
{
    private MachineOptions Options => asked.Machines!;

    private MachineDoor Door => machines.RequireDoor();

    public async Task Run(AlgorithmSet algorithms, int port, ILogger log, CancellationToken stopped)
    {
        machines.Door = new MachineDoor(
            data, algorithms, new IPEndPoint(IPAddress.Parse(Options.Listen), port), new MachineNews(data, supervisor, log, view));
        Invite();
        await Door.Open().ConfigureAwait(false);
        if (!Options.Spread)
        {
            return;
        }

        await WaitForMachines(stopped).ConfigureAwait(false);
        var joined = Door.Machines.Where(machine => machine.IsPresent).Select(machine => machine.Name);
        var placement = data.Run.Placement
            ?? NodePlacement.Evenly(supervisor.Names, [.. Options.ConsoleOnly ? joined : joined.Prepend(MachineIdentity.ConsoleName)]);
        Door.AddressesAreFixed = true;
        var endpoints = EndPointsOf(placement);
        await FirewallCheck.Run(Door, supervisor.Names.Except(asked.Without).ToLookup(node => placement[node], node => endpoints[node]))
            .ConfigureAwait(false);
        data.Update(run => run with { Placement = placement });
        setup.Remoting = endpoints;
        view.Line($"Nodes: {string.Join("; ", placement.GroupBy(node => node.Value, node => node.Key).Select(nodes => $"{string.Join(", ", nodes)} on {nodes.Key}"))}.");
    }

    private void Invite()
    {
        // Until nodes are placed, the machines that come may be others than last time.
        var missing = Options.Expected - (data.Run.Placement is null ? 0 : Door.Machines.Count);
        if (Door.Machines.Count > 0)
        {
            view.Line($"Known machines rejoin with lab join {Door.EndPoint}; pbm node invite prints a line for a new one.");
        }

        if (missing > 0 && Options.Codes is { } folder)
        {
            WriteCodes(folder);
            view.Line($"Machines join at {Door.EndPoint} with the codes in {folder}.");
        }
        else if (missing > 0)
        {
            view.Line($"Type {(missing == 1 ? "this line on the" : "one line on each")} other machine. A code works once, within {Invitations.Lifetime.TotalMinutes} minutes:");
            for (var i = 0; i < missing; i++)
            {
                view.Line($"  {Door.Invite()}", Tone.Strong);
            }
        }
    }

    private void WriteCodes(string folder)
    {
        try
        {
            LabToken.CreatePrivateDirectory(folder);
            for (var i = 1; i <= Options.Expected; i++)
            {
                PrivateFile.Write(Path.Combine(folder, $"{i}.code"), Encoding.ASCII.GetBytes($"{Door.Invitations.Issue()}\n"));
            }
        }
        catch (IOException e)
        {
            throw new BadInput($"The codes cannot be written to {folder} ({e.Message}): name another folder with --codes.");
        }
    }

    private async Task WaitForMachines(CancellationToken stopped)
    {
        var watch = Stopwatch.StartNew();
        for (var shown = ""; Missing() is { Length: > 0 } missing; shown = missing)
        {
            if (watch.Elapsed > Invitations.Lifetime)
            {
                throw new CommandFailed($"The lab waited {Invitations.Lifetime.TotalMinutes} minutes for {missing}: start it again when they are ready.");
            }

            if (missing != shown)
            {
                view.Line($"Waiting for {missing}.", Tone.Dim);
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), stopped).ConfigureAwait(false);
        }
    }

    /// <summary>Who must still join, as a phrase. Once nodes are placed, only their machines matter.</summary>
    private string Missing()
    {
        var present = Door.Machines.Where(machine => machine.IsPresent).Select(machine => machine.Name).ToList();
        if (data.Run.Placement is not { } placement)
        {
            return present.Count < Options.Expected ? Counted.Of(Options.Expected - present.Count, "machine") : "";
        }

        return string.Join(", ", supervisor.Names.Except(asked.Without).GroupBy(node => placement[node])
            .Where(nodes => nodes.Key != MachineIdentity.ConsoleName && !present.Contains(nodes.Key))
            .Select(nodes => $"{nodes.Key} ({string.Join(", ", nodes)})"));
    }

    /// <summary>A console on any free port takes free ports for its own nodes too.</summary>
    private Dictionary<string, IPEndPoint> EndPointsOf(IReadOnlyDictionary<string, string> placement)
    {
        var free = new Queue<int>(asked.Port is 0 or > MachineNetwork.MaxPort ? Ports.Free(placement.Count) : []);
        return placement.ToDictionary(node => node.Key, node =>
        {
            var isHere = node.Value == MachineIdentity.ConsoleName;
            var machine = isHere ? Door.EndPoint : Door.Named(node.Value).Known.EndPoint;
            return new IPEndPoint(machine.Address, isHere && free.TryDequeue(out var port) ? port : MachineNetwork.RemotingPortOf(node.Key, machine.Port));
        });
    }
}
