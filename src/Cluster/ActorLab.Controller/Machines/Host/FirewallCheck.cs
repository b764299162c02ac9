using System.Net;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>Tries every node's port from every machine before the nodes start. Later, a closed port would look like a partition.</summary>
internal static class FirewallCheck
{
    /// <param name="door">Knows the machines.</param>
    /// <param name="ports">Where the nodes will listen, by machine.</param>
    /// <exception cref="CommandFailed">One machine cannot reach a port of another.</exception>
    /// <exception cref="BadInput">A port is taken.</exception>
    public static async Task Run(MachineDoor door, ILookup<string, IPEndPoint> ports)
    {
        using var here = new PortTrial(door.EndPoint.Address);
        try
        {
            await Task.WhenAll(ports.Select(machine => Open(machine.Key, [.. machine.Select(port => port.Port)]))).ConfigureAwait(false);
            await Task.WhenAll(ports.Select(machine => ReachFrom(machine.Key))).ConfigureAwait(false);
        }
        finally
        {
            await Task.WhenAll(ports.Select(machine => Open(machine.Key, []))).ConfigureAwait(false);
        }

        Task Open(string machine, int[] numbers) =>
            machine == MachineIdentity.ConsoleName ? Task.FromResult(here.Open(numbers)) : door.Named(machine).Call<bool>("ports/open", numbers);

        async Task ReachFrom(string from)
        {
            var targets = ports.Where(other => other.Key != from).SelectMany(other => other, (other, port) => (Machine: other.Key, Port: port)).ToList();
            string[] endpoints = [.. targets.Select(target => $"{target.Port}")];
            var reached = await (from == MachineIdentity.ConsoleName ? here.Reach(endpoints) : door.Named(from).Call<bool[]>("ports/reach", endpoints)).ConfigureAwait(false);
            if (targets.Where((_, i) => !reached.ElementAtOrDefault(i)).ToList() is [var blocked, ..])
            {
                throw MachineNetwork.Blocked(blocked.Machine, blocked.Port, from, ports[from].First().Address);
            }
        }
    }
}
