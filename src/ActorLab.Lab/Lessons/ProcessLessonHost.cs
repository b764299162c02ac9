using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Runs the commands of a lesson on real processes.</summary>
/// <param name="console">Has all palettes but that of lessons.</param>
internal sealed class ProcessLessonHost(ConsoleHost console) : ILessonHost
{
    public PaletteSet Palettes => console.Palettes;

    public bool HasRealTime => true;

    public async Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped) => LabSubcommands.IsLabCommand(line)
        ? await RunLab(line, stopped).ConfigureAwait(false)
        : (await console.Run(line, stopped).ConfigureAwait(false)).Outputs;

    public Task Wait(TimeSpan time, CancellationToken stopped) => Task.Delay(time, stopped);

    /// <summary>Runs a command of <c>lab</c> to its end, or kills it and all that it started.</summary>
    /// <returns>Its lines, and then its exit code.</returns>
    /// <exception cref="BadInput">A lesson may not run it.</exception>
    private static async Task<IReadOnlyList<Output>> RunLab(string line, CancellationToken stopped)
    {
        var words = CommandLine.Split(line);
        if (LabSubcommands.WhyNot(words) is { } why)
        {
            throw new BadInput(why);
        }

        var start = OwnProgram.StartInfo(words.Skip(1));
        var folder = Directory.CreateTempSubdirectory("actorlab-lesson-");
        start.WorkingDirectory = start.Environment["TMPDIR"] = folder.FullName;
        try
        {
            var result = await ChildProcesses.Run(start, stopped).ConfigureAwait(false);
            return LabSubcommands.OutputsOf(result.Output, result.Errors, result.ExitCode);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
