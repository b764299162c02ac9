using ActorLab.Console;
using ActorLab.Playground;
using Akka.Remote;

namespace ActorLab.BrowserPrograms;

/// <summary>How one process of a run has gone.</summary>
/// <param name="Lines">Without the typed ones.</param>
/// <param name="ExitCode">Null if it still runs.</param>
internal sealed record ProcessOutcome(List<PrintedLine> Lines, int? ExitCode);

/// <summary>
/// What a program has printed in the page's run, and in further runs with the same typed lines. Each of those is a
/// <see cref="RunVariation"/>, so together they are the evidence for what a spec may expect.
/// </summary>
internal sealed class PrintedRuns
{
    private const int MinRuns = 5, MaxRuns = 16;

    /// <summary>Once the runs have taken this many steps together, no more than <see cref="MinRuns"/> are made.</summary>
    private const long EnoughSteps = 100_000;

    /// <summary>A further run lasts this much longer, to show what comes late, and whether the program then stays silent.</summary>
    private static readonly TimeSpan Longer = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Moment = TimeSpan.FromMicroseconds(ClusterMoment.Micros);

    /// <summary>A spec types a little earlier or later than the reader did.</summary>
    private static readonly TimeSpan TypingVariesBy = TimeSpan.FromMilliseconds(300);

    private readonly ClusterRun _run;
    private readonly Func<LiveCluster, List<ProgramProcess>> _processesOf;

    /// <param name="run">It is read up to the moment that is shown, or to its first fault.</param>
    /// <param name="processesOf">Gives the processes of a run of the program.</param>
    public PrintedRuns(ClusterRun run, Func<LiveCluster, List<ProgramProcess>> processesOf)
    {
        (_run, _processesOf) = (run, processesOf);
        var cluster = run.Cluster;
        var fault = run.Now.Path().Find(moment => moment.Command is { } line && Commands.WordsOf(line) is not ["program", ..]);
        HasFaults = fault is not null;
        End = TimeSpan.FromMicroseconds((fault ?? run.Now).Time);
        var lines = cluster.Log!.Printed.FindAll(line => !HasFaults || line.At < End);
        Typed = lines.FindAll(line => line.Kind == PrintedAs.Typed);
        All = lines;
        Shown = OutcomesOf(cluster, lines);
        HasCrashed = processesOf(cluster).Exists(process => process.Crash is not null);
        Listening = [.. from node in cluster.Nodes where node.System?.Provider is IRemoteActorRefProvider select node.Name];
    }

    public TimeSpan End { get; }

    public bool HasFaults { get; }

    public bool HasCrashed { get; }

    /// <summary>The printed and the typed lines of the page's run.</summary>
    public List<PrintedLine> All { get; }

    public List<PrintedLine> Typed { get; }

    /// <summary>The nodes that have remoting.</summary>
    public List<string> Listening { get; }

    /// <summary>The page's run, by node.</summary>
    public Dictionary<string, ProcessOutcome> Shown { get; }

    /// <summary>Why a further run has failed though the page's has not; null if none has.</summary>
    public string? Failure { get; private set; }

    /// <summary>Makes the further runs. One that fails is no evidence of what the program should print.</summary>
    /// <exception cref="BadInput">They all fail.</exception>
    public List<Dictionary<string, ProcessOutcome>> Repeat()
    {
        var outcomes = new List<Dictionary<string, ProcessOutcome>>();
        var steps = 0L;
        for (var number = 0; number < MinRuns || (number < MaxRuns && steps < EnoughSteps); number++)
        {
            var cluster = _run.StartVariation(number);
            var halt = Play(cluster, number);
            steps += cluster.Loop.Steps;
            var failure = HasCrashed ? null : _processesOf(cluster).Find(process => process.Crash is not null)?.Crash;
            var isEarly = cluster.Loop.Now <= End + (2 * Moment);
            if (isEarly && (failure ?? (_run.Now.Ending is null ? halt : null)) is { } why)
            {
                Failure ??= why;
            }
            else
            {
                outcomes.Add(OutcomesOf(cluster, cluster.Log!.Printed));
            }
        }

        return outcomes.Count > 0
            ? outcomes
            : throw new BadInput($"A spec would not pass, because the program fails in every further run. {Failure}");
    }

    private Dictionary<string, ProcessOutcome> OutcomesOf(LiveCluster cluster, List<PrintedLine> lines) =>
        _processesOf(cluster).ToDictionary(process => process.Name, process => new ProcessOutcome(
            lines.FindAll(line => line.Node == process.Name && line.Kind != PrintedAs.Typed),
            process is { HasEnded: true, Crash: null } ? process.ExitCode : null));

    /// <returns>Why the page had to stop it; null if it did not.</returns>
    private string? Play(LiveCluster cluster, int number)
    {
        try
        {
            var offset = TypingVariesBy * ((number % 3) - 1);
            foreach (var line in Typed)
            {
                // The line before it must have arrived.
                RunUntil(cluster, TimeSpan.FromTicks(Math.Max((line.At + offset).Ticks, (cluster.Loop.Now + (Moment / 10)).Ticks)));
                _processesOf(cluster).Find(process => process.Name == line.Node && !process.HasEnded)?.Type(line.Text);
            }

            RunUntil(cluster, End + Longer);
            return null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return error.Message;
        }
    }

    private void RunUntil(LiveCluster cluster, TimeSpan end)
    {
        var loop = cluster.Loop;
        while (loop.Now < end && !_processesOf(cluster).TrueForAll(process => process.HasEnded)
            && cluster.Log!.Printed.Count < OwnLog.MaxKept)
        {
            var next = TimeSpan.FromTicks(Math.Min(end.Ticks, (loop.Now + Moment).Ticks));
            Interpreter.Reenter(() =>
            {
                CodeGuard.BeginMoment(next);
                loop.RunUntil(next);
                return loop;
            });
        }
    }
}
