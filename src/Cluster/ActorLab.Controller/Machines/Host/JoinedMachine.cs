using System.Diagnostics;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>The console's connection to one machine. Regular pulses tell whether it is there, and fetch its news.</summary>
public sealed class JoinedMachine(KnownMachine known, MachinePort port, Guid session, Guid lab, RemoteNodes nodes) : IAsyncDisposable
{
    private static readonly TimeSpan PulseLimit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CallLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PauseWithNodes = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan PauseWithout = TimeSpan.FromSeconds(1);

    /// <summary>Pulses and starts take turns: a pulse that overtook a start would miss the new process.</summary>
    private readonly SemaphoreSlim _turn = new(1);
    private readonly CancellationTokenSource _ending = new();
    private readonly MachineClock _clock = new();
    private volatile HttpClient? _http;
    private volatile bool _isPresent;
    private Task? _watching;

    /// <summary>It arrived or was lost.</summary>
    public event Action? PresenceChanged;

    /// <summary>It is back without the processes of these nodes.</summary>
    public event Action<string[]>? LostProcesses;

    public KnownMachine Known { get; private set; } = known;

    public string Name => Known.Name;

    public bool IsPresent => _isPresent;

    /// <summary>When it was last lost; null if it never was.</summary>
    public DateTimeOffset? LostAt { get; private set; }

    public ClockComparison? Clock => _clock.Best;

    /// <inheritdoc cref="RemoteNodes.Horizon"/>
    public long? Horizon => nodes.Horizon;

    /// <summary>It has called in. The console calls a machine only after that, never at a remembered address.</summary>
    public void Connect(KnownMachine seen)
    {
        Known = seen;
        _http ??= port.ClientOf(seen.EndPoint, fingerprint => fingerprint == seen.Fingerprint);
        _watching ??= Task.Run(Watch);
    }

    /// <summary>Fails as soon as the machine is lost.</summary>
    /// <exception cref="CommandFailed">It is lost, or could not do it.</exception>
    public async Task<T> Call<T>(string path, object request, TimeSpan? limit = null, CancellationToken stopped = default)
    {
        var http = (IsPresent ? _http : null) ?? throw new CommandFailed($"The machine {Name} is unreachable: check its network, and that lab join runs there.");
        try
        {
            return await http.Call<T>(path, request, limit ?? CallLimit, stopped).ConfigureAwait(false);
        }
        catch (MachineSilent)
        {
            throw NoAnswer();
        }
    }

    public async Task<INodeProcess> Start(NodePorts ports, StartOrder order, Action<int, long> ended)
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            var process = new RemoteProcess(this, ports, await Call<ProcessReport>($"nodes/{ports.Name}/start", order).ConfigureAwait(false), ended);
            nodes.Add(process);
            return process;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Returns when the console has seen the effect.</summary>
    public async Task<bool> Order(ProcessOrder order, TimeSpan takes)
    {
        var result = await Call<bool>("process", order, takes + CallLimit).ConfigureAwait(false);
        await Sync(SharedFiles.IsFeed).ConfigureAwait(false);
        return IsPresent ? result : throw NoAnswer();
    }

    /// <summary>Fetches the state of its processes and all that is new in the wanted files, unless it is lost or that takes too long.</summary>
    public async Task Sync(Func<string, bool> isWanted)
    {
        var began = Stopwatch.GetTimestamp();
        for (var isBehind = true; isBehind && IsPresent && Stopwatch.GetElapsedTime(began) < CallLimit;)
        {
            isBehind = (await SendPulse().ConfigureAwait(false)).Any(isWanted);
        }
    }

    public async ValueTask DisposeAsync()
    {
        PresenceChanged = null;
        await _ending.CancelAsync().ConfigureAwait(false);
        await (_watching ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Disconnect();
    }

    private CommandFailed NoAnswer() => new($"The machine {Name} did not answer, so it is unknown whether this took effect.");

    private async Task Watch()
    {
        for (var pause = PauseWithNodes; ;)
        {
            await Task.Delay(pause, _ending.Token).ConfigureAwait(false);
            var behind = await SendPulse().ConfigureAwait(false);
            pause = behind.Count > 0 ? TimeSpan.Zero : Horizon is null ? PauseWithout : PauseWithNodes;
        }
    }

    /// <returns>The files of which there is more to fetch.</returns>
    private async Task<IReadOnlyList<string>> SendPulse()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            return _http is { } http ? await Exchange(http).ConfigureAwait(false) : [];
        }
        catch (Exception)
        {
            Disconnect(); // silence and nonsense both cost the machine, never the lab
            return [];
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<IReadOnlyList<string>> Exchange(HttpClient http)
    {
        var (pulse, sent) = (new Pulse(session, lab, nodes.Copied()), ClockSample.Now());
        var reply = await http.Call<PulseReply>("pulse", pulse, IsPresent ? PulseLimit : CallLimit, _ending.Token).ConfigureAwait(false);
        var clock = _clock.Add(new ClockComparison(sent, reply.Clock, Stopwatch.GetElapsedTime(sent.Timestamp)));
        var behind = nodes.Take(reply, sent.Timestamp, clock);
        foreach (var stray in nodes.Strays(reply).Take(MachineNetwork.MaxNodes))
        {
            await http.Call<bool>("process", new ProcessOrder(stray.Node, ProcessVerb.Kill), PulseLimit, _ending.Token).ConfigureAwait(false);
        }

        nodes.OpenTunnels(http);
        if (!_isPresent)
        {
            _isPresent = true;
            PresenceChanged?.Invoke();
        }

        if (nodes.TakeWentDown() is { Length: > 0 } down)
        {
            LostProcesses?.Invoke(down);
        }

        return behind;
    }

    /// <summary>Disposing of the client fails every call that still waits.</summary>
    private void Disconnect()
    {
        nodes.CloseTunnels();
        Interlocked.Exchange(ref _http, null)?.Dispose();
        if (_isPresent)
        {
            (LostAt, _isPresent) = (DateTimeOffset.Now, false);
            PresenceChanged?.Invoke();
        }
    }
}
