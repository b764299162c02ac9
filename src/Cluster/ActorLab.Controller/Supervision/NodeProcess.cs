using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>One process of a node on this machine, from its start to its end.</summary>
public sealed class NodeProcess : INodeProcess
{
    private const int KeptLines = 20;

    private readonly Process _process;
    private readonly Func<string, string?>? _hears;
    private readonly Queue<string> _last = new();

    /// <summary>Why the node refused to start or had to end; kept apart, because its log comes by another pipe and would push it out.</summary>
    private string? _lastWord;

    /// <param name="process">Started, with its standard streams in pipes.</param>
    /// <param name="output">Gets what the process prints; closed at its end.</param>
    /// <param name="ended">Told of the exit code before anybody else learns of the end.</param>
    public NodeProcess(Process process, StreamWriter output, Action<int> ended)
        : this(process, output, ended, null)
    {
    }

    /// <summary>With <paramref name="hears"/>, a user's program: its input stays open, because many wait for a line to end.</summary>
    internal NodeProcess(Process process, StreamWriter output, Action<int> ended, Func<string, string?>? hears)
    {
        (_process, _hears) = (process, hears);
        Pid = process.Id;
        if (hears is null)
        {
            process.StandardInput.Close();
        }

        Exited = Watch(output, ended);
    }

    public int Pid { get; }

    public DateTimeOffset Started { get; } = DateTimeOffset.Now;

    public bool Paused { get; private set; }

    /// <summary>Set before a signal that ends the process, so that its end is no surprise.</summary>
    public bool EndExpected { get; set; }

    /// <summary>Completes with the exit code: 128 + signal where a signal ended the process.</summary>
    public Task<int> Exited { get; }

    public bool Alive => !Exited.IsCompleted;

    public bool Reachable => true;

    /// <summary>The last lines that the process printed, the oldest first.</summary>
    public IReadOnlyList<string> LastLines
    {
        get
        {
            lock (_last)
            {
                return _lastWord is null ? [.. _last] : [_lastWord, .. _last];
            }
        }
    }

    public Task Kill()
    {
        EndExpected = true;
        if (!Posix.HasSignals)
        {
            _process.Kill();
        }
        else if (Alive)
        {
            Posix.Send(Pid, Signal.Kill);
        }

        return Exited;
    }

    /// <summary>Freezes the process until <see cref="Resume"/>.</summary>
    public Task Pause() => Freeze(true);

    public Task Resume() => Freeze(false);

    /// <summary>Asks the process to end, lets it go on if it is frozen, and kills it after the limit.</summary>
    /// <returns>Whether it ended by itself.</returns>
    public async Task<bool> Stop(TimeSpan limit)
    {
        EndExpected = true;
        if (Alive)
        {
            using var request = AskToStop();
            await Resume().ConfigureAwait(false);
            if (await Task.WhenAny(Exited, Task.Delay(limit)).ConfigureAwait(false) == Exited)
            {
                return true;
            }
        }

        await Kill().ConfigureAwait(false);
        return false;
    }

    /// <summary>How a process ended, as a phrase.</summary>
    public static string EndOf(int code) => code switch
    {
        0 => "ended",
        137 => "killed",
        143 => "terminated",
        _ => $"exit code {code}",
    };

    /// <summary>Why a process ended, as the end of a sentence: what it refused, or else its last line.</summary>
    /// <param name="lines">What it printed last; lines of its log may stand behind a refusal, for the two come by different pipes.</param>
    public static string ReasonIn(IReadOnlyList<string> lines)
    {
        var reason = lines.LastOrDefault(line => line.Contains(NodeProgram.RefusalWords, StringComparison.Ordinal)) ?? lines.LastOrDefault();
        return reason is null ? "" : $": {SafeText.Shorten(reason, 1_000)}";
    }

    /// <summary>The sentence with which a process ended because it was marked as down; null if it ended otherwise.</summary>
    internal static NodeEnding? DowningIn(IReadOnlyList<string> lines) =>
        lines.Select(NodeEnding.In).FirstOrDefault(ending => ending is not null);

    /// <returns>What must stay open until the process has ended, if anything.</returns>
    private IDisposable? AskToStop()
    {
        if (OperatingSystem.IsWindows())
        {
            return WindowsStopEvent.Set(Pid);
        }

        Posix.Send(Pid, Signal.Terminate);
        return null;
    }

    private Task Freeze(bool isFrozen)
    {
        var wasFrozen = Paused;
        Paused = isFrozen;
        if (!Alive)
        {
            return Task.CompletedTask;
        }

        if (!OperatingSystem.IsWindows())
        {
            Posix.Send(Pid, isFrozen ? Signal.Stop : Signal.Continue);
        }
        else if (isFrozen != wasFrozen)
        {
            WindowsSuspension.Set(_process, isFrozen);
        }

        return Task.CompletedTask;
    }

    private async Task<int> Watch(StreamWriter output, Action<int> ended)
    {
        // A pipe that nobody reads fills up, and then whoever writes to it stands still.
        StreamReader[] pipes = [_process.StandardOutput, _process.StandardError];
        await Task.WhenAll(pipes.Select(pipe => ChildOutput.Follow(pipe, line => Keep(line, output)))).ConfigureAwait(false);
        try
        {
            await output.DisposeAsync().ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The disk is full, and the last lines with it: the process ended all the same.
        }

        await _process.WaitForExitAsync().ConfigureAwait(false);

        // Process.Kill on Windows ends a process with -1. The rest of the lab knows a kill by the code that SIGKILL gives.
        var code = _process.ExitCode == -1 ? 128 + 9 : _process.ExitCode;
        ended(code);
        return code;
    }

    private void Keep(string printed, StreamWriter output)
    {
        if ((_hears is null ? printed : _hears(printed)) is not { } line)
        {
            return;
        }

        lock (_last)
        {
            if (line.Contains(NodeProgram.RefusalWords, StringComparison.Ordinal) || NodeEnding.In(line) is not null)
            {
                _lastWord = line;
            }

            _last.Enqueue(line);
            if (_last.Count > KeptLines)
            {
                _last.Dequeue();
            }

            try
            {
                output.WriteLine(line);
            }
            catch (IOException)
            {
                // The disk is full: the node's own lines are lost here, and the pipe is still read.
            }
        }
    }
}
