using System.CommandLine;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Where a running lab answers <c>lab status</c> and <c>lab down</c>.</summary>
/// <param name="Port">The console's port.</param>
/// <param name="TokenFile">The lab's token.</param>
internal sealed record LabAddress(int Port, string TokenFile)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    public static Option<string> DataSwitch() => Switches.Text("--data", "The lab's data folder", "DIR", UpOptions.DefaultData);

    public static Option<int> PortSwitch() => Switches.Number("--port", "The lab's console port, instead of its folder", 0, 0, 65535);

    /// <exception cref="BadInput">Both switches were given.</exception>
    /// <exception cref="CommandFailed">No lab runs on the folder.</exception>
    public static LabAddress Find(ParseResult parsed, Option<string> data, Option<int> port)
    {
        var byPort = parsed.GetRequiredValue(port) != 0;
        if (byPort && parsed.IsGiven(data))
        {
            throw new BadInput("--data and --port both name a lab: give one of them.");
        }

        if (byPort)
        {
            var number = parsed.GetRequiredValue(port);
            return new LabAddress(number, LabToken.DefaultPath(number));
        }

        return In(parsed.GetRequiredValue(data));
    }

    /// <exception cref="CommandFailed">No lab runs on the folder.</exception>
    public static LabAddress In(string data)
    {
        var folder = Path.GetFullPath(data);
        RemoveTokenOfKilledLab(folder);
        return DataFolder.IsHeld(folder) && RunFile.Read(folder) is { Port: > 0 } run
            ? new LabAddress(run.Port, run.TokenFile)
            : throw new CommandFailed($"No lab is running in the folder {folder}. Start one with \"lab up\", or name its folder with --data or its port with --port.");
    }

    /// <summary>A killed launcher could not delete its token. A newer file on that path belongs to the next lab on its port.</summary>
    public static void RemoveTokenOfKilledLab(string folder)
    {
        if (RunFile.Read(folder) is { State: not LabState.Stopped } run && !DataFolder.IsHeld(folder)
            && run.TokenFile == LabToken.DefaultPath(run.Port)
            && new FileInfo(run.TokenFile) is { Exists: true } token && token.LastWriteTime <= run.Started)
        {
            token.Delete();
        }
    }

    public Task<LabReport> Report(CancellationToken stopped) => Ask(stopped, async (http, token) =>
    {
        var report = (await http.GetFromJsonAsync<LabReport>("lab", OutputJson.Options, token).ConfigureAwait(false))!;
        if (report.Version != LabVersion.Running)
        {
            var theirs = report.Version is { } version ? $"ActorLab {SafeText.Shorten(version, 40)}" : "an earlier ActorLab";
            await System.Console.Error.WriteLineAsync(SafeText.Escape(
                $"The lab on port {Port} runs {theirs} and this program is {LabVersion.Running}: the next lab up switches to it.")).ConfigureAwait(false);
        }

        return report;
    });

    public Task Stop(CancellationToken stopped) => Ask(stopped, async (http, token) =>
    {
        using var response = await http.PostAsJsonAsync("lab/stop", new { }, token).ConfigureAwait(false);
        response.EnsureSuccessStatusCode();
        return true;
    });

    /// <summary>A client of the console's port that carries the token.</summary>
    public HttpClient Client(TimeSpan limit) => new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false })
    {
        BaseAddress = new Uri($"http://127.0.0.1:{Port}/"),
        Timeout = limit,
        DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", LabToken.Read(TokenFile)) },
    };

    private async Task<T> Ask<T>(CancellationToken stopped, Func<HttpClient, CancellationToken, Task<T>> ask)
    {
        using var http = Client(Limit);
        try
        {
            return await ask(http, stopped).ConfigureAwait(false);
        }
        catch (Exception e) when (e is HttpRequestException or SocketException or JsonException or OperationCanceledException
            && !stopped.IsCancellationRequested)
        {
            throw new CommandFailed($"No lab answers on port {Port} ({e.Message}).");
        }
    }
}
