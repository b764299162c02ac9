using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Joins a lab, and joins it again whenever its console falls silent.</summary>
/// <param name="algorithms">Those of the program.</param>
/// <param name="lab">Where the console listens.</param>
/// <param name="name">Of this machine.</param>
/// <param name="port">Of this machine.</param>
/// <param name="folder">Remembers the lab.</param>
/// <param name="code">Asked only when one is needed; gives null if the user has none.</param>
public sealed class LabMembership(
    AlgorithmSet algorithms, IPEndPoint lab, string name, MachinePort port, AgentFolder folder, Func<JoinCode?> code)
{
    /// <summary>Nodes run on through a partition, but not for ever on a laptop that has gone home.</summary>
    private static readonly TimeSpan OrphanLimit = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan SilenceLimit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CallLimit = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether to wait for a lab that cannot be reached at first.</summary>
    public bool Waits { get; init; }

    /// <summary>Runs until it is stopped, or the lab refuses this machine.</summary>
    public async Task Keep(MachineAgent agent, Action<string> say, CancellationToken stopped)
    {
        long? joinedAt = null;
        for (var said = ""; ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            if (joinedAt is { } at && (agent.Silence < SilenceLimit || Stopwatch.GetElapsedTime(at) < SilenceLimit))
            {
                Report($"Joined the lab at {lab} as {name} ({port.EndPoint}). Ctrl-C leaves it.");
                continue;
            }

            var reach = await MachineNetwork.Probe(port.EndPoint.Address, lab).ConfigureAwait(false);
            if (reach == SocketError.ConnectionRefused || agent.Silence > OrphanLimit)
            {
                await agent.EndSession().ConfigureAwait(false);
            }

            try
            {
                RequireReached(reach);
                await Join(stopped).ConfigureAwait(false);
                joinedAt = Stopwatch.GetTimestamp();
            }
            catch (CommandFailed e) when (Waits || joinedAt is not null)
            {
                Report(reach == SocketError.Success ? e.Message : $"The lab at {lab} does not answer; waiting for it.");
            }

            void Report(string sentence)
            {
                if (sentence != said)
                {
                    say(said = sentence);
                }
            }
        }
    }

    /// <exception cref="BadInput">One side does not accept the other.</exception>
    /// <exception cref="CommandFailed">One side cannot reach the other.</exception>
    public async Task Join(CancellationToken stopped)
    {
        string? shown = null;
        using var http = port.ClientOf(lab, fingerprint => (shown ??= fingerprint) == fingerprint);
        try
        {
            var isKnown = await http.Call<bool>("known", name, CallLimit, stopped).ConfigureAwait(false) && shown == folder.LabFingerprint;
            var secret = isKnown ? null : code() ?? throw new BadInput($"The lab at {lab} does not know this machine: add --code, which pbm node invite prints there.");
            var request = new JoinRequest(
            name, LabVersion.WithBuild(algorithms), port.EndPoint.Port, Environment.ProcessorCount,
            secret?.MachineProof(shown!, port.Fingerprint));
            var reply = await http.Call<JoinReply>("join", request, CallLimit, stopped).ConfigureAwait(false);
            if (secret is not null)
            {
                folder.Trust(JoinCode.Matches(secret.LabProof(shown!, port.Fingerprint), reply.Proof)
                    ? shown!
                    : throw new BadInput($"The program at {lab} is not the lab that made this code: check the address."));
            }
        }
        catch (MachineSilent)
        {
            throw new CommandFailed($"The program at {lab} does not answer like a lab: use the address that lab up --listen printed.");
        }
    }

    private void RequireReached(SocketError reach)
    {
        if (reach != SocketError.Success)
        {
            throw reach == SocketError.ConnectionRefused
                ? new CommandFailed($"Port {lab.Port} of {lab.Address} refuses connections from {name} ({port.EndPoint.Address}): check that lab up --listen runs there and that no firewall rejects them.")
                : MachineNetwork.Blocked(MachineIdentity.ConsoleName, lab, name, port.EndPoint.Address);
        }
    }
}
