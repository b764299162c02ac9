using System.Net;
using System.Net.Sockets;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Lab;

/// <summary>
/// The console's port: <c>/pbm</c> for palettes, <c>/live</c> for the page, <c>/lab</c> for <c>lab status</c> and <c>lab down</c>. The port is taken
/// first and the token is made then, so that a second lab never overwrites the token of the first.
/// </summary>
public sealed class ConsolePort : IAsyncDisposable
{
    private readonly Socket _socket;
    private WebApplication? _application;

    private ConsolePort(Socket socket) => _socket = socket;

    public int Port => ((IPEndPoint)_socket.LocalEndPoint!).Port;

    /// <summary>Null until the port is open, and in a lab without roles.</summary>
    internal LessonSession? Lessons { get; private set; }

    /// <exception cref="BadInput">Another program listens there.</exception>
    public static ConsolePort Take(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            socket.Listen(512); // only now does a second listener fail
            return new ConsolePort(socket);
        }
        catch (SocketException e)
        {
            socket.Dispose();
            throw new BadInput(e.SocketErrorCode == SocketError.AddressAlreadyInUse
                ? $"Port {port} is taken, perhaps by another lab: choose another one with --port, or any free one with --port 0."
                : $"Port {port} cannot be used ({e.Message}): choose another one with --port.");
        }
    }

    /// <summary>Takes the port on which <c>pbm</c> looks first, or any other if that is taken.</summary>
    public static ConsolePort TakeUsualOrFree()
    {
        try
        {
            return Take(UpOptions.DefaultPort);
        }
        catch (BadInput)
        {
            return Take(0);
        }
    }

    /// <summary>Answers for a lab from now on.</summary>
    internal Task Open(RunningLab lab, string token, Action stop) => Open(token, lab.Live.Access, application => Map(application, lab, stop));

    /// <summary>Answers from now on, behind <see cref="LabSecurity"/>.</summary>
    internal async Task Open(string token, PageAccess page, Action<WebApplication> map)
    {
        // The other builders obey an appsettings.json in the user's folder, and watch every file below it, journals included.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddRoutingCore();
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Listen(IPAddress.Loopback, Port);
        });
        builder.Services.Configure<SocketTransportOptions>(options =>
        {
            options.CreateBoundListenSocket = _ => _socket;
            options.UnsafePreferInlineScheduling = true; // saves a thread wake-up for each request and each answer
        });
        builder.Services.AddSingleton<IHostLifetime, NoLifetime>();
        var application = builder.Build();
        application.UseLabSecurity(token, allowedHosts: null, page);
        map(application);
        await application.StartAsync().ConfigureAwait(false);
        _application = application;
    }

    private void Map(WebApplication application, RunningLab lab, Action stop)
    {
        var palettes = lab.Palettes();
        Lessons = lab.LessonsOver(palettes);
        if (Lessons is not null)
        {
            palettes = [.. palettes, LessonPalette.For(Lessons)];
        }

        var console = new ConsoleHost(new PaletteSet(palettes), () => lab.Parts.Supervisor.Names, lab.LogFailure)
        {
            Overhear = call => Lessons?.Overhear(call),
            InUse = () => lab.Parts.Board.Current.Scenarios.Select(plan => plan.Name).Intersect(lab.ScenarioPalettes)
                .Concat(palettes.Select(palette => palette.Name).Except(lab.ScenarioPalettes)),
        };
        application.MapConsole(console);
        lab.Front.Map(application);
        new LiveRoutes(lab.Parts.Board, lab.Live, application.Lifetime.ApplicationStopping).Map(application, console);
        application.MapGet("/lab", async (CancellationToken stopped) =>
            Results.Json(await LabReport.Of(lab, stopped).ConfigureAwait(false), OutputJson.Options));
        application.MapPost("/lab/stop", () =>
        {
            stop();
            return Results.Json(new { stopping = true });
        });
        new TestDesk(lab.Parts, LiveScenarios.Of(lab), lab.WhyNotTestable).Map(application);
        SpreadLab.Map(application, lab.Parts.Machines);
    }

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(1));
            await _application.StopAsync(limit.Token).ConfigureAwait(false);
            await _application.DisposeAsync().ConfigureAwait(false);
        }

        _socket.Dispose();
    }
}
