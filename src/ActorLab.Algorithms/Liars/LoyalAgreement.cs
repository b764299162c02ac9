using ActorLab.Core;

namespace ActorLab.Algorithms.Liars;

/// <summary>The one property by which PBFT, Raft and Multi-Paxos are compared. What a traitor executes does not count.</summary>
internal sealed class LoyalAgreement(Observer<LoyalAgreement.Ledger> observer, Coverage coverage)
{
    public const string Name = "Agreement";

    public Observer Observer => observer;

    public Property Property => new Property.Always(
        Name, "No two loyal replicas execute different commands at the same place in the log.", world => world.Observed(observer).Conflict is null)
    {
        Covers = coverage,
        Assumes = Premise.CrashFaults,
        Explain = world => Explain(Name, world),
    };

    /// <param name="executed">How far a replica has executed.</param>
    /// <param name="since">What it executed after an index.</param>
    /// <param name="describe">An entry in a few words.</param>
    /// <param name="compacted">The index through which a replica will execute nothing again, even after a restart.</param>
    public static LoyalAgreement Of<TState>(
        Func<TState, long> executed, Func<TState, long, IEnumerable<(long Index, object Entry)>> since, Func<object, string> describe,
        Func<TState, long> compacted)
        where TState : class => new(new Observer<Ledger>("executed by the loyal", new Ledger(default, null), (ledger, turn) =>
        {
            var from = turn.Before is null ? 0 : TurncoatState.Unmask(turn.Before) is TState before ? executed(before) : 0;
            if (ledger.Conflict is not null || turn.After is not TState after || executed(after) <= from)
            {
                return ledger;
            }

            foreach (var (index, entry) in since(after, from))
            {
                if (ledger.Entries.Find(index) is not { } known)
                {
                    ledger = ledger with { Entries = ledger.Entries.Set(index, entry) };
                }
                else if (!known.Equals(entry))
                {
                    return ledger with { Conflict = $"{turn.Where.Node} executed {describe(entry)} as number {index}, and another loyal replica {describe(known)}" };
                }
            }

            return ledger;
        })
        {
            Forget = (value, world) => ((Ledger)value).After(
                world.Addresses.Select(at => TurncoatState.Unmask(world.StateAt(at))).OfType<TState>().Min(compacted)),
        },
        Coverage.When("command that two loyal replicas executed", world => world.All<TState>().Count(loyal => executed(loyal.State) > 0) > 1));

    /// <summary>For <see cref="LiveForm.Explain"/>.</summary>
    public string? Explain(string property, IWorld world) => property == Name ? world.Observed(observer).Conflict : null;

    internal sealed record Ledger(Map<long, object> Entries, string? Conflict)
    {
        public Ledger After(long index) => this with { Entries = Entries.RemoveAll(Entries.Keys.TakeWhile(known => known <= index)) };
    }
}
