using System.Diagnostics;
using System.Threading.Channels;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The lab's end of a worker: a child process that runs simulations on the private runtime, one job at a time.</summary>
internal sealed class WorkerProcess : IDisposable
{
    /// <summary>A process whose application keeps more than this in static fields is replaced.</summary>
    private const long MaxHeapBytes = 600 << 20;

    /// <summary>An outcome is one line, with all operations of its storm.</summary>
    private const int MaxLineBytes = 32 << 20;

    private static readonly (string Name, string Value)[] Variables =
    [
        ("TZ", "UTC"), ("DOTNET_gcServer", "0"),

        // The number is fixed, so that a seed is the same on every machine.
        ("DOTNET_PROCESSOR_COUNT", "4"),

        // DotNetty's static pool would keep the buffers of every killed process, and start a thread that only the first one has.
        ("io.netty.allocator.type", "unpooled"),

        // Npgsql would ask the real machine for a Kerberos ticket.
        ("PGGSSENCMODE", "Disable"),
    ];

    private readonly Process _process;
    private readonly Channel<string> _lines = Channel.CreateUnbounded<string>();
    private readonly Task<List<string>> _errors;
    private readonly Action<string> _remark;

    /// <param name="dotnet">See <see cref="PrivateRuntime.Require"/>.</param>
    /// <param name="setup">What it runs.</param>
    /// <param name="remark">Told what the user must know at once.</param>
    /// <param name="isDebugged">Whether a debugger may attach.</param>
    public WorkerProcess(string dotnet, WorkerSetup setup, Action<string> remark, bool isDebugged)
    {
        var start = new ProcessStartInfo(dotnet, [.. OwnProgram.HostArguments(), WorkerMain.Name])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new System.Text.UTF8Encoding(),
            StandardOutputEncoding = System.Text.Encoding.UTF8,
        };
        foreach (var (name, value) in Variables)
        {
            start.Environment[name] = value;
        }

        // .NET decides once for a real process whether it has the data of cultures.
        var isInvariant =
            setup.Application.Nodes.DistinctBy(program => program.Path).All(program => ProgramFiles.Of(program.Path).IsInvariant);
        start.Environment["DOTNET_SYSTEM_GLOBALIZATION_INVARIANT"] = setup.Application.Request.Environment
            .GetValueOrDefault("DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", isInvariant ? "1" : "0");
        start.Environment.TryAdd("DOTNET_EnableDiagnostics", isDebugged ? "1" : "0");
        start.Environment.TryAdd("DOTNET_GCgen0size", "8000000"); // hexadecimal: most of a run's objects die before a collection

        // Every node compiles its own copy of the program, so compiling is made cheaper, and optimising rarer: after 2,000 calls.
        start.Environment.TryAdd("DOTNET_EnableWriteXorExecute", "0");
        start.Environment.TryAdd("DOTNET_TC_CallCountThreshold", "7D0");
        start.Environment.TryAdd("DOTNET_TieredPGO", "0");

        // The optimising thread never ends. A new one would inherit the one processor of the run that started it.
        start.Environment.TryAdd("DOTNET_TC_BackgroundWorkerTimeoutMs", "FFFFFFFF");
        if (setup.Application.Request.IsTestProject)
        {
            start.Environment.TryAdd("DOTNET_GCHeapHardLimit", "80000000"); // 2 GB, so a test that fills memory costs only itself
        }

        start.Environment[PostgresAddress.Variable] = setup.Postgres is null ? null : PostgresAddress.Placeholder;
        IsTraced = setup.Application.IsTraced;
        _remark = remark;
        _process = ChildProcesses.Start(start);
        _errors = ChildOutput.Ends(_process.StandardError, ChildOutput.MaxLineBytes);
        _ = ChildOutput.Follow(_process.StandardOutput, Hear, MaxLineBytes)
            .ContinueWith(_ => _lines.Writer.Complete(), TaskScheduler.Default);
        Send(setup);
    }

    /// <inheritdoc cref="Application.IsTraced"/>
    public bool IsTraced { get; }

    /// <summary>Whether it must not get another job.</summary>
    public bool IsSpent { get; private set; }

    /// <summary>How many jobs it has been given.</summary>
    public int Jobs { get; private set; }

    /// <exception cref="CannotSimulate">The application does not start, or the process died.</exception>
    /// <exception cref="BadInput">The job makes no sense.</exception>
    public async Task<SimulationOutcome> Do(SimulationJob job, CancellationToken stopped)
    {
        IsSpent = true;
        Jobs++;
        Send(job);
        string? lastWords = null;
        await foreach (var line in _lines.Reader.ReadAllAsync(stopped).ConfigureAwait(false))
        {
            if (After(WorkerMain.Outcome, line) is { } json)
            {
                var outcome = AgentJson.Read<SimulationOutcome>(json);
                IsSpent = outcome.IsLast || outcome.HeapBytes > MaxHeapBytes;
                return outcome;
            }

            if (After(WorkerMain.Refusal, line) is { } refusal)
            {
                throw refusal[0] - '0' == ExitCode.BadInput ? new BadInput(refusal[2..]) : new CannotSimulate(refusal[2..]);
            }

            if (After(WorkerMain.Remark, line) is { } remark)
            {
                _remark(remark);
            }

            lastWords = After(WorkerMain.LastWords, line) ?? lastWords;
        }

        // Ctrl-C reaches the child too, and maybe first.
        await Task.Delay(200, stopped).ConfigureAwait(false);
        if (_process.HasExited && _process.ExitCode == Confinement.KilledForSocket)
        {
            throw new CannotSimulate($"A thread of a native library opens a socket, which a simulation cannot control: {Escaped.StandIn}.");
        }

        var errors = (await _errors.ConfigureAwait(false)).Select(line => line.Trim()).ToArray();
        throw new CannotSimulate(lastWords ?? $"The simulation's process died in the run of seed {job.Seed}"
            + (errors.Length == 0 ? "." : $": {SafeText.Shorten(string.Join(' ', errors.Take(4)), 600)}"));
    }

    public void Dispose()
    {
        if (IsSpent)
        {
            Send(WorkerMain.Quit);
            _process.WaitForExit(TimeSpan.FromSeconds(2));
        }

        ChildProcesses.End(_process);
        _process.WaitForExit(TimeSpan.FromSeconds(5));
        _process.Dispose();
    }

    private static string? After(string mark, string line) => line.StartsWith(mark, StringComparison.Ordinal) ? line[mark.Length..] : null;

    /// <summary>Keeps the worker's own lines, and drops what the application prints.</summary>
    private void Hear(string line)
    {
        if (line[0] == WorkerMain.Outcome[0])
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
