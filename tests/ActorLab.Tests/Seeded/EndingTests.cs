using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorLab.Controller;
using ActorLab.Seeded;
using Reality;

namespace ActorLab.Tests.Seeded;

/// <summary>
/// The same program ends in a real process and in a simulated one. Its exit code and the files that it leaves must agree.
/// </summary>
[Collection(nameof(PatchedRuntime))]
public sealed class EndingTests(PatchedRuntime runtime) : IDisposable
{
    private const int Kill = 9;
    private const int Terminate = 15;

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorlab-test-");

    [Theory]
    [InlineData("returns", 0)]
    [InlineData("exits", 0)]
    public Task A_simulated_process_exits_as_a_real_one(string ending, int signal) =>
        A_simulated_process_ends_as_a_real_one(ending, signal);

    [UnixTheory("A simulated process has the signals and the exit codes of Unix.")]
    [InlineData("asserts", 0)]
    [InlineData("throws", 0)]
    [InlineData("waits", Kill)]
    [InlineData("waits", Terminate)]
    [InlineData("handles", Terminate)]
    public async Task A_simulated_process_ends_as_a_real_one(string ending, int signal)
    {
        var simulated = await runtime.Run(Simulated(), seed: 1, ending, $"{signal}", _root.CreateSubdirectory("simulated").FullName);
        Assert.Equal(await Really(ending, signal), simulated.Printed);
    }

    public void Dispose() => _root.Delete(recursive: true);

    private static Func<World, Task> Simulated() => static async world =>
    {
        var arguments = world.Driver.Environment.Arguments;
        var (ending, signal, folder) = (arguments[0], int.Parse(arguments[1]), arguments[2]);
        var node = new SimulatedProcess(world, "n1") { Disk = new VirtualDisk($"{folder}.disk", []) };
        int? exit = null;
        node.Ended += (code, _) => exit = code;
        world.Post(node, () => node.RunMain(() => Endings.Run(ending, folder)));
        await Task.Delay(1_000);
        if (signal == Kill)
        {
            node.Exit(SimulatedProcess.Killed);
        }

        world.Post(node, node.Terminate);
        await Task.Delay(1_000);
        world.As(new SimulatedProcess(world, "n1") { Disk = node.Disk }, () => world.Driver.Print!($"{exit}: {Endings.Left(folder)}"));
    };

    [DllImport("libc")]
    private static extern int kill(int process, int signal);

    private async Task<string> Really(string ending, int signal)
    {
        var folder = _root.CreateSubdirectory("real").FullName;
        using var process = Process.Start(new ProcessStartInfo(OwnProgram.DotnetHost(), [typeof(Endings).Assembly.Location, ending, folder])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = _root.FullName,
        })!;
        if (await process.StandardOutput.ReadLineAsync() == Endings.Ready)
        {
            Assert.Equal(0, kill(process.Id, signal));
        }

        await process.WaitForExitAsync();
        return $"{process.ExitCode}: {Endings.Left(folder)}";
    }
}
