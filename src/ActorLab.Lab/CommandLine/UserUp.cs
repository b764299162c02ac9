using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Programs;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>lab up</c> with a user's code.</summary>
internal static class UserUp
{
    /// <summary>The process that runs the lab builds the program, so with <c>--detach</c> only the switches are passed on.</summary>
    public static async Task<int> Run(UpOptions options, ProgramRequest request)
    {
        if (request.Options.Availability is not null)
        {
            throw new BadInput("--availability checks a whole run, so it is for lab test --bin: leave it out.");
        }

        options = options with { Shape = options.Shape with { Store = LabShape.Files } };
        if (options.Detach)
        {
            return await Detached.Start(options with { AppWords = [.. request.Words(), $"--nodes={options.Shape.Nodes}"] })
                .ConfigureAwait(false);
        }

        var program = await Built(request.Build).ConfigureAwait(false);
        var nodes = new LivePrograms(program, request.Workload(Random.Shared.Next()), request.Latency);
        return await Launcher.Run(options with { Piped = nodes }).ConfigureAwait(false);
    }

    /// <summary>Runs a build that prints its progress, and that Ctrl-C stops.</summary>
    public static async Task<T> Built<T>(Func<Action<string>, CancellationToken, Task<T>> build)
    {
        using var signals = new StopSignals();
        try
        {
            return await build(System.Console.WriteLine, signals.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            throw new CommandFailed("The lab was stopped before it was ready.");
        }
    }
}
