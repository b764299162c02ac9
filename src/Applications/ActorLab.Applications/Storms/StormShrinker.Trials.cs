using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <content>Runs smaller storms, and keeps the first that fails.</content>
internal sealed partial class StormShrinker
{
    /// <summary>Dice pick the packets that a reset strikes, so a lone request loses just its answer in few seeds.</summary>
    private const int SeedsWithResets = 16;

    /// <summary>A storm always takes the same steps, so none is run twice. The key is its JSON.</summary>
    private readonly Dictionary<string, Task<TestRecord>> _tried = [];
    private CancellationToken _over;

    /// <summary>A single seed is for a quick first round, and stays one.</summary>
    private static int SeedsFor(Storm trial, int usual)
    {
        var hasOnlyResets = !trial.Plan.Schedule.IsEmpty
            && trial.Plan.Schedule.All(fault => fault.Action is FaultAction.HostFault { Trouble: HostTrouble.Resets });
        return usual > 1 && hasOnlyResets ? SeedsWithResets : usual;
    }

    private async Task<bool> Fails(int seeds, Storm trial) => await FirstToFail(seeds, [trial]).ConfigureAwait(false) is not null;

    /// <summary>Makes the first trial that fails, under any of its seeds, the smallest storm.</summary>
    /// <returns>Its index; null if none fails.</returns>
    private async Task<int?> FirstToFail(int seeds, List<Storm> trials)
    {
        var all = from trial in trials.Index()
                  from more in Enumerable.Range(0, SeedsFor(trial.Item, seeds))
                  select (trial.Index, Storm: trial.Item with { Seed = trial.Item.Seed + more });
        foreach (var some in all.Chunk(Threads).TakeWhile(_ => !_over.IsCancellationRequested))
        {
            var records = await Task.WhenAll(some.Select(one => RunOnce(one.Storm))).ConfigureAwait(false);
            var first = Array.FindIndex(records, record => record.Verdict == VerdictKind.Violated && record.Failure == _record.Failure);
            if (first >= 0)
            {
                (_smallest, _record) = (some[first].Storm, records[first]);
                progress(_smallest);
                return some[first].Index;
            }
        }

        return null;
    }

    private Task<TestRecord> RunOnce(Storm trial)
    {
        var json = trial.ToJson();
        return _tried.GetValueOrDefault(json) ?? (_tried[json] = run(trial));
    }
}
