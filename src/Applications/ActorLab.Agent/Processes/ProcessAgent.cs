using System.Net;

namespace ActorLab.Agent;

/// <summary>The agent of a real process: it listens on loopback, and strikes the links itself.</summary>
internal sealed class ProcessAgent : NodeAgent
{
    public ProcessAgent(AgentConfig config)
        : base(config, StoresOf(config))
    {
        Notes = new(config.NotesFile());
        Stores.KeptConnection = connection => ConnectionStrings.PlacesOf(connection).ForEach(Notes.AddStore);
    }

    public ReachNotes Notes { get; }

    /// <summary>Whether it is a node's remoting, a listener of this node's web server, or an address that is allowed.</summary>
    public bool MayReach(EndPoint target)
    {
        var allowance = new Allowance([.. Config.Allowed, .. Notes.Stores]);
        if (target is not IPEndPoint ip)
        {
            return allowance.HasSocket($"{target}") || $"{target}".StartsWith(Path.GetTempPath(), StringComparison.Ordinal);
        }

        return (IPAddress.IsLoopback(ip.Address) && (Config.Ports.ContainsValue(ip.Port) || Web.Has(ip.Port)))
            || allowance.Has(ip, Notes.NamesOf(ip.Address));
    }

    private static LabStores StoresOf(AgentConfig config) =>
        LabStores.InOwnPostgres(config, isSimulated: false) ?? new(config.Folder, config.Node)
        {
            KeepsJournal = config.KeepsJournal,
            Postgres = config.Schema is null ? null : (Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!, config.Schema),
        };
}
