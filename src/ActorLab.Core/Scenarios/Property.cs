namespace ActorLab.Core;

/// <summary>A global state, as properties, observers and constraints read it. Reads are tracked: use no other source.</summary>
public interface IWorld
{
    /// <summary>The addresses of all placements, sorted.</summary>
    Seq<Address> Addresses { get; }

    /// <summary>Whether the node of the address runs.</summary>
    bool IsUp(Address address);

    /// <summary>The state at an address; after a crash, the last one before it. Check <see cref="IsUp"/> where it matters.</summary>
    object StateAt(Address address);

    /// <summary>What an observer has folded up so far.</summary>
    object Observed(Observer observer);

    /// <inheritdoc cref="Observed(Observer)" />
    T Observed<T>(Observer<T> observer)
        where T : notnull => (T)Observed((Observer)observer);
}

/// <summary>Typed reads of a world, which look through the reliable links that roles may have around them.</summary>
public static class WorldReads
{
    /// <summary>The states of one type that are up, with their addresses.</summary>
    public static IEnumerable<(Address Address, TState State)> Running<TState>(this IWorld world)
        where TState : class
    {
        foreach (var address in world.Addresses)
        {
            if (world.IsUp(address) && ReliableLinks.RoleState<TState>(world.StateAt(address)) is { } state)
            {
                yield return (address, state);
            }
        }
    }

    /// <summary>The states of one type, crashed nodes included.</summary>
    public static IEnumerable<(Address Address, TState State)> All<TState>(this IWorld world)
        where TState : class
    {
        foreach (var address in world.Addresses)
        {
            if (ReliableLinks.RoleState<TState>(world.StateAt(address)) is { } state)
            {
                yield return (address, state);
            }
        }
    }
}

/// <summary>A named claim of a paper.</summary>
/// <param name="Name">The paper's name for it, such as <c>Election Safety</c>.</param>
/// <param name="Claim">The claim in a sentence.</param>
public abstract record Property(string Name, string Claim)
{
    /// <summary>Holds in every reachable world.</summary>
    public sealed record Always(string Name, string Claim, Func<IWorld, bool> Holds) : Property(Name, Claim)
    {
        /// <summary>What it is about, if that is not every turn. A run without one of those gives it no verdict.</summary>
        public Coverage? Covers { get; init; }
    }

    /// <summary>Is reached in some world: the witness that an exploration saw the interesting case.</summary>
    public sealed record Sometimes(string Name, string Claim, Func<IWorld, bool> Reached) : Property(Name, Claim);

    /// <summary>Holds of every fair behaviour: see <see cref="Scenario.Fairness"/>.</summary>
    public sealed record Temporal(string Name, string Claim, Formula Formula) : Property(Name, Claim);

    /// <summary>Holds of the history of the clients, which the host judges when the run is over.</summary>
    /// <param name="Name">Such as <c>Linearizability</c>.</param>
    /// <param name="Claim">The claim in a sentence.</param>
    /// <param name="Judge">What is known of a history.</param>
    public sealed record OfHistory(string Name, string Claim, Func<History, HistoryJudgement> Judge) : Property(Name, Claim);

    /// <summary>
    /// Holds of the odds, not of a single run: the simulator estimates them over many runs, each from a seed of its own, and says how likely
    /// its verdict is wrong. The checker, which knows no odds, does not judge it.
    /// </summary>
    /// <param name="Name">Such as <c>Few Rounds</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Max">The largest number that a run can count for; the smallest is 0.</param>
    /// <param name="Limit">What is claimed; between 0 and <paramref name="Max"/>.</param>
    public abstract record OfRuns(string Name, string Claim, double Max, Limit Limit) : Property(Name, Claim)
    {
        public Limit Limit { get; } = Limit.Value > 0 && Limit.Value < Max
            ? Limit
            : throw new ArgumentException($"{Name}: no number of runs can show that something is {Limit}. Choose a limit between 0 and {Max}.", nameof(Limit));

        /// <summary>How likely a wrong verdict may be, however often somebody looks while runs are added.</summary>
        public double Error { get; init; } = 0.01;

