using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Machines;

/// <summary>A program whose output a spec reads while it runs.</summary>
internal sealed class HostProcess
{
    private static readonly TimeSpan Limit = 2 * LabProcess.StartLimit;

    private readonly ConcurrentQueue<string> _lines = [];
    private readonly Process _process;
    private readonly Task _ended;

    public HostProcess(ProcessStartInfo start)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        _process = Process.Start(start)!;
        _process.StandardInput.Close();
        _ended = Task.WhenAll(Drain(_process.StandardOutput), Drain(_process.StandardError), _process.WaitForExitAsync());
    }

    /// <summary>Standard output and error so far.</summary>
    public string Text => string.Join('\n', _lines);

    public IReadOnlyList<string> Find(string pattern) => [.. Regex.Matches(Text, pattern, RegexOptions.Multiline).Select(match => match.Value)];

    /// <summary>Waits until it has printed something that often.</summary>
    public async Task<IReadOnlyList<string>> Prints(string pattern, int times = 1)
    {
        using var tick = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var watch = Stopwatch.StartNew(); ; await tick.WaitForNextTickAsync())
        {
            var isOver = _ended.IsCompleted || watch.Elapsed > Limit;
            if (Find(pattern) is var found && found.Count >= times)
            {
                return found;
            }

            Assert.False(isOver, $"It did not print {pattern}:\n{Text}");
        }
    }

    public async Task<int> Exit()
    {
        await _ended.WaitAsync(Limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Assert.True(_ended.IsCompleted, $"It did not end:\n{Text}");
        return _process.ExitCode;
    }

    /// <summary>Waits until it ends with this exit code.</summary>
    public async Task<string> Output(int exit = 0)
    {
        Assert.True(await Exit() == exit, $"{string.Join(' ', _process.StartInfo.ArgumentList)} ended with {_process.ExitCode}:\n{Text}");
        return Text;
    }

    public Task Kill()
    {
        if (!_process.HasExited)
        {
            _process.Kill(entireProcessTree: true);
        }

        return Exit();
    }

    private async Task Drain(StreamReader reader)
    {
        using (reader)
        {
            while (await reader.ReadLineAsync() is { } line)
            {
                _lines.Enqueue(line);
            }
        }
    }
}
