using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab play PATH</c> as a process, in a folder of its own.</summary>
internal sealed class PlayedLab : IAsyncDisposable
{
    private static readonly TimeSpan BuildLimit = TimeSpan.FromMinutes(5);

    private readonly Process _process;

    private PlayedLab(string folder, string[] arguments)
    {
        Folder = folder;
        var start = OwnProgram.StartInfo(["play", "--port=0", .. arguments]);
        start.WorkingDirectory = folder;
        start.Environment["XDG_RUNTIME_DIR"] = Directory.CreateDirectory(Path.Combine(folder, ".run")).FullName;
        _process = Process.Start(start)!;
        _process.BeginErrorReadLine();
    }

    public string Folder { get; }

    /// <summary>The one that it has printed.</summary>
    public Uri Link { get; private set; } = null!;

    public static Task<PlayedLab> Start(params string[] arguments) => StartIn(LabProcess.NewFolder(), arguments);

    /// <summary>Plays a new file.</summary>
    public static async Task<PlayedLab> StartWith(string file, string text, params string[] more)
    {
        var folder = LabProcess.NewFolder();
        await File.WriteAllTextAsync(Path.Combine(folder, file), text);
        return await StartIn(folder, [file, .. more]);
    }

    private static async Task<PlayedLab> StartIn(string folder, string[] arguments)
    {
        var lab = new PlayedLab(folder, arguments);
        lab.Link = new Uri((await lab.NextLine())["Open ".Length..]);
        await lab.NextLine();
        return lab;
    }

    /// <summary>It prints one after each build.</summary>
    public async Task<string> NextLine() => await _process.StandardOutput.ReadLineAsync().WaitAsync(BuildLimit) ?? "It has ended.";

    public async Task<string> Pbm(string line, int exit = 0)
    {
        var text = new StringWriter();
        var token = Path.Combine(Folder, ".run", "actorlab", $"{Link.Port}.token");
        using var client = new PbmClient(new PbmAddress("127.0.0.1", Link.Port), () => LabToken.Read(token));
        var session = new PbmSession(client, new PbmIo(TextReader.Null, text, text));
        Assert.True(exit == await PbmScript.RunLine(session, new PbmOptions(), line, CancellationToken.None), $"{line}: {text}");
        return $"{text}";
    }

    /// <summary>A client of the page's routes, with a session of its own.</summary>
    public async Task<HttpClient> AsPage()
    {
        var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri(Link, "/live/api/") };
        using var session = await http.PostAsJsonAsync("../session", new Uri((await Pbm("live link")).Trim()).Fragment[1..]);
        http.DefaultRequestHeaders.Authorization = new("Bearer", (string?)(await session.Content.ReadFromJsonAsync<JsonNode>())!["token"]);
        return http;
    }

    /// <summary>Asks it to end, and requires that it ends well, with all its children.</summary>
    public async ValueTask DisposeAsync()
    {
        var children = Directory.GetDirectories($"/proc/{_process.Id}/task")
            .SelectMany(ChildrenOf).Select(pid => int.Parse(pid, System.Globalization.CultureInfo.InvariantCulture)).ToList();
        Posix.Send(_process.Id, Signal.Terminate);
        await _process.WaitForExitAsync().WaitAsync(LabProcess.EndLimit);
        Assert.Equal(0, _process.ExitCode);
        Assert.NotEmpty(children);
        using var limit = new CancellationTokenSource(LabProcess.EndLimit);
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (children.Exists(LabProcess.IsAlive))
        {
            await tick.WaitForNextTickAsync(limit.Token); // Those that clean up after it end a moment later.
        }

        _process.Dispose();
        Directory.Delete(Folder, recursive: true);

        static string[] ChildrenOf(string thread)
        {
            try
            {
                return File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries);
            }
            catch (IOException)
            {
                return []; // It has just ended.
            }
        }
    }
}
