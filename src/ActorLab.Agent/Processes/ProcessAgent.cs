using System.Net;

namespace ActorLab.Agent;

/// <summary>The agent of a real process: it listens on loopback, and strikes the links itself.</summary>
internal sealed class ProcessAgent(AgentConfig config) : NodeAgent(config, StoresOf(config))
{
    private readonly WebListeners _web = new(config.HttpPort);

    private static bool HasWebServer => AssemblyFallback.Has("Microsoft.AspNetCore.Hosting");

    public override void Configure(object services)
    {
        if (HasWebServer)
        {
            _web.Configure(services);
        }
    }

    /// <summary>It trusts any certificate on loopback, where it talks to its own process.</summary>
    public override HttpClient NewHttpClient()
    {
        var handler = new HttpClientHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ServerCertificateCustomValidationCallback = (request, _, _, errors) => errors == default || request.RequestUri!.IsLoopback,
        };
        var scheme = HasWebServer && Services is not null && WebListeners.IsSecure(Services) ? "https" : "http";
        return new HttpClient(handler) { BaseAddress = new Uri($"{scheme}://127.0.0.1:{Config.HttpPort}/") };
    }

    /// <summary>Whether it is a node's remoting, this node's web server or the lab's PostgreSQL.</summary>
    /// <param name="target">An address.</param>
    /// <param name="host">The name under which it was looked up, if it was.</param>
    public bool IsOfLab(EndPoint target, string? host)
    {
        var ip = target as IPEndPoint;
        var isLocal = ip is not null && IPAddress.IsLoopback(ip.Address);
        if (isLocal && (Config.Ports.ContainsValue(ip!.Port) || ip.Port == Config.HttpPort || _web.Has(ip.Port)))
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

    public override void Override(SettingOverrides hocon)
    {
        hocon.Set("akka.remote.adapters.actorlab", $"{typeof(LinkAdapterProvider)},ActorLab.Agent"); // Akka takes no space here
        foreach (var tcp in ClusterOverrides.TcpSections(hocon))
        {
            hocon.Set($"{tcp}.applied-adapters", new[] { "actorlab" });
        }

        SettingOverrides.Say("transport adapter", "the lab's, for cuts and delays");
    }

    /// <summary>It uses a thread of its own, so a gap between two calls means that the whole process stood still.</summary>
    protected override void Repeat(TimeSpan every, Func<bool> work) => new Thread(() =>
    {
        while (work())
        {
            Thread.Sleep(every);
        }
    })
    { IsBackground = true, Name = "actorlab" }.Start();

    private static LabStores StoresOf(AgentConfig config) => new(config.Folder, config.Node)
    {
        KeepsJournal = config.KeepsJournal,
        Postgres = config.Schema is null ? null : (Environment.GetEnvironmentVariable(AgentConfig.PostgresVariable)!, config.Schema),
    };
}
