using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Controller;

/// <summary>
/// Takes the time of scenarios in hand, and gives it back. A scenario's clocks stay behind real time afterwards, by as much as it was
/// slowed down, so that no role sees them jump.
/// </summary>
public sealed class LabTime(ScenarioBoard board, Supervisor supervisor, FaultPlans faults, MoveTime move, ILogger log) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, (HeldTime Time, Task Running)> _held = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _one = new(1);
    private readonly CancellationTokenSource _ended = new();
    private long _releasedAt;

    /// <summary>Something happened in held time.</summary>
    public event Action? Changed;

    /// <summary>Null if its time can be held.</summary>
    public static string? WhyNot(Scenario scenario) =>
        scenario.Placements.IsEmpty ? $"{scenario.Name} has no roles: it runs on Akka's own timers, which keep real time." : null;

    /// <summary>Null while its time runs by itself.</summary>
    public HeldTime? Of(ScenarioPlan plan) => _held.TryGetValue(plan.Label, out var held) ? held.Time : null;

    public bool WasHeldWithin(TimeSpan last) =>
        board.Current.Times?.Values.Any(time => time.IsHeld) == true
        || (Interlocked.Read(ref _releasedAt) is > 0 and var at && Stopwatch.GetElapsedTime(at) < last);

    /// <summary>If its time was running, it is paused now.</summary>
    /// <exception cref="CommandFailed">A node cannot be told.</exception>
    public async Task<HeldTime> Hold(ScenarioPlan plan, CancellationToken stopped)
    {
        await _one.WaitAsync(stopped).ConfigureAwait(false);
        try
        {
            return Of(plan) ?? await Take(plan).ConfigureAwait(false);
        }
        finally
        {
            _one.Release();
        }
    }

    /// <returns>False if its time was running.</returns>
    public async Task<bool> Release(ScenarioPlan plan)
    {
        await _one.WaitAsync(_ended.Token).ConfigureAwait(false);
        try
        {
            if (Of(plan) is not { } time)
            {
                return false;
            }

            var shows = await time.End().ConfigureAwait(false);
            Interlocked.Exchange(ref _releasedAt, Stopwatch.GetTimestamp());
            board.SetTime(plan, new TimePlan(false, TraceRing.Now - shows));
            _held.TryRemove(plan.Label, out _);
            await board.Fan(_ended.Token).ConfigureAwait(false);
            Changed?.Invoke();
            return true;
        }
        finally
        {
            _one.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_held.Values.Select(held => held.Running)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>A node that ran on while the others stood would have a clock far ahead of theirs, so all must be told at once.</summary>
    private async Task<HeldTime> Take(ScenarioPlan plan)
    {
        if (supervisor.Nodes.FirstOrDefault(node => node.Life == NodeLife.Paused) is { } paused)
        {
            throw new CommandFailed($"{paused.Name} is paused, so it cannot be told: node resume {paused.Name} first.");
        }

        var before = board.Current.TimeOf(plan);
        var earliest = TraceRing.Now - before.Lag;
        board.SetTime(plan, before with { IsHeld = true });
        if (await board.Fan(_ended.Token).ConfigureAwait(false) is [var (_, why), ..])
        {
            board.SetTime(plan, before);
            await board.Fan(_ended.Token).ConfigureAwait(false);
            throw new CommandFailed($"Time runs on, because not every node could be told. {why}");
        }

        var (shown, time) = (default(object), default(HeldTime));
        time = new HeldTime(happened => new Conductor(plan.Name, () => supervisor.Nodes, () => faults.Current, move, happened), Moved);
        await time.Begin(earliest, _ended.Token).ConfigureAwait(false);
        await time.Play(null, null, _ended.Token).ConfigureAwait(false);
        var registered = new TaskCompletionSource();
        _held[plan.Label] = (time, Run(plan, time, registered.Task));
        registered.SetResult();
        return time;

        void Moved(long now)
        {
            board.SetTime(plan, before with { IsHeld = true, Shows = now });
            var news = (now, time!.State.Slow, time.State.Flights.Count, time.State.Timers.Count, time.State.LastStep);
            if (!news.Equals(shown))
            {
                shown = news;
                Changed?.Invoke();
            }
        }
    }

    /// <summary>Whatever ends it, the scenario is not left standing.</summary>
    private async Task Run(ScenarioPlan plan, HeldTime time, Task registered)
    {
        try
        {
            await registered.ConfigureAwait(false);
            await time.Run(() => board.Current.Scenarios.Contains(plan), _ended.Token).ConfigureAwait(false);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            log.Error(e, "The time of {Scenario} could not be held", plan.Name);
        }

        if (Of(plan) == time)
        {
            await Release(plan).ConfigureAwait(false);
        }
    }
}
