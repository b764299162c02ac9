using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <inheritdoc />
internal sealed class TemporaryPage(TemporaryLab temporary) : ILivePage
{
    private ConsolePort? _console;

    public RunningLab Lab { get; } = RunningLab.Over(temporary.Parts);

    /// <summary>Null until the page is served.</summary>
    public ConsolePort? Port => _console;

    public Action<OutputWriter>? Figures
    {
        get => Lab.Live.Experiment;
        set => Lab.Live.Experiment = value;
    }

    /// <inheritdoc cref="StartLab" />
    public static async Task<TemporaryLab> Start(UpOptions options, Action<ScenarioBoard> prepare, CancellationToken stopped)
    {
        var lab = await TemporaryLab.Start(AlgorithmIndex.Catalogue, options, prepare, stopped).ConfigureAwait(false);
        lab.Page = new TemporaryPage(lab);
        return lab;
    }

    public async Task<string> Serve()
    {
        var console = _console = ConsolePort.Take(0);
        Lab.Parts.Folder.Update(run => run with { Port = console.Port });
        await console.Open(Lab, temporary.Token, stop: () => { }).ConfigureAwait(false); // It ends with whoever started the lab.
        return Lab.Live.NewLink();
    }

    public Action Watch(bool withAkka)
    {
        var reader = Lab.Live.Stream.Join(wantsAkka: withAkka)!;
        return () => Lab.Live.Stream.Leave(reader);
    }

    public async ValueTask DisposeAsync()
    {
        await (_console?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
        await Lab.Live.DisposeAsync().ConfigureAwait(false);
    }
}
