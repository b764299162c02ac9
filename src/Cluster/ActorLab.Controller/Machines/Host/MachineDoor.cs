using System.Net;
using System.Net.Sockets;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Controller;

/// <summary>Decides who joins. This is all that a console offers to the network: its commands stay on loopback.</summary>
public sealed class MachineDoor : IAsyncDisposable
{
    private const int MaxRequestBytes = 4_096;

    private readonly Lock _lock = new();
    private readonly Guid _session = Guid.NewGuid();
    private readonly DataFolder _folder;
    private readonly string _version;
    private readonly MachinePort _port;
    private readonly IMachineEvents _events;
    private volatile JoinedMachine[] _machines;

    /// <summary>Takes the port. Nobody is answered before <see cref="Open"/>.</summary>
    public MachineDoor(DataFolder folder, AlgorithmSet algorithms, IPEndPoint at, IMachineEvents events)
    {
        var roster = MachineRoster.Read(folder.Root);
        (_folder, _events, _port) = (folder, events, new MachinePort(at, MachineIdentity.In(folder.Root)));
        _version = LabVersion.WithBuild(algorithms);
        Invitations = new Invitations(_port.Fingerprint, TimeProvider.System);
        _machines = [.. roster.Machines.Select(Watched)];
    }

    public IPEndPoint EndPoint => _port.EndPoint;

    public Invitations Invitations { get; }

    /// <summary>All that have ever joined, in the order of their names.</summary>
    public IReadOnlyList<JoinedMachine> Machines => _machines;

    /// <summary>Set once the nodes know each other's addresses, which then cannot change.</summary>
    public bool AddressesAreFixed { get; set; }

    /// <summary>The line to type on another machine, with a new code.</summary>
    public string Invite() => $"lab join {EndPoint} --code {Invitations.Issue()}";

    /// <summary>Any certificate gets through the handshake, because a newcomer's is not known yet.</summary>
    public Task Open() => _port.Serve(_ => true, MaxRequestBytes, routes =>
    {
        routes.MapCall("/known", (string _, HttpContext context) => Task.FromResult(WithFingerprint(CallerOf(context)) is not null));
        routes.MapCall("/join", (JoinRequest request, HttpContext context) => Admit(request, CallerOf(context), context.Connection.RemoteIpAddress!));
    });

    /// <exception cref="BadInput">No machine has this name.</exception>
    public JoinedMachine Named(string name) =>
        _machines.FirstOrDefault(machine => machine.Name == name) ?? throw new BadInput(Suggest.Unknown("machine", name, _machines.Select(machine => machine.Name)));

