using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>
/// Runs command lines against one lab and shows their output: what the shell, the prompt and scripts share.
/// </summary>
public sealed class PbmSession(PbmClient client, PbmIo io)
{
    /// <summary>A lab with other palettes cannot come up on the port of the last one within this time.</summary>
    private static readonly TimeSpan PalettesHold = TimeSpan.FromSeconds(1);

    private PaletteSet? _palettes;
    private long _palettesAskedAt;

    public PbmClient Client => client;

    public PbmIo Io => io;

    internal bool HasOneCommand { get; init; }

    /// <summary>The lab's palettes as they were when last asked for; asks where they never were.</summary>
    public async Task<PaletteSet> Palettes(CancellationToken stopped) =>
        _palettes ??= await client.FetchDefinitions(stopped).ConfigureAwait(false);

    /// <summary>
    /// Runs one command line that is already split and rid of the switches of <c>pbm</c>; never throws for what a user or
    /// a lab does.
    /// </summary>
    /// <returns>The exit code.</returns>
    public async Task<int> Run(PbmOptions options, CancellationToken stopped)
    {
        var renderer = Renderers.For(io, options.Json);
        Command? command = null;
        IAsyncEnumerator<Output>? events = null;
        try
        {
            (var exit, var outputs, command) = await Start(options, stopped).ConfigureAwait(false);
            for (events = outputs.GetAsyncEnumerator(stopped); await events.MoveNextAsync().ConfigureAwait(false);)
            {
                if (events.Current is not Output.Progress waiting || command is not { MayWaitForOthers: true })
                {
                    renderer.Show(events.Current);
                    exit = events.Current is Output.Exit end ? end.Code : exit;
                }
                else if (options is { FinishLater: { } finish, Json: false })
                {
                    renderer.Show(new Output.Line([Cell.Warn($"{waiting.Text}. You can go on; the prompt will say how this ends.")]));
                    finish(options.Command, events);
                    events = null;
                    return ExitCode.Success;
                }
            }
            return exit;
        }
        catch (BadInput e)
        {
            return End(renderer, e.Message, ExitCode.BadInput);
        }
        catch (CommandFailed e)
        {
            return End(renderer, e.Message, ExitCode.Failed);
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            return End(renderer, command?.GoesOn is { } goesOn ? $"Stopped waiting. {goesOn}" : "Stopped.", ExitCode.Failed);
        }
        finally
        {
            await (events?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
        }
    }

    /// <summary>Shows a sentence as the end of a command that did not succeed.</summary>
    public static int End(IRenderer renderer, string sentence, int exit)
    {
        renderer.Show(new Output.Error(sentence));
        renderer.Show(new Output.Exit(exit));
        return exit;
    }

    private async Task<(int Exit, IAsyncEnumerable<Output> Outputs, Command? Command)> Start(PbmOptions options, CancellationToken stopped)
    {
        if (options.Help && options.Command.Count == 0)
        {
            return Help(PbmHelp.OfProgram());
        }
        var words = options.Command.Where(w => w != "help").Take(2).ToList();
        var asksForHelp = options.Help || options.Command.Take(2).Contains("help");
        var palettes = await PalettesFor(asksForHelp ? [] : words, stopped).ConfigureAwait(false);
        if (!asksForHelp)
        {
            var call = FileArguments.Read(CommandLine.Parse(options.Command, palettes), palettes);
            return (ExitCode.Failed, client.Execute(call, stopped), palettes.Find(call.Palette, call.Command).Command);
        }
        if (words is [] && io.OutIsTerminal && !options.Json && await client.FetchInUse(stopped).ConfigureAwait(false) is { } inUse)
        {
            return Help(PbmHelp.InShort(palettes, inUse));
        }
        return Help(PbmHelp.On(words, palettes));
    }

    /// <summary>The only command of a process needs one palette of many, unless it is unknown and the others have to be searched.</summary>
    private async Task<PaletteSet> PalettesFor(List<string> words, CancellationToken stopped) =>
        HasOneCommand && words is [var palette, var command]
        && await client.FetchDefinitionsOf(palette, stopped).ConfigureAwait(false) is var few
        && (few.Palettes is not [var only] || only.Commands.Any(known => known.Name == command))
            ? few
            : await PalettesNow(stopped).ConfigureAwait(false);

    /// <summary>A prompt may outlive its lab and meet the next one; the commands of a script follow each other too fast for that.</summary>
    private async Task<PaletteSet> PalettesNow(CancellationToken stopped)
    {
        if (_palettes is null || Stopwatch.GetElapsedTime(_palettesAskedAt) > PalettesHold)
        {
            _palettesAskedAt = Stopwatch.GetTimestamp();
            _palettes = await client.FetchDefinitions(stopped).ConfigureAwait(false);
        }

        return _palettes;
    }

    private static (int Exit, IAsyncEnumerable<Output> Outputs, Command? Command) Help(IEnumerable<Output> help) =>
        (ExitCode.Success, help.Append(new Output.Exit(ExitCode.Success)).ToAsyncEnumerable(), null);
}
