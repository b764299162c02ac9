namespace ActorLab.Core;

/// <summary>Where a role's choices come from: a seeded stream, an enumeration, or a recording.</summary>
public interface IChoices
{
    /// <summary>A number from 0 to <paramref name="options"/> - 1.</summary>
    int Next(int options);

    /// <summary>The index of a weight: one of 9 comes nine times as often as one of 1. One draw from the sum of them, unless all ways are tried.</summary>
    /// <param name="weights">Each above 0.</param>
    int NextByWeight(IReadOnlyList<int> weights)
    {
        var (left, index) = (Next(weights.Sum()), 0);
        while (left >= weights[index])
        {
            left -= weights[index++];
        }

        return index;
    }
}

/// <summary>The physical time as a node knows it: true time lies within.</summary>
/// <param name="Earliest">Microseconds since the epoch of the host.</param>
/// <param name="Latest">Microseconds since the epoch of the host; not before <paramref name="Earliest"/>.</param>
public readonly record struct ClockInterval(long Earliest, long Latest)
{
    /// <summary>What the clock itself shows.</summary>
    public long Midpoint() => Earliest + Epsilon();

    /// <summary>Half the interval's width.</summary>
    public long Epsilon() => (Latest - Earliest) / 2;

    /// <summary>TT.after: the time has certainly passed.</summary>
    public bool IsAfter(long time) => Earliest > time;

    /// <summary>TT.before: the time has certainly not come yet.</summary>
    public bool IsBefore(long time) => Latest < time;

    public override string ToString() => FormattableString.Invariant($"{Earliest / 1000m:0.###} to {Latest / 1000m:0.###} ms");
}

/// <summary>What a host lends to a role for one turn.</summary>
/// <param name="Self">The address that takes the turn.</param>
/// <param name="Choices">The dice.</param>
/// <param name="Clock">Read at most once a turn, and only if the role asks.</param>
public sealed record TurnContext(Address Self, IChoices Choices, Func<ClockInterval> Clock);

