using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Agent;

/// <summary>The agent of a real process: it listens on loopback, and strikes the links itself.</summary>
internal sealed class ProcessAgent(AgentConfig config) : NodeAgent(config)
{
    private int _listeners;

    public override void Configure(object services)
    {
        if (AssemblyFallback.OfProgram("Microsoft.AspNetCore.Hosting") is not null)
        {
            KeepOnLoopback((IServiceCollection)services);
        }
    }

    public override HttpMessageHandler WayToOwnHttp() => new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };

    /// <summary>With a write-ahead log, the nodes' reads do not wait for each other's writes.</summary>
    public override (string Connection, string Shown) SqliteFor(string name)
    {
        var file = Path.Combine(Config.Folder, $"{name}.db");
        var connection = new System.Data.Common.DbConnectionStringBuilder { ["Data Source"] = file }.ConnectionString;
        StoreOverrides.Open(StoreOverrides.SqliteDriver, connection, "pragma journal_mode = wal").Dispose();
        return (connection, $"SQLite, {file}");
    }

    protected override void Override(SettingOverrides hocon) => ClusterOverrides.UseAdapter(hocon);

    /// <summary>On a thread of its own, so that a gap means that the whole process stood still.</summary>
    protected override void Repeat(TimeSpan every, Func<bool> work) => new Thread(() =>
    {
        while (work())
        {
            Thread.Sleep(every);
        }
    })
    { IsBackground = true, Name = "actorlab" }.Start();

    /// <summary>Kestrel has many ways to be told an address, and all of them end in this one call.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void KeepOnLoopback(IServiceCollection services) => services.PostConfigure<SocketTransportOptions>(options =>
    {
        var bind = options.CreateBoundListenSocket;
        options.CreateBoundListenSocket = wanted =>
        {
            if (wanted is not IPEndPoint { Port: var port })
            {
                return bind(wanted);
            }

            var isFirst = Interlocked.Increment(ref _listeners) == 1;
            var socket = bind(new IPEndPoint(IPAddress.Loopback, isFirst ? Config.HttpPort : 0));
            var was = port == Config.HttpPort ? "" : $"{wanted}";
            SettingOverrides.Say(isFirst ? "HTTP" : $"HTTP listener {_listeners}", $"{socket.LocalEndPoint}", was);
            return socket;
        };
    });
}