    /// <summary>The machine needs a new code to join again.</summary>
    /// <exception cref="CommandFailed">It has the disks of nodes.</exception>
    public ValueTask Forget(string name)
    {
        lock (_lock)
        {
            var machine = Named(name);
            if (NodePlacement.NodesOn(_folder, name) is { Count: > 0 } nodes)
            {
                throw new CommandFailed($"{name} has the disks of {string.Join(", ", nodes)}: it can be forgotten only after lab up --fresh.");
            }

            Invitations.Revoke(machine.Known.Fingerprint);
            Save(_machines.Except([machine]));
            return machine.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _port.DisposeAsync().ConfigureAwait(false);
        await Task.WhenAll(_machines.Select(machine => machine.DisposeAsync().AsTask())).ConfigureAwait(false);
    }

    private static string CallerOf(HttpContext context) => MachineIdentity.FingerprintOf(context.Connection.ClientCertificate!);

    private JoinedMachine? WithFingerprint(string fingerprint) => _machines.FirstOrDefault(machine => machine.Known.Fingerprint == fingerprint);

    private async Task<JoinReply> Admit(JoinRequest request, string fingerprint, IPAddress from)
    {
        Authenticate(request, fingerprint);
        if (request.Version != _version)
        {
            throw new BadInput($"The lab runs ActorLab {_version} and this machine has {SafeText.Shorten(request.Version, 100)}: install the same build on both.");
        }

        if (request.Port is < 1 or > MachineNetwork.MaxPort)
        {
            throw new BadInput($"A machine's port is between 1 and {MachineNetwork.MaxPort}.");
        }

        var seen = new KnownMachine(MachineIdentity.CheckedName(request.Name), fingerprint, $"{from}", request.Port, Math.Clamp(request.Cores, 1, SpreadJob.MaxCores));
        if (await MachineNetwork.Probe(EndPoint.Address, seen.EndPoint).ConfigureAwait(false) != SocketError.Success)
        {
            throw MachineNetwork.Blocked(seen.Name, seen.EndPoint, MachineIdentity.ConsoleName, EndPoint.Address);
        }

        lock (_lock)
        {
            var proof = Authenticate(request, fingerprint); // it may have been forgotten during the probe
            var before = WithFingerprint(fingerprint);
            var machine = ConflictOf(seen, before) is { } conflict ? throw new BadInput(conflict) : before ?? Watched(seen);
            machine.Connect(seen);
            Save(_machines.Union([machine]));
            return new JoinReply(proof);
        }
    }

    /// <returns>The lab's proof, if a code was used.</returns>
    private string? Authenticate(JoinRequest request, string fingerprint) =>
        request.Proof is null && WithFingerprint(fingerprint) is not null ? null : Invitations.Redeem(request.Proof, fingerprint);

    private string? ConflictOf(KnownMachine seen, JoinedMachine? before) => before switch
    {
        null when seen.Name == MachineIdentity.ConsoleName || _machines.Any(other => other.Name == seen.Name) =>
            $"The lab already has a machine named {seen.Name}: choose another --name, or give that machine's --data folder to rejoin as it.",
        null => _machines.Length < MachineRoster.MaxMachines ? null : $"The lab already has {MachineRoster.MaxMachines} machines: pbm node forget removes one.",
        _ when before.Name != seen.Name => $"This machine joined as {before.Name}: add --name {before.Name}.",
        _ when before.Known.EndPoint.Equals(seen.EndPoint) => null,
        { IsPresent: true } => $"{seen.Name} is already in the lab, at {before.Known.EndPoint}: each machine needs its own --data folder and --name.",
        _ when AddressesAreFixed && NodePlacement.NodesOn(_folder, seen.Name).Count > 0 =>
            $"The nodes know {seen.Name} as {before.Known.EndPoint}, not {seen.EndPoint}: rejoin from there, or restart the lab, which keeps all disks.",
        _ => null,
    };

    private JoinedMachine Watched(KnownMachine known)
    {
        var mirror = new FileMirror(_folder.Root, node => NodePlacement.MachineOf(_folder, node) == known.Name);
        var nodes = new RemoteNodes(mirror, reason => _events.Warn($"The console cannot follow {known.Name}: {reason}"));
        var machine = new JoinedMachine(known, _port, _session, Guid.Parse(_folder.Run.LabId), nodes);
        machine.PresenceChanged += () => _events.PresenceChanged(machine);
        machine.LostProcesses += _events.LostProcesses;
        return machine;
    }

    private void Save(IEnumerable<JoinedMachine> machines)
    {
        _machines = [.. machines.OrderBy(machine => machine.Name, StringComparer.Ordinal)];
        new MachineRoster($"{EndPoint.Address}", [.. _machines.Select(machine => machine.Known)]).Write(_folder.Root);
    }
}

/// <summary>What a lab hears of its machines.</summary>
public interface IMachineEvents
{
    /// <inheritdoc cref="JoinedMachine.PresenceChanged"/>
    void PresenceChanged(JoinedMachine machine);

    /// <inheritdoc cref="JoinedMachine.LostProcesses"/>
    void LostProcesses(string[] nodes);

    void Warn(string sentence);
}
