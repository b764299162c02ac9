using System.Net;

namespace ActorLab.Agent;

/// <summary>The agent of a real process: it listens on loopback, and strikes the links itself.</summary>
internal sealed class ProcessAgent(AgentConfig config) : NodeAgent(config, StoresOf(config))
{
    /// <summary>Whether it is a node's remoting, this node's web server or the lab's PostgreSQL.</summary>
    /// <param name="target">An address.</param>
    /// <param name="host">The name under which it was looked up, if it was.</param>
    public bool IsOfLab(EndPoint target, string? host)
    {
        var ip = target as IPEndPoint;
        var isLocal = ip is not null && IPAddress.IsLoopback(ip.Address);
        if (isLocal && (Config.Ports.ContainsValue(ip!.Port) || ip.Port == Config.HttpPort || Web.Has(ip.Port)))
        {
            return true;
        }

        if (Stores.Postgres is not var (postgres, _))
        {
            return false;
        }

        var port = ConnectionStrings.Value(postgres, "port") ?? "5432";
        string[] spellings = [$"{target}", $"{ip?.Address}:{ip?.Port}", $"{host}:{ip?.Port}"];
        return $"{ConnectionStrings.ServerOf(postgres)}".Split(',', StringSplitOptions.TrimEntries)
            .Any(server => spellings.Intersect([server, $"{server}:{port}", Path.Combine(server, $".s.PGSQL.{port}")]).Any());
    }

    private static LabStores StoresOf(AgentConfig config) =>
        LabStores.InOwnPostgres(config, isSimulated: false) ?? new(config.Folder, config.Node)
        {
            KeepsJournal = config.KeepsJournal,
            Postgres = config.Schema is null ? null : (Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!, config.Schema),
        };
}
