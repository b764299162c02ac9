using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Keeps the real processes of one application inside the lab. Linux stops each call that would change a file or reach an address, in a
/// process and in all that it starts, and a <see cref="ProcessWarden"/> decides it. This class has what the wardens share: the temporary
/// folder, the sockets that belong to the application, and the refusals. Safe for any thread.
/// </summary>
/// <param name="refused">Told of each refusal once, as an event of the kind <see cref="AgentEventKind.Denied"/>.</param>
internal sealed class AppConfinement(Action<AgentEvent> refused) : IDisposable
{
    /// <summary>What holds where <see cref="ConfinedStart"/> is not possible.</summary>
    public const string Limits =
        "the lab refuses only the connections that .NET makes. Files, datagrams, native drivers and child processes are not confined";

    private const int MaxRefusals = 1_000;

    /// <summary>How long a node may take to open a listener to which another node connects already.</summary>
    private static readonly TimeSpan ListenerDelay = TimeSpan.FromSeconds(15);

    private readonly ScratchFolder _temporary = new("actorlab-app-");
    private readonly ConcurrentDictionary<string, bool> _seen = [];
    private readonly ConcurrentDictionary<string, string> _firstNewIn = [];
    private readonly Dictionary<AgentEvent, int> _doubtful = [];

    /// <summary>The temporary folder of the processes.</summary>
    public string Temporary => _temporary.Path;

    public OwnSockets Sockets { get; } = new();

    /// <summary>On Linux, users count on the whole confinement. Without it, a lab starts only if all files are allowed.</summary>
    /// <exception cref="BadInput">This Linux cannot confine processes.</exception>
    public static void Require(IReadOnlyList<string> allowed)
    {
        if (OperatingSystem.IsLinux() && !ConfinedStart.IsPossible && !allowed.Contains("/"))
        {
            throw new BadInput(
                "The application was not started, because confining it needs Linux 5.5 on x64, with seccomp's notifications free. "
                + $"Here {Limits}: add {Allowance.Switch} / to run it like that.");
        }
    }

    /// <summary>Gives a process its folders, and has it confined when it starts.</summary>
    /// <param name="start">Its working directory is its build output.</param>
    /// <param name="folder">The lab's folder for its data.</param>
    /// <param name="allowed">The entries of its <see cref="Allowance"/>.</param>
    /// <param name="agent">Null for a process that is not a node.</param>
    public void Apply(ProcessStartInfo start, string folder, IReadOnlyList<string> allowed, AgentConfig? agent = null)
    {
        // The machine's temporary folder may have real data. ASP.NET Core keeps its keys under the second variable, if that is set.
        if (!OperatingSystem.IsWindows())
        {
            SetUnlessGiven("TMPDIR", Temporary);
            SetUnlessGiven("LOCALAPPDATA", folder);
            SetUnlessGiven("XDG_RUNTIME_DIR", Temporary); // for the user's named mutexes
        }

        if (ConfinedStart.IsPossible)
        {
            var warden = new ProcessWarden(this, [folder, Temporary, start.WorkingDirectory, .. allowed], agent);
            ChildProcesses.StartThrough(start, begin => ConfinedStart.Run(begin, warden.Folders, warden.Decide));
        }

        void SetUnlessGiven(string name, string value)
        {
            if (!start.Environment.TryGetValue(name, out var given) || given == Environment.GetEnvironmentVariable(name))
            {
                start.Environment[name] = value;
            }
        }
    }

    public void Refuse(Reach reach, string subject)
    {
        if (EventFor(reach, subject) is { } refusal)
        {
            refused(refusal);
        }
    }

    /// <summary>A program that makes several files in a folder may choose any names, so from the second on, the folder is named.</summary>
    public void RefuseChange(string path)
    {
        var folder = Path.GetDirectoryName(path) ?? path;
        var isFurther = !Path.Exists(path) && _firstNewIn.Count < MaxRefusals && _firstNewIn.GetOrAdd(folder, path) != path;
        Refuse(Reach.FileChange, isFurther ? folder : path);
    }

    /// <summary>Nobody listens at this address of the machine. That counts as a refusal only if no node comes to listen there.</summary>
    public void RefuseClosed(IPEndPoint target, string subject)
    {
        if (EventFor(Reach.Connection, subject) is { } refusal)
        {
            lock (_doubtful)
            {
                _doubtful[refusal] = target.Port;
            }

            _ = Task.Delay(ListenerDelay).ContinueWith(_ => Settle(refusal.Equals), TaskScheduler.Default);
        }
    }

    /// <summary>Tells the refusals that are still in doubt. Call it before a verdict.</summary>
    public void Settle() => Settle(_ => true);

    public void Dispose()
    {
        lock (_doubtful)
        {
            _doubtful.Clear();
        }

        _temporary.Dispose();
    }

    private void Settle(Func<AgentEvent, bool> isDue)
    {
        lock (_doubtful)
        {
            foreach (var refusal in _doubtful.Keys.Where(isDue).ToList())
            {
                if (_doubtful.Remove(refusal, out var port) && !Sockets.HasHad(port))
                {
                    refused(refusal);
                }
            }
        }
    }

    /// <returns>Null if it was refused before.</returns>
    private AgentEvent? EventFor(Reach reach, string subject) => _seen.Count < MaxRefusals && _seen.TryAdd(subject, true)
        ? new AgentEvent(TraceRing.Now, AgentEventKind.Denied, subject, $"{reach}")
        : null;
}