/// <summary>
/// One atomic step of one role. What a role wants of the world goes through here, and is done only after the handler
/// returned and the disk was written. A turn that is used later throws.
/// </summary>
public sealed class Turn<TMessage>
    where TMessage : class
{
    private readonly TurnContext _context;
    private EffectList? _effects; // null until the first effect, and None once the turn is over
    private ClockInterval? _clock;

    internal Turn(TurnContext context) => _context = context;

    public Address Self => _context.Self;

    /// <summary>The physical clock, the same for the whole turn.</summary>
    public ClockInterval Clock
    {
        get
        {
            RequireAlive();
            return _clock ??= _context.Clock();
        }
    }

    /// <summary>True once the role read its clock: a memo of the step must then include the reading.</summary>
    internal ClockInterval? ClockRead => _clock;

    /// <summary>The last work that the role started itself.</summary>
    internal IWork? Begun { get; private set; }

    private EffectList Alive
    {
        get
        {
            RequireAlive();
            return _effects ??= [];
        }
    }

    public void Tell(Address to, TMessage message) => Alive.Add(new Effect.Send(to, message));

    public void Tell(IEnumerable<Address> everyone, TMessage message)
    {
        foreach (var to in everyone)
        {
            Tell(to, message);
        }
    }

    /// <summary>Tells a role that hears a shared protocol, such as a client.</summary>
    public void Tell(Address to, ISharedMessage message) => Alive.Add(new Effect.Send(to, message));

    /// <inheritdoc cref="Tell(Address, ISharedMessage)"/>
    public void Tell(IEnumerable<Address> everyone, ISharedMessage message)
    {
        foreach (var to in everyone)
        {
            Tell(to, message);
        }
    }

    /// <summary>
    /// Tells what is true whether or not the writes under way survive: such a message need not wait for the disk, and may
    /// overtake earlier ones of the same role that do. A Raft leader sends new entries to its followers while it writes
    /// them itself (Ongaro's thesis, 10.2.1), and counts its own copy when a message to itself, which waits for the disk
    /// like any other, has come back.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// <paramref name="to"/> is the role itself: what it knows before the disk does needs no message.
    /// </exception>
    public void TellBeforeDisk(Address to, TMessage message) => SendEarly(to, message);

    /// <inheritdoc cref="TellBeforeDisk(Address, TMessage)"/>
    public void TellBeforeDisk(Address to, ISharedMessage message) => SendEarly(to, message);

    private void SendEarly(Address to, object message)
    {
        if (to == Self)
        {
            throw new InvalidOperationException(
                $"{Self} may not tell itself before its disk is written: use {nameof(Tell)}, which comes back after the write.");
        }

        Alive.Add(new Effect.Send(to, message, Early: true));
    }

    public void Start(Timer timer) => Alive.Add(new Effect.StartTimer(timer));

    public void Cancel(Timer timer) => Alive.Add(new Effect.CancelTimer(timer.Name));

    /// <summary>
    /// Has the host compute, for as long as it takes, while the role goes on hearing messages. What comes of it reaches its
    /// <see cref="IWorks{TState,TWork,TMessage}.Finish"/>. A work of the same name that is under way is given up, and a crash ends all.
    /// </summary>
    public void Start(IWork work)
    {
        Alive.Add(new Effect.StartWork(work));
        Begun = work;
    }

    /// <summary>Gives up the work of this name: it will not finish.</summary>
    public void Cancel(IWork work) => Alive.Add(new Effect.CancelWork(work.Name));

    /// <summary>The only dice of a role: seeded in the simulator, enumerated by the checker, recorded on the cluster.</summary>
    /// <exception cref="ArgumentOutOfRangeException">There is nothing to choose from.</exception>
    public T Choose<T>(IReadOnlyList<T> options)
    {
        ArgumentOutOfRangeException.ThrowIfZero(options.Count);
        RequireAlive();
        return options[options.Count == 1 ? 0 : _context.Choices.Next(options.Count)];
    }

    /// <summary>
    /// The same with odds: <c>turn.Choose([true, false], [1, 9])</c> is true once in ten times. The checker, which knows no odds, takes every
    /// option whose weight is above 0.
    /// </summary>
    /// <param name="options">What to choose from.</param>
    /// <param name="weights">Of each option; 0 for one that never comes.</param>
    /// <exception cref="ArgumentException">The weights do not fit the options, one is below 0, or all are 0.</exception>
    public T Choose<T>(IReadOnlyList<T> options, IReadOnlyList<int> weights)
    {
        RequireAlive();
        if (weights.Count != options.Count || weights.Any(weight => weight < 0) || weights.Sum(weight => (long)weight) is 0 or > int.MaxValue)
        {
            throw new ArgumentException(
                $"The weights {string.Join(", ", weights)} do not fit {options.Count} options: give each one of 0 or more, with a sum from 1 to {int.MaxValue}.",
                nameof(weights));
        }

        var possible = Enumerable.Range(0, options.Count).Where(i => weights[i] > 0).ToArray();
        return options[possible[possible.Length == 1 ? 0 : _context.Choices.NextByWeight([.. possible.Select(i => weights[i])])]];
    }

    public void Note(string why) => Alive.Add(new Effect.Note(why));

    public void Report(HistoryEvent happening) => Alive.Add(new Effect.Report(happening));

    /// <summary>A user's operation is here; each ends with <see cref="Answer"/>, <see cref="Refuse"/> or <see cref="Doubt"/>.</summary>
    /// <param name="operation">The number that came with it.</param>
    /// <param name="command">What is asked for.</param>
    public void Take(long operation, object command) => Report(new HistoryEvent.Invoked(operation, command));

    /// <summary>The operation took effect.</summary>
    public void Answer(long operation, object? reply) => End(operation, Outcome.Ok, reply, "");

    /// <summary>The operation certainly took no effect, and never will.</summary>
    public void Refuse(long operation, string why) => End(operation, Outcome.Failed, null, why);

    /// <summary>The operation may have taken effect, may yet do so, or never: nobody knows.</summary>
    public void Doubt(long operation, string why) => End(operation, Outcome.Unknown, null, why);

    /// <summary>Any of the three ends.</summary>
    public void End(long operation, Outcome outcome, object? reply, string why) =>
        Report(new HistoryEvent.Completed(operation, outcome, reply, why));

    /// <summary>
    /// A turn of a role within this one, with its address, dice and clock: the inner role asks it, and the outer one does
    /// with that what it is there for.
    /// </summary>
    /// <param name="self">The inner role's address, if it has one of its own.</param>
    internal Turn<TInner> Within<TInner>(Address? self = null)
        where TInner : class
    {
        RequireAlive();
        return new Turn<TInner>(_context with { Self = self ?? Self, Clock = () => Clock });
    }

    /// <summary>Asks for what an inner role asked for.</summary>
    public void Pass(Effect effect) => Alive.Add(effect);

    /// <summary>Takes a turn of a role within this one. What it asked for is left to the outer role, which may ask for it.</summary>
    public (T Result, IReadOnlyList<Effect> Asked) Nest<TInner, T>(Func<Turn<TInner>, T> handler)
        where TInner : class
    {
        var within = Within<TInner>();
        var result = handler(within);
        _clock ??= within.ClockRead;
        return (result, within.End());
    }

    /// <summary>Ends the turn and hands out what it asked for.</summary>
    internal IReadOnlyList<Effect> End()
    {
        RequireAlive();
        var effects = _effects ?? EffectList.None;
        _effects = EffectList.None;
        return effects;
    }

    private void RequireAlive()
    {
        if (ReferenceEquals(_effects, EffectList.None))
        {
            throw Over();
        }
    }

    private InvalidOperationException Over() => new($"The turn of {Self} is over: a handler may use its turn only before it returns.");
}
