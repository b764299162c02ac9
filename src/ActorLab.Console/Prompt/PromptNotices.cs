using System.Threading.Channels;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Collects the lines of the commands marked <see cref="Command.RunsAtPrompt"/> while a prompt is open.</summary>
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
