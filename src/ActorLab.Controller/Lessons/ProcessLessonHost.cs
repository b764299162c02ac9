using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Runs the commands of a lesson on real processes.</summary>
/// <param name="console">Has all palettes but that of lessons.</param>
internal sealed class ProcessLessonHost(ConsoleHost console) : ILessonHost
{
    public PaletteSet Palettes => console.Palettes;

    public bool HasRealTime => true;

    public async Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped) => LabSubcommands.IsLabCommand(line)
        ? await LabSubcommands.Run(line, stopped).ConfigureAwait(false)
        : (await console.Run(line, stopped).ConfigureAwait(false)).Outputs;

    public Task Wait(TimeSpan time, CancellationToken stopped) => Task.Delay(time, stopped);
}
