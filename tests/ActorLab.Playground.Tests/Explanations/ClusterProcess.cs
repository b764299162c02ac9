using System.Diagnostics;
using System.Text.Json;
using ActorLab.BrowserCluster;
using ActorLab.Seeded;

namespace ActorLab.Tests.Playground;

/// <summary>
/// Runs the page's Akka cluster without a browser, which is many times faster. The event loop needs its hooks in .NET, so this assembly is
/// started again on a patched copy. That process reads a <see cref="ClusterScript"/> from each line, and writes what came of it.
/// </summary>
public sealed class ClusterProcess : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    private readonly Lazy<Process> _process = new(Start);

    public static void Main(string[] args)
    {
        using var input = new StreamReader(System.Console.OpenStandardInput());
        using var output = new StreamWriter(System.Console.OpenStandardOutput()) { AutoFlush = true };
        if (args is [Goals.GoalProcess.Argument])
        {
            Goals.GoalProcess.Serve(input, output);
            return;
        }

        _ = new EventLoop(0);
        LoopHooks.Install([typeof(LoopHooks)]);
        while (input.ReadLine() is { } line)
        {
            output.WriteLine(JsonSerializer.Serialize(JsonSerializer.Deserialize<ClusterScript>(line)!.Play()));
        }
    }

    public void Dispose()
    {
        if (_process.IsValueCreated)
        {
            _process.Value.Kill();
            _process.Value.Dispose();
        }
    }

    internal async Task<PlayedScript> Play(ClusterScript script)
    {
        var process = _process.Value;
        await process.StandardInput.WriteLineAsync(script.ToString());
        var answer = await process.StandardOutput.ReadLineAsync().WaitAsync(Limit)
            ?? throw new InvalidOperationException($"{script}\n{await process.StandardError.ReadToEndAsync()}");
        return JsonSerializer.Deserialize<PlayedScript>(answer)!;
    }

    private static Process Start()
    {
        var cache = Path.Combine(AppContext.BaseDirectory, "event-loop");
        var hooks = HookAttribute.SitesOf(typeof(LoopHooks)).Select(hook => hook.Site).ToList();
        var dotnet = PrivateRuntime.Require(cache, _ => { }, hooks: hooks);
        return Process.Start(new ProcessStartInfo(dotnet, ["exec", typeof(ClusterProcess).Assembly.Location])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_gcServer"] = "0" },
        })!;
    }
}
