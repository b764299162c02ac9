using System.Diagnostics;
using System.Net;
using ActorLab.Console;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Controller;

/// <summary>What a joined machine does for its console: it runs nodes, relays their control ports and takes a share of spread work.</summary>
public sealed class MachineAgent(AlgorithmSet algorithms, AgentFolder folder, IPAddress address, Action<string> say) : IAsyncDisposable
{
    private readonly SemaphoreSlim _switching = new(1);
    private readonly SemaphoreSlim _cores = new(Environment.ProcessorCount);
    private readonly PortTrial _trial = new(address);
    private volatile AgentSession? _session;
    private long _heard = Stopwatch.GetTimestamp();

    /// <summary>Runs seeds of the application that this machine's user has named; null if there is none.</summary>
    public Func<AppSeeds, CancellationToken, Task<IReadOnlyList<string>>>? Simulates { get; init; }

    /// <summary>The time since the console's last pulse.</summary>
    public TimeSpan Silence => Stopwatch.GetElapsedTime(Volatile.Read(ref _heard));

    private AgentSession Session => _session ?? throw new CommandFailed("The machine is still joining: try again in a moment.");

    public void Map(WebApplication routes)
    {
        routes.UseWebSockets(new WebSocketOptions { KeepAliveInterval = TimeSpan.FromMinutes(1) });
        routes.MapCall("/pulse", (Pulse pulse, HttpContext _) => Answer(pulse));
        routes.MapCall("/ports/open", (int[] ports, HttpContext _) => Task.FromResult(_trial.Open(ports)));
        routes.MapCall("/ports/reach", (string[] endpoints, HttpContext _) => _trial.Reach(endpoints));
        routes.MapCall("/nodes/{node}/start", (StartOrder order, HttpContext context) => Session.Start(NodeOf(context), order));
        routes.MapCall("/process", (ProcessOrder order, HttpContext _) => Session.Obey(order));
        routes.MapCall("/work", (SpreadJob job, HttpContext context) => Work(job, context.RequestAborted));
        routes.MapGet("/nodes/{node}/control", context => Relay(context, forClients: false));
        routes.MapGet("/nodes/{node}/clients", context => Relay(context, forClients: true));
    }

    /// <summary>Stops all nodes. Their disks stay.</summary>
    public Task EndSession() => SwitchTo(null);

    public async ValueTask DisposeAsync() => await EndSession().ConfigureAwait(false);

    private static string NodeOf(HttpContext context) => $"{context.Request.RouteValues["node"]}";

    private async Task<PulseReply> Answer(Pulse pulse)
    {
        Volatile.Write(ref _heard, Stopwatch.GetTimestamp());
        await SwitchTo(pulse).ConfigureAwait(false);
        return await Session.Answer(pulse).ConfigureAwait(false);
    }

    private async Task SwitchTo(Pulse? pulse)
    {
        await _switching.WaitAsync().ConfigureAwait(false);
        try
        {
            if (_session is { } earlier && earlier.Id != pulse?.Session)
            {
                _session = null;
                _trial.Dispose();
                await earlier.DisposeAsync().ConfigureAwait(false);
            }

            _session ??= pulse is null ? null : new AgentSession(folder, pulse, say);
        }
        finally
        {
            _switching.Release();
        }
    }

    private async Task<SpreadResult> Work(SpreadJob job, CancellationToken stopped)
    {
        await _cores.WaitAsync(stopped).ConfigureAwait(false);
        try
        {
            return job.App is not { } seeds ? await job.Run(algorithms, stopped).ConfigureAwait(false)
                : Simulates is null ? throw new CommandFailed("It simulates no application: start lab join there with the same --app.")
                : new(null, null) { AppRuns = await Simulates(seeds, stopped).ConfigureAwait(false) };
        }
        finally
        {
            _cores.Release();
        }
    }

    private async Task Relay(HttpContext context, bool forClients)
    {
        if (_session?.PortOf(NodeOf(context), forClients) is not (> 0 and int port))
        {
            context.Response.StatusCode = StatusCodes.Status502BadGateway;
            return;
        }

        await using var node = await MachineNetwork.Connect(IPAddress.Loopback, new IPEndPoint(IPAddress.Loopback, port), context.RequestAborted).ConfigureAwait(false);
        using var socket = await context.WebSockets.AcceptWebSocketAsync().ConfigureAwait(false);
        await NodeTunnel.Carry(node, socket, context.RequestAborted).ConfigureAwait(false);
    }
}
