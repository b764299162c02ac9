using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>
/// A simulated run that stands at some time. A run repeats exactly, so each question to its nodes runs it again up to there, and
/// going back is no harder than going forward. Questions about messages are answered from the record of the whole run.
/// </summary>
/// <param name="pool">Its workers.</param>
/// <param name="job">The whole run, without a report.</param>
/// <param name="processes">Their parts of that record.</param>
public sealed class StoppedRun(WorkerPool pool, StormJob job, IReadOnlyList<Agent.NodeSteps> processes) : IAkkaSurvey
{
    private readonly SimulatedRecord _record = new(processes);
    private readonly Dictionary<(TimeSpan, string), StormOutcome> _asked = [];

    /// <summary>From the start of the storm.</summary>
    public TimeSpan At { get; set; }

    /// <summary>The messages so far. A step has begun within its microsecond, so those of this one are still to come.</summary>
    public MessageRecord Messages => _record.Until((At.Ticks / TimeSpan.TicksPerMicrosecond) - 1);

    /// <summary>What each node is doing.</summary>
    public async Task<string> Describe(CancellationToken stopped) => (await Run("status", stopped).ConfigureAwait(false)).Record.Sentence;

    public async Task<T> Ask<T>(string? node, string question, CancellationToken stopped)
        where T : class => Read<T>(await AskOne(node, RouteOf(question), stopped).ConfigureAwait(false));

    public async Task<List<(string Node, T Answer)>> AskAll<T>(OutputWriter c, string question, CancellationToken stopped)
        where T : class
    {
        var answers = await AnswersTo(RouteOf(question), stopped).ConfigureAwait(false);
        if (answers.Where(one => one.Value is null).Select(one => one.Key).ToList() is [_, ..] silent)
        {
            c.Line($"No answer from {string.Join(", ", silent)}.", Tone.Warn);
        }

        return [.. answers.Where(one => one.Value is not null).Select(one => (one.Key, Read<T>(one.Value!)))];
    }

    /// <summary>Runs it in a process that waits for a debugger, and stops that in the first handler from this time on.</summary>
    public Task Debug(CancellationToken stopped) => pool.DoFresh(job with { Breakpoint = new Breakpoint.Debug(At) }, stopped);

    private static string RouteOf(string question) => $"akka/{question}{(question.Contains('?') ? "" : "?")}";

    private static T Read<T>(string json) => JsonSerializer.Deserialize<T>(json, NodeJson.Options)!;

    private async Task<string> AskOne(string? node, string route, CancellationToken stopped)
    {
        var answers = await AnswersTo(route, stopped).ConfigureAwait(false);
        if (node is not null && !answers.ContainsKey(node))
        {
            throw new BadInput(Suggest.Unknown("node", node, answers.Keys));
        }

        return (node is null ? answers.Values.FirstOrDefault(answer => answer is not null) : answers[node])
            ?? throw new CommandFailed($"{node ?? "Each node"} is down or starting at this time, or has no such actor.");
    }

    private async Task<Dictionary<string, string?>> AnswersTo(string route, CancellationToken stopped) =>
        (await Run(route, stopped).ConfigureAwait(false)).Answers ?? throw new CommandFailed("The run is over by this time: go back.");

    private async Task<StormOutcome> Run(string route, CancellationToken stopped)
    {
        if (!_asked.TryGetValue((At, route), out var outcome))
        {
            var asking = job with { Breakpoint = new Breakpoint.Stop(At, route) };
            outcome = _asked[(At, route)] = await pool.Do(asking, stopped).ConfigureAwait(false);
        }

        return outcome;
    }
}
