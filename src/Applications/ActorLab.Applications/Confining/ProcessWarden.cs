using System.Net;
using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Decides the calls of one real process and its descendants. It is used by one thread.</summary>
internal sealed class ProcessWarden
{
    /// <summary>.NET keeps the mutexes of all users in folders whose paths begin like this, whatever the temporary folder is.</summary>
    private const string Mutexes = "/tmp/.dotnet";

    private static readonly string[] Harmless =
        ["/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty", "/dev/ptmx"];

    /// <summary>SQLite keeps these files beside a database.</summary>
    private static readonly string[] Companions = ["", "-journal", "-wal", "-shm"];

    private readonly AppConfinement _confinement;
    private readonly Allowance _allowance;
    private readonly AgentConfig? _agent;
    private readonly ReachNotes? _notes;
    private readonly NameService _names = new();
    private readonly List<string> _paths;

    /// <param name="confinement">Shared with the application's other processes.</param>
    /// <param name="allowed">The entries of its <see cref="Allowance"/>, with the lab's own folders and addresses.</param>
    /// <param name="agent">Null for a process that is not a node.</param>
    public ProcessWarden(AppConfinement confinement, IReadOnlyList<string> allowed, AgentConfig? agent)
    {
        _confinement = confinement;
        _allowance = new(allowed);
        _agent = agent;
        _notes = agent is null ? null : new(agent.NotesFile());
        _paths = [.. _allowance.Paths.Select(Resolved)];
    }

    /// <summary>The folders that have all that it may change; null if only its configured stores will tell.</summary>
    public List<string>? Folders => KeepsJournal ? null : [.. _paths.Concat(["/dev", "/proc", Mutexes]).Select(NearestFolder)];

    private bool KeepsJournal => _agent?.KeepsJournal == true;

    /// <summary>What <c>--journal as-configured</c> allows: the databases of the stores that have started.</summary>
    private Allowance Stores => new(KeepsJournal ? _notes!.Stores : []);

    public CallAnswer Decide(SystemCall call)
    {
        try
        {
            return call.Number == ConfinedStart.Kill ? DecideSignal((int)call.Arguments[0])
                : FileCalls.Has(call.Number) ? DecideChange(FileCalls.ChangedBy(call))
                : DecideSocket(call);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return CallAnswer.Denied; // what cannot be looked into is not allowed
        }
    }

    /// <summary>Where a path leads, also if its last parts do not exist yet.</summary>
    private static string Resolved(string path) =>
        LibC.Resolve(path) ?? Path.Join(Resolved(Path.GetDirectoryName(path) ?? "/"), Path.GetFileName(path));

    private static string NearestFolder(string path) => Directory.Exists(path) ? path : NearestFolder(Path.GetDirectoryName(path) ?? "/");

    private static bool Covers(string allowed, string path) => allowed == "/" || VirtualDisk.IsWithin(path, allowed)
        || Array.Exists(Companions, suffix => path == allowed + suffix)
        || (VirtualDisk.IsWithin(allowed, path) && !Path.Exists(path)); // a folder on the way to it

    /// <summary>A pipe or a file in memory has no path, and a process' own settings are under its number in <c>/proc</c>.</summary>
    private static bool IsHarmless(string path) => !path.StartsWith('/') || Harmless.Contains(path)
        || path.StartsWith("/memfd:", StringComparison.Ordinal) || path.StartsWith(Mutexes, StringComparison.Ordinal)
        || (path.Split('/') is ["", "proc", var number, ..] && int.TryParse(number, out var process) && Warden.IsOwnOrDescendant(process));

    private bool IsAllowed(string path) =>
        _paths.Exists(allowed => Covers(allowed, path)) || Stores.Paths.Any(allowed => Covers(Resolved(allowed), path));

    private CallAnswer DecideSignal(int receiver)
    {
        const int ownGroup = 0;
        if (receiver == ownGroup || Warden.IsOwnOrDescendant(receiver))
        {
            return CallAnswer.GoOn;
        }

        _confinement.Refuse(Reach.Signal, $"process {receiver}");
        return CallAnswer.Denied;
    }

    private CallAnswer DecideChange(List<string>? paths)
    {
        if (paths?.Find(path => !IsHarmless(path) && !IsAllowed(path)) is { } refused)
        {
            _confinement.RefuseChange(refused);
            return CallAnswer.Denied;
        }

        return paths is null ? CallAnswer.Denied : CallAnswer.GoOn;
    }

    private CallAnswer DecideSocket(SystemCall call)
    {
        if (AddressCalls.TargetsOf(call) is not { } targets)
        {
            return CallAnswer.Denied;
        }

        if (call.Number is AddressCalls.Bind or AddressCalls.Listen)
        {
            return DecideOwnAddress(call, targets.FirstOrDefault());
        }

        return targets.TrueForAll(target => target.Ip is { } ip ? MayReach(call, ip) : MayReach(target.Unix!))
            ? CallAnswer.GoOn
            : AddressCalls.Unheard(call);
    }

    private CallAnswer DecideOwnAddress(SystemCall call, SocketTarget? address)
    {
        if (address?.Unix is ['/', ..] file)
        {
            return DecideChange([file]);
        }

        _confinement.Sockets.Add(address?.Unix ?? AddressCalls.InodeOf(call));
        if (address?.Ip is { Port: > 0 and var port })
        {
            _confinement.Sockets.AddPort(port);
        }

        return CallAnswer.GoOn;
    }

    private bool MayReach(string socket)
    {
        var isAllowed = socket.StartsWith('@')
            ? _confinement.Sockets.Has(socket) || _allowance.HasSocket(socket)
            : IsAllowed(socket) || NameService.HasSocket(socket);
        if (!isAllowed)
        {
            _confinement.Refuse(Reach.Connection, socket);
        }

        return isAllowed;
    }

    private bool MayReach(SystemCall call, IPEndPoint target)
    {
        var protocol = AddressCalls.ProtocolOf(call);
        if (protocol == "UDP")
        {
            _confinement.Sockets.Add(AddressCalls.InodeOf(call)); // it gets a port now, at which another node may answer
        }

        // The C library sorts the addresses of a name by connecting a datagram socket to their port 0, which sends nothing.
        var isProbe = protocol == "UDP" && call.Number == AddressCalls.Connect && target.Port == 0;
        var isOfNode = protocol == "TCP" && IPAddress.IsLoopback(target.Address) && _agent?.Ports.ContainsValue(target.Port) == true;
        if (isProbe || isOfNode || _allowance.Has(target, []) || NameService.HasServer(target))
        {
            return true;
        }

        var listener = LocalSockets.IsOfThisMachine(target.Address) ? _confinement.Sockets.At(target, protocol) : Listener.Stranger;
        if (listener == Listener.Application || IsAllowedByName(_allowance, target) || IsAllowedByName(Stores, target))
        {
            return true;
        }

        var shown = _notes?.Shown(target) ?? $"{target}";
        if (listener == Listener.Nobody)
        {
            _confinement.RefuseClosed(target, shown);
        }
        else
        {
            _confinement.Refuse(Reach.Connection, shown);
        }

        return false;
    }

    /// <summary>The agent has noted the names that .NET has looked up. For other code, the lab looks the allowed names up itself.</summary>
    private bool IsAllowedByName(Allowance allowance, IPEndPoint target) => allowance.Has(target, _notes?.NamesOf(target.Address) ?? [])
        || allowance.Has(target, allowance.Names.Where(name => _names.AddressesOf(name).Contains(target.Address)));
}