        /// <summary>
        /// What it reads beside those of <see cref="Scenario.Observers"/>. They exist where runs are counted, so that they do not make the worlds
        /// of the checker more.
        /// </summary>
        public Seq<Observer> Observers { get; init; }
    }

    /// <summary>So many of the runs reach something.</summary>
    /// <param name="Name">Such as <c>Attacks Fail</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Reached">What is counted: true in some world of a run.</param>
    /// <param name="Limit">The share of the runs, between 0 and 1.</param>
    public sealed record Frequency(string Name, string Claim, Func<IWorld, bool> Reached, Limit Limit) : OfRuns(Name, Claim, 1, Limit);

    /// <summary>A number has such a mean over the runs.</summary>
    /// <param name="Name">Such as <c>Few Rounds</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Value">The number, read in the last world of a run; null where the run ended before there was one.</param>
    /// <param name="Max">A run with more counts as this: nothing can be said of the mean of a number without any bound.</param>
    /// <param name="Limit">What the mean may be, between 0 and <paramref name="Max"/>.</param>
    public sealed record Mean(string Name, string Claim, Func<IWorld, double?> Value, double Max, Limit Limit) : OfRuns(Name, Claim, Max, Limit);
}

/// <summary>What is known of a history. With neither fault nor doubt it is as it should be.</summary>
/// <param name="Fault">What is wrong with it; null where nothing is known to be.</param>
/// <param name="Doubt">Why it is not known whether something is, as a sentence; null where it is known.</param>
public sealed record HistoryJudgement(HistoryFault? Fault, string? Doubt = null)
{
    /// <summary>How many successful operations the judge looked at; null for all. With none, nothing is known of the history.</summary>
    public int? Judged { get; init; }
}

/// <summary>What is wrong with a history.</summary>
/// <param name="Reason">A sentence.</param>
/// <param name="At">Microseconds of the host: the history up to then is wrong already.</param>
public sealed record HistoryFault(string Reason, long At);

/// <summary>
/// One turn as observers and highlights see it. Where <see cref="ReliableLinks.OverReliableLinks"/> put links around the roles, the states are
/// those of the roles themselves, and what users said is what they said to them; what roles say to each other is in frames.
/// </summary>
/// <param name="Where">The address that took it.</param>
/// <param name="Input">What started it.</param>
/// <param name="Before">The state before; null at a boot.</param>
/// <param name="After">The state after.</param>
/// <param name="Effects">What the role asked for.</param>
public sealed record Happening(Address Where, Input Input, object? Before, object After, IReadOnlyList<Effect> Effects);

/// <summary>A pure fold over turns, for claims about the past. Its value is part of a world's identity.</summary>
public abstract record Observer(string Name)
{
    public abstract object Initial { get; }

    /// <summary>
    /// An optional shortcut, given a role's state before and after a turn other than a boot. If it returns false, the fold must
    /// leave the value unchanged, and a host may skip it.
    /// </summary>
    public Func<object, object, bool>? Concerns { get; init; }

    /// <summary>
    /// Optional: the value without what no later turn can be compared with, given the present world. The judge of a running cluster
    /// calls it now and then, so that it can follow a run of any length.
    /// </summary>
    public Func<object, IWorld, object>? Forget { get; init; }

    public abstract object After(object value, Happening happening);
}

/// <inheritdoc />
/// <param name="Name">Unique in its scenario.</param>
/// <param name="Start">The value before the first turn; an immutable record or Core collection.</param>
/// <param name="Fold">The value after a turn; the same reference where nothing changed.</param>
public sealed record Observer<T>(string Name, T Start, Func<T, Happening, T> Fold) : Observer(Name)
    where T : notnull
{
    /// <summary>Replacing it clears <see cref="Observer.Concerns"/>, which was a claim about the old one.</summary>
    public Func<T, Happening, T> Fold { get; init => (field, Concerns) = (value, null); } = Fold;

    public override object Initial => Start;

    public override object After(object value, Happening happening) => Fold((T)value, happening);
}
