using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Controller;

namespace ActorLab.Programs;

/// <summary>
/// One process of a user's program, from its start to its end. Each of its three pipes has a thread, so that a program that does not read,
/// or never stops writing, holds up no other.
/// </summary>
internal sealed class ProgramProcess : INodeProcess
{
    private const int StackBytes = 1 << 20;

    /// <summary>For the last lines after an exit. Only a child that could not be found keeps the pipes open longer.</summary>
    private static readonly TimeSpan PipeLimit = TimeSpan.FromSeconds(2);

    private readonly Process _process;
    private readonly NodeLog _log;
    private readonly Action _kill;

    /// <param name="process">Just started.</param>
    /// <param name="node">Its name on the network.</param>
    /// <param name="router">Its inbox there is closed at the end.</param>
    /// <param name="output">Gets standard output.</param>
    /// <param name="log">Gets standard error.</param>
    /// <param name="kill">Kills it with its children.</param>
    /// <param name="ended">Told the exit code and the time, before anybody else learns of the end.</param>
    public ProgramProcess(Process process, Party node, Router router, NodeOutput output, NodeLog log, Action kill, Action<int, long> ended)
    {
        (_process, _log, _kill, Pid) = (process, log, kill, process.Id);
        (Input, Lines) =
            (new NodeInput(process.StandardInput.BaseStream), new LineReader(process.StandardOutput.BaseStream, NodeOutput.MaxLineBytes));
        var (inbox, errors) = (router.Open(node), process.StandardError.BaseStream);
        var reading = Task.WhenAll(
            OnThread($"{node} output", () => Lines.ReadAll(output.Hear, output.TooLong)),
                OnThread($"{node} log", () => log.ReadAll(errors)));
        _ = OnThread($"{node} input", () => router.Serve(inbox, Give, Input.Flush));
        Exited = Watch();

        void Give(Message message)
        {
            output.Received();
            Input.Add(message);
        }

        async Task<int> Watch()
        {
            await process.WaitForExitAsync().ConfigureAwait(false);
            var at = TraceRing.Now;
            kill();
            router.Close(node);
            await reading.WaitAsync(PipeLimit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Input.Dispose();
            await process.StandardOutput.BaseStream.DisposeAsync().ConfigureAwait(false);
            await errors.DisposeAsync().ConfigureAwait(false);
            ended(process.ExitCode, at);
            return process.ExitCode;
        }
    }

    public int Pid { get; }

    public DateTimeOffset Started { get; } = DateTimeOffset.Now;

    public bool Paused { get; private set; }

    public bool EndExpected { get; set; }

    public Task<int> Exited { get; }

    public bool Alive => !Exited.IsCompleted;

    public bool Reachable => true;

    public IReadOnlyList<string> LastLines => _log.LastLines;

    public NodeInput Input { get; }

    public LineReader Lines { get; }

    public static Task OnThread(string name, Action work)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        new Thread(Work, StackBytes) { IsBackground = true, Name = name }.Start();
        return done.Task;

        void Work()
        {
            work();
            done.SetResult();
        }
    }

    public Task Kill()
    {
        EndExpected = true;
        if (!_process.HasExited)
        {
            _kill();
        }

        return Exited;
    }

    public Task Pause() => Freeze(true);

    public Task Resume() => Freeze(false);

    /// <summary>As in Maelstrom, a node is killed outright.</summary>
    public async Task<bool> Stop(TimeSpan limit)
    {
        await Kill().ConfigureAwait(false);
        return true;
    }

    private Task Freeze(bool isFrozen)
    {
        Paused = isFrozen;
        if (!_process.HasExited)
        {
            ProcessGroups.Freeze(_process, isFrozen);
        }

        return Task.CompletedTask;
    }
}
