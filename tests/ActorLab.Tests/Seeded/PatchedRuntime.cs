using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Seeded;

/// <summary>
/// A world needs the patched copy of .NET, so this starts the test assembly on that copy, once for all tests. A test sends it a static
/// lambda by its metadata token, and the lambda's assertions run there.
/// </summary>
public sealed class PatchedRuntime : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private readonly Process _child = Process.Start(
        new ProcessStartInfo(Precompiler.RequireRuntime(_ => { }, default), [typeof(PatchedRuntime).Assembly.Location])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;

    /// <summary>In the child: the server of a run that has asked for one.</summary>
    internal static LockStepServer? Postgres { get; private set; }

    /// <summary>The child. It ends when its input does, so it cannot outlive the tests.</summary>
    public static void Main()
    {
        var output = System.Console.Out;
        var input = System.Console.In;
        Hooks.Install();
        while (input.ReadLine() is { } line)
        {
            var request = JsonSerializer.Deserialize<Request>(line)!;
            var lambda = (MethodInfo)typeof(PatchedRuntime).Module.ResolveMethod(request.Token)!;
            var body = lambda.CreateDelegate<Func<World, Task>>(Activator.CreateInstance(lambda.DeclaringType!));
            var printed = new List<string>();
            var world = new World(request.Seed, request.Scheduling) { Driver = { Print = printed.Add } };
            world.Driver.Environment.Arguments = request.Arguments;
            Postgres ??= request.Template is null ? null : new LockStepServer(request.Template);
            Exception? Run() => world.Run(() => body(world));
            var trouble = request.Template is null ? Run() : Postgres!.Serve(Run, isSetUp: false);
            output.WriteLine(JsonSerializer.Serialize(new Result(trouble?.ToString(), world.Log.Hash, string.Join(' ', printed))));
        }
    }

    public void Dispose()
    {
        _child.Kill();
        _child.Dispose();
    }

    /// <summary>Runs the lambda in a new world, and fails the test if that run ends with an exception.</summary>
    /// <remarks>The lambda finds the arguments as those of the world's driver.</remarks>
    internal async Task<Result> Run(Func<World, Task> lambda, long seed = 1, params string[] arguments)
    {
        var result = await Try(lambda, seed, arguments);
        Assert.True(result.Trouble is null, result.Trouble);
        return result;
    }

    internal Task<Result> Try(Func<World, Task> lambda, long seed = 1, params string[] arguments) =>
        Send(new Request(lambda.Method.MetadataToken, seed, arguments));

    internal Task<Result> Try(PostgresTemplate template, Func<World, Task> lambda, long seed, params string[] arguments) =>
        Send(new Request(lambda.Method.MetadataToken, seed, arguments, template.Data));

    internal Task<Result> Try(Scheduling scheduling, Func<World, Task> lambda, long seed) =>
        Send(new Request(lambda.Method.MetadataToken, seed, [], Scheduling: scheduling));

    private async Task<Result> Send(Request request)
    {
        await _child.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request));
        var line = await _child.StandardOutput.ReadLineAsync().WaitAsync(Limit);
        return JsonSerializer.Deserialize<Result>(line ?? throw new IOException("The process on the patched runtime has ended."))!;
    }

    internal sealed record Result(string? Trouble, ulong Hash, string Printed);

    private sealed record Request(int Token, long Seed, string[] Arguments, string? Template = null, Scheduling? Scheduling = null);
}

[CollectionDefinition(nameof(PatchedRuntime))]
public sealed class PatchedRuntimeCollection : ICollectionFixture<PatchedRuntime>;
