using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>A database with numbered sessions. Each has at most one statement under way.</summary>
internal interface ISessionDatabase : IAsyncDisposable
{
    string Description { get; }

    /// <summary>Restores <see cref="AnomalyCase.Initial"/>.</summary>
    Task Reset(CancellationToken stopped);

    Task Begin(int session, string level, CancellationToken stopped);

    /// <summary>A conflict is a result. Any other failure throws, so that it is never mistaken for isolation at work.</summary>
    Task<StepEvent> Execute(CaseStep step, CancellationToken stopped);

    /// <summary>The session that this one waits for, as the database itself reports it.</summary>
    Task<int?> BlockerOf(int session, CancellationToken stopped);
}

/// <summary>Plays a case in its order, except that the steps of a blocked session are put off until it can go on.</summary>
internal sealed class CasePlayer(ISessionDatabase database, string level, CancellationToken stopped)
{
    private static readonly TimeSpan LookAfter = TimeSpan.FromMilliseconds(30);

    private readonly List<StepEvent> _events = [];
    private readonly Dictionary<int, (CaseStep Step, Task<StepEvent> Result, int By)> _blocked = [];
    private readonly HashSet<int> _begun = [];
    private readonly HashSet<int> _ended = [];

    public async Task<PlayedCase> Play(AnomalyCase anomaly)
    {
        var watch = Stopwatch.StartNew();
        await database.Reset(stopped).ConfigureAwait(false);
        var left = anomaly.Steps.ToList();
        while (left.Find(step => !_blocked.ContainsKey(step.Session) && !_ended.Contains(step.Session)) is { } next)
        {
            left.Remove(next);
            if (_begun.Add(next.Session))
            {
                await database.Begin(next.Session, level, stopped).ConfigureAwait(false);
            }

            await Follow(next, database.Execute(next, stopped)).ConfigureAwait(false);
        }

        await database.Begin(1, IsolationLevel.ReadCommitted.Name, stopped).ConfigureAwait(false);
        var final = await database.Execute(new CaseStep(1, "scan"), stopped).ConfigureAwait(false);
        await database.Execute(new CaseStep(1, "commit"), stopped).ConfigureAwait(false);
        return new PlayedCase(anomaly, level, [.. _events], final.Rows, watch.Elapsed);
    }

    /// <summary>Waits until the step ends or is blocked by an open session. Being slow never counts as being blocked.</summary>
    private async Task Follow(CaseStep step, Task<StepEvent> result)
    {
        while (await Task.WhenAny(result, Task.Delay(LookAfter, stopped)).ConfigureAwait(false) != result)
        {
            if (await database.BlockerOf(step.Session, stopped).ConfigureAwait(false) is { } other && _begun.Contains(other) && !_ended.Contains(other))
            {
                _events.Add(new StepEvent(step, WaitsFor: other));
                _blocked[step.Session] = (step, result, other);
                return;
            }
        }

        _events.Add(await result.ConfigureAwait(false));
        if (step.Ends || !_events[^1].Succeeded)
        {
            _ended.Add(step.Session);
            foreach (var freed in _blocked.Values.Where(waiter => waiter.By == step.Session).ToList())
            {
                _blocked.Remove(freed.Step.Session);
                await Follow(freed.Step, freed.Result).ConfigureAwait(false);
            }
        }
    }
}
