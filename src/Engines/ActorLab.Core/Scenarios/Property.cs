namespace ActorLab.Core;

/// <summary>
/// A global state of a scenario, as seen by properties, observers and constraints. Reads are tracked, so a predicate must not depend on
/// anything but the world it is given.
/// </summary>
public interface IWorld
{
    /// <summary>The addresses of all placements, sorted.</summary>
    Seq<Address> Addresses { get; }

    /// <summary>Whether the node that hosts this address is running.</summary>
    bool IsUp(Address address);

    /// <summary>
    /// The state of the role at an address. For a crashed node this is its last state before the crash, so check <see cref="IsUp"/> where
    /// that matters.
    /// </summary>
    object StateAt(Address address);

    /// <summary>The value that an observer has accumulated so far.</summary>
    object Observed(Observer observer);

    /// <inheritdoc cref="Observed(Observer)" />
    T Observed<T>(Observer<T> observer)
        where T : notnull => (T)Observed((Observer)observer);
}

/// <summary>Typed access to the role states in a world. Reliable links around the roles are unwrapped.</summary>
public static class WorldReads
{
    /// <summary>The role states of type <typeparamref name="TState"/> on running nodes, with their addresses.</summary>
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

    /// <summary>The role states of type <typeparamref name="TState"/> on all nodes, including crashed ones, with their addresses.</summary>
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

/// <summary>A named claim about an algorithm, which hosts check.</summary>
/// <param name="Name">The paper's name for it, such as <c>Election Safety</c>.</param>
/// <param name="Claim">The claim in a sentence.</param>
public abstract record Property(string Name, string Claim)
{
    /// <summary>What the property assumes. If it fails in a run in which one of these is false, the headline says so.</summary>
    public Seq<Premise> Assumes { get; init; }

    /// <summary>What must have happened for it to be tested; null if it declares nothing.</summary>
    public Coverage? TestedBy => this switch
    {
        Always always => always.Covers,
        Temporal temporal when ReferenceEquals(temporal.Covers, Coverage.Waiting) =>
            Coverage.When(Coverage.Waiting.Noun, world => !ValidEnds.IsTrueAtRest(temporal.Formula, world)),
        Temporal temporal => temporal.Covers,
        _ => null,
    };

    /// <summary>The headline of a failure that comes with a false premise; null if all premises are true.</summary>
    public string? HeadlineOfFailure(IWorld world, FaultsSoFar faults)
    {
        try
        {
            var breach = Assumes.Select(premise => premise.Breach(world, faults)).FirstOrDefault(clause => clause is not null);
            return breach is null ? null : $"{Name} fails, because {breach.TrimEnd('.')}.";
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return $"{Name} fails, and one of its premises threw {error.GetType().Name}.";
        }
    }

    /// <summary>A safety property: it must hold in every reachable world.</summary>
    public sealed record Always(string Name, string Claim, Func<IWorld, bool> Holds) : Property(Name, Claim)
    {
        /// <summary>
        /// The events that the property is about, such as answers; null if it is about every turn. A run without any such event gives no
        /// verdict on it.
        /// </summary>
        public Coverage? Covers { get; init; }

        /// <summary>
        /// Given a world that violates the property, returns a clause with the values at fault, such as <c>x is 1, but 2 threads have
        /// written</c>. A counterexample ends with it. If null, it ends with the fields that the property read.
        /// </summary>
        public Func<IWorld, string?>? Explain { get; init; }
    }

    /// <summary>
    /// A condition that must be true in at least one reachable world, as evidence that the interesting case was explored.
    /// </summary>
    public sealed record Sometimes(string Name, string Claim, Func<IWorld, bool> Reached) : Property(Name, Claim);

    /// <summary>A temporal formula that must hold for every fair behaviour: see <see cref="Scenario.Fairness"/>.</summary>
    public sealed record Temporal(string Name, string Claim, Formula Formula) : Property(Name, Claim)
    {
        /// <summary>What must have happened for it to be tested, usually <see cref="Coverage.Waiting"/>; null for any step.</summary>
        public Coverage? Covers { get; init; }
    }

    /// <summary>A property of the client history, which the host judges when the run is over.</summary>
    /// <param name="Name">Such as <c>Linearizability</c>.</param>
    /// <param name="Claim">The claim in a sentence.</param>
    /// <param name="Judge">Judges a history.</param>
    public sealed record OfHistory(string Name, string Claim, Func<History, HistoryJudgement> Judge) : Property(Name, Claim);

