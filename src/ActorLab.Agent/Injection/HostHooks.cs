using System.Diagnostics;
using System.Net;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Agent;

/// <summary>
/// Follows a program's generic host, if it has one: for its services, its readiness, and the addresses of its web server.
/// </summary>
internal sealed class HostHooks(NodeAgent node) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private int _listeners;

    public static void Install(NodeAgent node) => DiagnosticListener.AllListeners.Subscribe(new HostHooks(node));

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is ("HostBuilding", IHostBuilder builder) && AssemblyFallback.OfProgram("Microsoft.AspNetCore.Hosting") is not null)
        {
            builder.ConfigureServices((_, services) => KeepOnLoopback(services));
        }
        else if (value is ("HostBuilt", IHost host))
        {
            var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
            var started = lifetime.ApplicationStarted;
            node.HasHost(host.Services, () => started.IsCancellationRequested);
        }
    }

    public void OnError(Exception error)
    {
    }

    public void OnCompleted()
    {
    }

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
            var socket = bind(new IPEndPoint(IPAddress.Loopback, isFirst ? node.Config.HttpPort : 0));
            var was = port == node.Config.HttpPort ? "" : $"{wanted}";
            SettingOverrides.Say(isFirst ? "HTTP" : $"HTTP listener {_listeners}", $"{socket.LocalEndPoint}", was);
            return socket;
        };
    });
}
