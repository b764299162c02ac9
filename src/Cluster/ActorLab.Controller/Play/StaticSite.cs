using System.Net;
using System.Text;
using ActorLab.Console;
using ActorLab.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Controller;

/// <summary>
/// The playground's files by their paths, each made when it is first read. They hold no data and take no commands, so they need no token.
/// </summary>
public sealed class StaticSite
{
    private static readonly FileExtensionContentTypeProvider ContentTypes = new();

    private readonly OrderedDictionary<string, Lazy<byte[]>> _files = [];

    public static StaticSite In(string folder)
    {
        var site = new StaticSite();
        foreach (var file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories))
        {
            site.Add(Path.GetRelativePath(folder, file).Replace('\\', '/'), () => File.ReadAllBytes(file));
        }

        return site;
    }

    public static CommandFailed UnusablePort(int port) =>
        new($"Port {port} cannot be used: choose another with --port, or any free one with --port 0.");

    public void Add(string path, Func<byte[]> make) => _files.Add(path, new Lazy<byte[]>(make));

    public void Add(string path, Func<string> make) => Add(path, () => Encoding.UTF8.GetBytes(make()));

    public byte[] Read(string path) => _files[path].Value;

    /// <returns>The exit code.</returns>
    public Task<int> Play(PlayRequest request) => request.Folder is { } folder ? Task.FromResult(Write(folder)) : Serve(request.Port);

    private int Write(string folder)
    {
        var shown = SafeText.Shorten(folder, 200);
        try
        {
            foreach (var (path, content) in _files)
            {
                var file = Path.Combine(folder, path);
                Directory.CreateDirectory(Path.GetDirectoryName(file)!);
                File.WriteAllBytes(file, content.Value);
            }
        }
        catch (IOException error)
        {
            throw new CommandFailed($"The playground cannot be copied to {shown}: {error.Message}");
        }

        System.Console.WriteLine($"The playground is in {shown}. Any web server can serve that folder.");
        return ExitCode.Success;
    }

    private async Task<int> Serve(int port)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ContentRootPath = AppContext.BaseDirectory });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Listen(IPAddress.Loopback, port);
        });
        await using var server = builder.Build();
        server.Run(Answer);
        try
        {
            await server.StartAsync().ConfigureAwait(false);
        }
        catch (Exception error) when (error is IOException or System.Net.Sockets.SocketException)
        {
            throw UnusablePort(port);
        }

        System.Console.WriteLine($"The playground is at {server.Urls.First()}/ until you press Ctrl-C.");
        await server.WaitForShutdownAsync().ConfigureAwait(false);
        return ExitCode.Success;
    }

    private async Task Answer(HttpContext context)
    {
        var path = context.Request.Path.Value is ['/', _, ..] asked ? asked[1..] : "index.html";
        if (context.Request.Method is not ("GET" or "HEAD") || !_files.ContainsKey(path))
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        byte[] content;
        try
        {
            content = Read(path);
        }
        catch (Exception error)
        {
            // The server has no log, and the page can say only that the file did not load.
            await System.Console.Error.WriteLineAsync($"{path} cannot be made: {error.GetBaseException().Message}").ConfigureAwait(false);
            throw;
        }

        context.Response.ContentType = ContentTypes.TryGetContentType(path, out var type) ? type : "application/octet-stream";
        context.Response.ContentLength = content.Length;
        context.Response.Headers.CacheControl = "no-cache";
        await context.Response.Body.WriteAsync(content).ConfigureAwait(false);
    }
}
