using System.Threading.Channels;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>
/// Runs commands: finds them, checks their arguments, and turns whatever happens into output and an exit code.
/// </summary>
/// <param name="palettes">What this host can do.</param>
/// <param name="nodes">The names of the lab's nodes now, for checks and completion; null where any name goes.</param>
/// <param name="failed">Told of an exception that no handler should have thrown, for the host's log.</param>
public sealed class ConsoleHost(
    PaletteSet palettes,
    Func<IReadOnlyList<string>>? nodes = null,
    Action<Call, Exception>? failed = null)
{
    /// <summary>Events that wait for a slow client before its command is failed.</summary>
    public const int MaxPending = 20_000;

    /// <summary>Events that one command may write in all.</summary>
    public const int MaxEvents = 1_000_000;

    private const int Roomy = 1_000;

    /// <summary>How long a handler may take to end after it was told to.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    /// <summary>A command that ends sooner is answered in one piece, on the thread that ran it.</summary>
    private static readonly TimeSpan StreamAfter = TimeSpan.FromMilliseconds(25);

    public PaletteSet Palettes { get; } = palettes;

    public IReadOnlyList<string> Nodes => nodes?.Invoke() ?? [];

    /// <summary>The palettes that are of use now, most important first; null for all.</summary>
    public Func<IEnumerable<string>>? InUse { get; init; }

    /// <summary>Asked before each command; may return a listener, which gets each of its events before the client does.</summary>
    public Func<Call, Action<Output>?>? Overhear { get; init; }

    /// <summary>
    /// Runs one command, and gives each event to <paramref name="send"/> in order; the last one is always
    /// <see cref="Output.Exit"/>, unless <paramref name="gone"/> was cancelled because nobody listens any more.
    /// </summary>
    /// <param name="call">What to run.</param>
    /// <param name="send">Takes the events; while it waits, they queue up.</param>
    /// <param name="gone">The client went away.</param>
    /// <param name="closing">The host shuts down: the command is stopped and its client told.</param>
    /// <param name="flush">Called when no event is waiting and the command is still running.</param>
    public async Task<int> Execute(
        Call call,
        Func<Output, CancellationToken, ValueTask> send,
        CancellationToken gone,
        CancellationToken closing = default,
        Func<CancellationToken, Task>? flush = null)
    {
        var events = Channel.CreateUnbounded<Output>();
        var ended = new TaskCompletionSource();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(gone, closing);
        var listener = Overhear?.Invoke(call);
        var sending = SendAll();
        var exit = await RunToExit(call, events, stop, closing).ConfigureAwait(false);
        ended.SetResult();
        await sending.ConfigureAwait(false);
        return exit;

        async Task SendAll()
        {
            try
            {
                await ended.Task.WaitAsync(StreamAfter, gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await foreach (var output in events.Reader.ReadAllAsync(gone).ConfigureAwait(false))
                {
                    listener?.Invoke(output);
                    await send(output, gone).ConfigureAwait(false);
                    if (flush is not null && output is not Output.Exit && events.Reader.Count == 0)
                    {
                        await flush(gone).ConfigureAwait(false);
                    }
                }
            }
            finally
            {
                stop.Cancel();
            }
        }
    }

    /// <summary>
    /// Runs one line as the prompt would, and collects its output: for tests and for scripts inside a host.
    /// </summary>
    public async Task<(int Exit, IReadOnlyList<Output> Outputs)> Run(string line, CancellationToken stopped = default)
    {
        var outputs = new List<Output>();
        Call call;
        try
        {
            call = CommandLine.Parse(CommandLine.Split(line), Palettes);
        }
        catch (BadInput e)
        {
            return (ExitCode.BadInput, [new Output.Error(e.Message), new Output.Exit(ExitCode.BadInput)]);
        }
        var exit = await Execute(call, (output, _) => { outputs.Add(output); return ValueTask.CompletedTask; }, stopped).ConfigureAwait(false);
        return (exit, outputs);
    }

    private async Task<int> RunToExit(
        Call call,
        Channel<Output> events,
        CancellationTokenSource stop,
        CancellationToken closing)
    {
        var writer = new Writer(events);
        var (exit, sentence) = await RunHandler(call, writer, stop, closing).ConfigureAwait(false);
        if (sentence is not null)
        {
            events.Writer.TryWrite(new Output.Error(sentence));
        }

        events.Writer.TryWrite(new Output.Exit(exit) { Verdict = writer.Verdict });
        events.Writer.Complete();
        return exit;
    }

    private async Task<(int Exit, string? Sentence)> RunHandler(
        Call call,
        Writer writer,
        CancellationTokenSource stop,
        CancellationToken closing)
    {
        var (name, limit) = ($"{call.Palette} {call.Command}", TimeSpan.Zero);
        Task? handling = null;
        try
        {
            var (palette, command) = Palettes.Find(call.Palette, call.Command);
            var arguments = ArgumentBinder.Bind(palette.Name, command, call.Arguments, nodes?.Invoke());
            var handler = command.Handler ?? throw new InvalidOperationException($"{name} has no handler.");
            limit = command.TimeLimit;
            stop.CancelAfter(limit);
            var context = new CommandContext(arguments, writer.Write, writer.Room)
            {
                Call = call,
                Conclude = verdict => writer.Verdict = verdict,
            };
            handling = handler(context, stop.Token);
            await handling.WaitAsync(limit + Grace, CancellationToken.None).ConfigureAwait(false);
            return (ExitCode.Success, null);
        }
        catch (BadInput e)
        {
            return (ExitCode.BadInput, e.Message);
        }
        catch (CommandFailed e)
        {
            return (ExitCode.Failed, e.Message);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return (ExitCode.Failed, closing.IsCancellationRequested
                ? $"{name} was stopped: the lab is shutting down."
                : $"{name} was stopped: it reached its time limit of {Durations.Format(limit)}.");
        }
        catch (TimeoutException) when (handling is { IsCompleted: false })
        {
            return (ExitCode.Failed, $"{name} did not end within its time limit of {Durations.Format(limit)} and is still running in the background.");
        }
        catch (Exception e)
        {
            // A handler's bug must not take the host down, and the user must see that it is one.
            failed?.Invoke(call, e);
            return (ExitCode.Failed, failed is null
                ? UnexpectedError.Report(name, e)
                : $"{name} failed inside the lab ({e.GetType().Name}: {e.Message}), and its stack trace is in the lab's log.");
        }
    }

    /// <summary>The handler's end of the event queue, which refuses to grow without bound.</summary>
    private sealed class Writer(Channel<Output> events)
    {
        private int _written;

        public string? Verdict { get; set; }

        public void Write(Output output)
        {
            if (Interlocked.Increment(ref _written) > MaxEvents)
            {
                throw new CommandFailed($"The output was cut after {MaxEvents} events: ask for less.");
            }

            if (events.Reader.Count >= MaxPending)
            {
                throw new CommandFailed($"The output was cut: the client is {MaxPending} events behind.");
            }

            events.Writer.TryWrite(output);
        }

        public async ValueTask Room(CancellationToken stopped)
        {
            while (events.Reader.Count >= Roomy)
            {
                await Task.Delay(5, stopped).ConfigureAwait(false);
            }
        }
    }
}
