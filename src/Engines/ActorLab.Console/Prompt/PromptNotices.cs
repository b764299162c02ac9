using System.Threading.Channels;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>
/// Collects lines while a prompt is open: those of the commands marked <see cref="Command.RunsAtPrompt"/>, and the ends of commands that
/// the prompt stopped waiting for.
/// </summary>
internal sealed class PromptNotices(PbmClient client)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);

    private readonly Channel<string> _lines =
        Channel.CreateBounded<string>(new BoundedChannelOptions(20) { FullMode = BoundedChannelFullMode.DropOldest });

    public ChannelReader<string> Lines => _lines.Reader;

    /// <summary>Runs until it is cancelled.</summary>
    public Task Collect(PaletteSet palettes, CancellationToken stopped) => Task.WhenAll(
        from palette in palettes.Palettes
        from command in palette.Commands
        where command.RunsAtPrompt
        select Follow(CommandLine.Parse([palette.Name, command.Name], palettes), stopped));

    /// <summary>Reads the rest of a command's output in the background, and reports it in one line.</summary>
    public void ReportEnd(IReadOnlyList<string> command, IAsyncEnumerator<Output> events) => _ = Finish(command, events);

    private async Task Finish(IReadOnlyList<string> command, IAsyncEnumerator<Output> events)
    {
        var said = new List<string>();
        try
        {
            await using var rest = events;
            while (await rest.MoveNextAsync().ConfigureAwait(false))
            {
                if (((rest.Current as Output.Line)?.Text ?? (rest.Current as Output.Error)?.Sentence) is { } text)
                {
                    said.Add(text);
                }
            }
        }
        catch (Exception e) when (e is CommandFailed or OperationCanceledException or ObjectDisposedException)
        {
            said.Add(e is CommandFailed ? e.Message : "Its outcome is unknown.");
        }

        _lines.Writer.TryWrite($"{SafeText.Shorten(string.Join(' ', command), 80)}: {SafeText.Shorten(string.Join("; ", said), 2000)}");
    }

    private async Task Follow(Call call, CancellationToken stopped)
    {
        while (true)
        {
            try
            {
                await foreach (var line in client.Execute(call, stopped).OfType<Output.Line>().ConfigureAwait(false))
                {
                    _lines.Writer.TryWrite(line.Text);
                }
            }
            catch (Exception e) when (e is CommandFailed or BadInput)
            {
                // The lab is gone. The user's next command reports that, and another lab may take the port.
            }

            await Task.Delay(RetryPause, stopped).ConfigureAwait(false);
        }
    }
}