    /// <summary>
    /// A statistical claim about many runs. The simulator estimates it from runs with different seeds, and bounds the probability that its
    /// verdict is wrong. The model checker has no probabilities and does not judge it.
    /// </summary>
    /// <param name="Name">Such as <c>Few Rounds</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Max">The largest value that one run can contribute; the smallest is 0.</param>
    /// <param name="Limit">The claimed bound, strictly between 0 and <paramref name="Max"/>.</param>
    /// <exception cref="ArgumentException">The limit is not strictly between 0 and <paramref name="Max"/>.</exception>
    public abstract record OfRuns(string Name, string Claim, double Max, Limit Limit) : Property(Name, Claim)
    {
        public Limit Limit { get; } = Limit.Value > 0 && Limit.Value < Max
            ? Limit
            : throw new ArgumentException($"{Name}: no number of runs can show that something is {Limit}. Choose a limit between 0 and {Max}.", nameof(Limit));

        /// <summary>
        /// The maximum probability of a wrong verdict. It holds however often the estimate is read while runs are being added.
        /// </summary>
        public double Error { get; init; } = 0.01;

        /// <summary>
        /// Observers that this property needs in addition to <see cref="Scenario.Observers"/>. They run only where runs are counted, so
        /// they do not enlarge the checker's state space.
        /// </summary>
        public Seq<Observer> Observers { get; init; }
    }

    /// <summary>A bound on the fraction of runs that reach a condition.</summary>
    /// <param name="Name">Such as <c>Attacks Fail</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Reached">The condition. A run counts if it is true in any of the run's worlds.</param>
    /// <param name="Limit">The claimed bound on the fraction of runs, strictly between 0 and 1.</param>
    public sealed record Frequency(string Name, string Claim, Func<IWorld, bool> Reached, Limit Limit) : OfRuns(Name, Claim, 1, Limit);

    /// <summary>A bound on the mean, over many runs, of a value measured in each run.</summary>
    /// <param name="Name">Such as <c>Few Rounds</c>.</param>
    /// <param name="Claim">The claim in a sentence, with the limit.</param>
    /// <param name="Value">Reads the value from a run's last world; returns null if the run ended before there was one.</param>
    /// <param name="Max">
    /// Larger values count as this one, because the mean of an unbounded value cannot be estimated with confidence.
    /// </param>
    /// <param name="Limit">The claimed bound on the mean, strictly between 0 and <paramref name="Max"/>.</param>
    public sealed record Mean(string Name, string Claim, Func<IWorld, double?> Value, double Max, Limit Limit) : OfRuns(Name, Claim, Max, Limit);
}

/// <summary>The result of judging a client history. The history passes if there is neither a fault nor a doubt.</summary>
/// <param name="Fault">The violation that was found; null if none was.</param>
/// <param name="Doubt">Why the judge could not decide, as a sentence; null if it could.</param>
public sealed record HistoryJudgement(HistoryFault? Fault, string? Doubt = null)
{
    /// <summary>How many successful operations the judge examined; null for all of them. Zero means that nothing was shown.</summary>
    public int? Judged { get; init; }
}

/// <summary>A violation found in a client history.</summary>
/// <param name="Reason">What is wrong, as a sentence.</param>
/// <param name="At">The time, in microseconds on the host's clock, by which the history is already invalid.</param>
public sealed record HistoryFault(string Reason, long At);

/// <summary>
/// A pure fold over all turns, which lets properties refer to the past. Its value is part of the world, so the checker tells apart worlds
/// that differ in it.
/// </summary>
public abstract record Observer(string Name)
{
    public abstract object Initial { get; }

    /// <summary>
    /// An optional shortcut, given a role's state before and after a turn other than a boot. If it returns false, the fold must
    /// leave the value unchanged, and a host may skip it.
    /// </summary>
    public Func<object, object, bool>? Concerns { get; init; }

    /// <summary>
    /// Optional: given the value and the current world, returns the value without the parts that no later turn can need. The judge of a
    /// running cluster calls it periodically, so that it can follow a run of any length.
    /// </summary>
    public Func<object, IWorld, object>? Forget { get; init; }

    public abstract object After(object value, Happening happening);
}

/// <inheritdoc />
/// <param name="Name">Unique in its scenario.</param>
/// <param name="Start">The value before the first turn; an immutable record or Core collection.</param>
/// <param name="Fold">Returns the value after a turn. Return the same object if nothing changed.</param>
public sealed record Observer<T>(string Name, T Start, Func<T, Happening, T> Fold) : Observer(Name)
    where T : notnull
{
    /// <summary>
    /// Returns the value after a turn. Replacing it clears <see cref="Observer.Concerns"/>, which described the old fold.
    /// </summary>
    public Func<T, Happening, T> Fold { get; init => (field, Concerns) = (value, null); } = Fold;

    public override object Initial => Start;

    public override object After(object value, Happening happening) => Fold((T)value, happening);
}
