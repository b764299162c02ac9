using System.Diagnostics;
using System.Threading.Channels;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Lab;

/// <summary>A seeded host: this program again, in a child process on the private runtime. It takes one job at a time.</summary>
internal sealed class SeedWorker : IDisposable
{
    /// <summary>A process whose application keeps more than this in static fields is replaced.</summary>
    private const long MaxHeapBytes = 600 << 20;

    /// <summary>An outcome is one line, with all operations of its storm.</summary>
    private const int MaxLineBytes = 32 << 20;

    private static readonly (string Name, string Value)[] Variables =
    [
        ("TZ", "UTC"), ("DOTNET_gcServer", "0"), ("DOTNET_TC_DelaySingleProcMultiplier", "1"),
        ("DOTNET_SYSTEM_GLOBALIZATION_PREDEFINED_CULTURES_ONLY", "0"),

        // Watching files would start a thread.
        ("DOTNET_USE_POLLING_FILE_WATCHER", "1"), ("DOTNET_hostBuilder__reloadConfigOnChange", "false"),
    ];

    private readonly Process _process;
    private readonly Channel<string> _lines = Channel.CreateUnbounded<string>();
    private readonly Task<List<string>> _errors;
    private readonly Action<string> _remark;

    /// <param name="dotnet">See <see cref="PrivateRuntime.Require"/>.</param>
    /// <param name="setup">What it runs.</param>
    /// <param name="remark">Told what the user must know at once.</param>
    /// <param name="isDebugged">Whether a debugger may attach.</param>
    /// <param name="processors">How many it is told of. Code that sizes its work by them must do the same on every machine.</param>
    public SeedWorker(string dotnet, HostSetup setup, Action<string> remark, bool isDebugged, int processors)
    {
        var start = new ProcessStartInfo(dotnet, [.. OwnProgram.HostArguments(), SeededHostProgram.Name])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new System.Text.UTF8Encoding(),
            StandardOutputEncoding = System.Text.Encoding.UTF8,
        };
        Array.ForEach(Variables, variable => start.Environment[variable.Name] = variable.Value);
        start.Environment["DOTNET_PROCESSOR_COUNT"] = $"{processors}";
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", isDebugged ? "1" : "0");
        start.Environment.TryAdd("DOTNET_GCgen0size", "2000000");
        start.Environment.TryAdd("DOTNET_TieredPGO", "0");
        (_process, _remark) = (ChildProcesses.Start(start), remark);
        _errors = ChildOutput.Ends(_process.StandardError, ChildOutput.MaxLineBytes);
        _ = ChildOutput.Follow(_process.StandardOutput, Hear, MaxLineBytes)
            .ContinueWith(_ => _lines.Writer.Complete(), TaskScheduler.Default);
        Send(setup);
    }

    public bool IsSpent { get; private set; }

    /// <exception cref="CannotSimulate">The application does not start, or the process died.</exception>
    /// <exception cref="BadInput">The job makes no sense.</exception>
    public async Task<SeedOutcome> Do(SeedJob job, CancellationToken stopped)
    {
        IsSpent = true;
        Send(job);
        await foreach (var line in _lines.Reader.ReadAllAsync(stopped).ConfigureAwait(false))
        {
            if (After(SeededHostProgram.Outcome, line) is { } json)
            {
                var outcome = AgentJson.Read<SeedOutcome>(json);
                IsSpent = outcome.IsLast || outcome.HeapBytes > MaxHeapBytes;
                return outcome;
            }

            if (After(SeededHostProgram.Refusal, line) is { } refusal)
            {
                throw refusal[0] - '0' == ExitCode.BadInput ? new BadInput(refusal[2..]) : new CannotSimulate(refusal[2..]);
            }

            if (After(SeededHostProgram.Remark, line) is { } remark)
            {
                _remark(remark);
            }
        }

        // Ctrl-C reaches the child too, and maybe first.
        await Task.Delay(200, stopped).ConfigureAwait(false);
        var errors = (await _errors.ConfigureAwait(false)).Select(line => line.Trim()).ToArray();
        throw new CannotSimulate($"The simulation's process died in the run of seed {job.Seed}"
            + (errors.Length == 0 ? "." : $": {SafeText.Shorten(string.Join(' ', errors.Take(4)), 600)}"));
    }

    public void Dispose()
    {
        if (IsSpent)
        {
            Send(SeededHostProgram.Quit);
            _process.WaitForExit(TimeSpan.FromSeconds(2));
        }

        ChildProcesses.End(_process);
        _process.WaitForExit(TimeSpan.FromSeconds(5));
        _process.Dispose();
    }

    private static string? After(string mark, string line) => line.StartsWith(mark, StringComparison.Ordinal) ? line[mark.Length..] : null;

    /// <summary>Other lines are the application's.</summary>
    private void Hear(string line)
    {
        if (line[0] == SeededHostProgram.Outcome[0])
        {
            _lines.Writer.TryWrite(line);
        }
    }

    private void Send(object message)
    {
        try
        {
            _process.StandardInput.WriteLine(AgentJson.Write(message));
        }
        catch (IOException)
        {
            // It has ended, and its output says why.
        }
    }
}
