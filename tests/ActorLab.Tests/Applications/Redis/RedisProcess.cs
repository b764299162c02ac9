using System.Diagnostics;
using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Applications;

/// <summary>The real Redis, or the lab's server outside a simulation, on a free port of the loopback address.</summary>
internal sealed class RedisProcess(Process process, int port) : IDisposable
{
    /// <summary>Null if Redis is not installed.</summary>
    public static string? RealProgram { get; } = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator)
        .Select(folder => Path.Combine(folder, "redis-server")).FirstOrDefault(File.Exists);

    public static Task<RedisProcess> StartReal(string folder)
    {
        var port = Ports.Free(1)[0];
        string[] arguments = ["--bind", "127.0.0.1", "--port", $"{port}", "--dir", folder, "--save", "", "--hz", "500"];
        return Start(new(RealProgram!, arguments), port, "Ready to accept");
    }

    public static async Task<RedisProcess> StartLab(string folder)
    {
        var program = await RedisProgram.Require(Repository.Root, _ => { }, CancellationToken.None);
        var ports = Ports.Free(2);
        string[] arguments = [program.Path, $"{ports[0]}", $"{ports[1]}", "CN=test", "127.0.0.1", folder];
        return await Start(new(OwnProgram.DotnetHost(), arguments), ports[0], "ready");
    }

    public RedisClient Connect() => new(port);

    /// <returns>The next line of its output that contains the text.</returns>
    public async Task<string> AwaitLine(string text)
    {
        while (await process.StandardOutput.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(1)) is { } line)
        {
            if (line.Contains(text, StringComparison.Ordinal))
            {
                return line;
            }
        }

        throw new InvalidOperationException($"The server ended without printing \"{text}\".");
    }

    public void Dispose()
    {
        process.Kill();
        process.WaitForExit();
        process.Dispose();
    }

    private static async Task<RedisProcess> Start(ProcessStartInfo start, int port, string ready)
    {
        start.RedirectStandardOutput = true;
        var server = new RedisProcess(Process.Start(start)!, port);
        try
        {
            await server.AwaitLine(ready);
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }
}

public sealed class RedisFactAttribute : FactAttribute
{
    public RedisFactAttribute() => Skip = RedisProcess.RealProgram is null ? "redis-server is not installed." : null;
}
