using System.Collections.Immutable;
using System.Diagnostics;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

internal enum Side
{
    Majority,
    Minority,
}

/// <summary>One step of the workload, the same for all stores: read a cart through a node, and add an item to it there.</summary>
/// <param name="Item">Unique, and rising.</param>
/// <param name="Cart">The key.</param>
/// <param name="Side">Where the node is.</param>
/// <param name="IsInCut">It begins and ends while the links are cut.</param>
internal sealed record Visit(int Item, string Cart, Side Side, bool IsInCut);

/// <summary>A call to a store. Times are seconds since the workload began.</summary>
internal sealed record TimedCall(double Began, double Ended, StoreReply Reply)
{
    public double Millis => (Ended - Began) * 1000;

    public static async Task<TimedCall> Of(Stopwatch clock, Func<Task<StoreReply>> call)
    {
        var began = clock.Elapsed.TotalSeconds;
        var reply = await call().ConfigureAwait(false);
        return new TimedCall(began, clock.Elapsed.TotalSeconds, reply);
    }
}

/// <summary>A visit to one store. There is no write if the read got no answer.</summary>
internal sealed record CartUpdate(Visit Visit, TimedCall Read, TimedCall? Write)
{
    public Outcome Outcome => Write?.Reply.Outcome ?? Outcome.Failed;

    public double Ended => (Write ?? Read).Ended;
}

/// <summary>
/// Starts updates at a fixed rate, whether or not those of other carts have ended. Each cart has one owner, who moves between the
/// sides and does one thing at a time: so a lost item is the store's doing, and no race between clients.
/// </summary>
internal sealed class CartLoad(IReadOnlyList<StoreClient> stores, Sides sides, int rate, int seed, CancellationToken stopped)
{
    /// <summary>An owner comes back after this time, when even a refused update is over.</summary>
    public const int RoundSeconds = 2;

    private readonly int _carts = RoundSeconds * rate;
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Random _dice = new(seed);
    private ImmutableList<Task<CartUpdate>[]> _updates = [];
    private Side _side;

    public double Now => _clock.Elapsed.TotalSeconds;

    /// <summary>Completes when all updates that have begun so far have ended.</summary>
    public Task Ended() => Task.WhenAll(_updates.SelectMany(visit => visit));

    public Task<CartUpdate[]> UpdatesOf(int store) => Task.WhenAll(_updates.Select(visit => visit[store]));

    /// <summary>Each store's updates that have ended. Any thread may ask.</summary>
    public IEnumerable<(string Store, IEnumerable<CartUpdate> Updates)> SoFar() => stores.Select((store, i) =>
        (store.Name, _updates.Select(visit => visit[i]).Where(update => update.IsCompletedSuccessfully).Select(update => update.Result)));

    public Task RunFor(int seconds, bool isInCut = false)
    {
        var end = _updates.Count + (seconds * rate);
        return RunWhile(() => _updates.Count < end, isInCut);
    }

    public async Task RunUntil(Task done)
    {
        await RunWhile(() => !done.IsCompleted, isInCut: false).ConfigureAwait(false);
        await done.ConfigureAwait(false);
    }

    /// <summary>One client is enough: it only begins the visits.</summary>
    private async Task RunWhile(Func<bool> goesOn, bool isInCut)
    {
        await new Pace(Clients: 1, rate).Drive(_ => Task.FromResult(goesOn() && Begin(isInCut)), stopped).ConfigureAwait(false);
        stopped.ThrowIfCancellationRequested();
    }

    private bool Begin(bool isInCut)
    {
        var item = _updates.Count;

        // Each pair of visits has one on each side, so both get a steady load.
        _side = (item % 2 == 0 ? _dice.Next(2) == 0 : _side == Side.Minority) ? Side.Majority : Side.Minority;
        var nodes = _side == Side.Majority ? sides.Majority : sides.Minority;
        var (visit, node) = (new Visit(item, $"cart{item % _carts}", _side, isInCut), nodes[_dice.Next(nodes.Count)]);
        _updates = _updates.Add([.. stores.Select((store, i) => Update(store, node, visit, item < _carts ? Task.CompletedTask : _updates[item - _carts][i]))]);
        return true;
    }

    private async Task<CartUpdate> Update(StoreClient store, string node, Visit visit, Task previous)
    {
        await previous.ConfigureAwait(false);
        var read = await TimedCall.Of(_clock, () => store.Read(node, visit.Cart, stopped)).ConfigureAwait(false);
        var write = read.Reply.Outcome == Outcome.Ok
            ? await TimedCall.Of(_clock, () => store.Add(node, visit.Cart, read.Reply.Items, visit.Item, stopped)).ConfigureAwait(false)
            : null;
        return new CartUpdate(visit, read, write);
    }
}
