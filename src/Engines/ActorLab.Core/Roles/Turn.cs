namespace ActorLab.Core;

/// <summary>Where a role's choices come from: a seeded stream, an enumeration, or a recording.</summary>
public interface IChoices
{
    /// <summary>Picks a number from 0 to <paramref name="options"/> - 1.</summary>
    int Next(int options);

    /// <summary>
    /// Picks an index with a probability proportional to its weight, using a single draw. The model checker tries every index instead.
    /// </summary>
    /// <param name="weights">One weight per option, each greater than 0.</param>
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

/// <summary>A reading of a node's physical clock: an interval that is meant to contain the true time.</summary>
/// <param name="Earliest">Microseconds since the epoch of the host.</param>
/// <param name="Latest">Microseconds since the epoch of the host; not before <paramref name="Earliest"/>.</param>
public readonly record struct ClockInterval(long Earliest, long Latest)
{
    /// <summary>The middle of the interval, which is what the clock itself shows, in microseconds.</summary>
    public long Midpoint() => Earliest + Epsilon();

    /// <summary>The clock's uncertainty: half the width of the interval, in microseconds.</summary>
    public long Epsilon() => (Latest - Earliest) / 2;

    /// <summary>TrueTime's TT.after: whether <paramref name="time"/>, in microseconds, has definitely passed.</summary>
    public bool IsAfter(long time) => Earliest > time;

    /// <summary>TrueTime's TT.before: whether <paramref name="time"/>, in microseconds, has definitely not arrived yet.</summary>
    public bool IsBefore(long time) => Latest < time;

    public override string ToString() => FormattableString.Invariant($"{Earliest / 1000m:0.###} to {Latest / 1000m:0.###} ms");
}

/// <summary>What a host provides to a role for one turn.</summary>
/// <param name="Self">The address of the role that takes the turn.</param>
/// <param name="Choices">The source of the role's random choices.</param>
/// <param name="Clock">Reads the clock. Called at most once per turn, and only if the role asks for the time.</param>
public sealed record TurnContext(Address Self, IChoices Choices, Func<ClockInterval> Clock);

/// <summary>
/// One atomic step of one role, and the role's only way to act on the world. Messages and other effects are collected here, and the host
/// carries them out after the handler has returned and the disk has been written. Using a turn after its handler has returned throws
/// <see cref="InvalidOperationException"/>.
/// </summary>
public sealed class Turn<TMessage>
    where TMessage : class
{
    private readonly TurnContext _context;
    private EffectList? _effects; // null until the first effect, and None once the turn is over
    private ClockInterval? _clock;

    internal Turn(TurnContext context) => _context = context;

    public Address Self => _context.Self;

    /// <summary>The node's physical clock, in microseconds. Every read within one turn gives the same interval.</summary>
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

    /// <summary>Sends a message once this turn's disk has been written. The network may lose it.</summary>
    public void Tell(Address to, TMessage message) => Alive.Add(new Effect.Send(to, message));

    /// <summary>Sends a message to each of these addresses once this turn's disk has been written.</summary>
    public void Tell(IEnumerable<Address> everyone, TMessage message)
    {
        foreach (var to in everyone)
        {
            Tell(to, message);
        }
    }

    /// <summary>Sends a message of a shared protocol to a role that handles that protocol, such as a client.</summary>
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
    /// Sends a message without waiting for pending disk writes. Use it only for messages that stay true if those writes are lost. The
    /// message may overtake earlier ones from this role that do wait. For example, a Raft leader sends new entries to its followers while
    /// it writes them itself (Ongaro's thesis, 10.2.1), and counts its own copy once an ordinary message to itself has arrived.
    /// </summary>
    /// <exception cref="InvalidOperationException"><paramref name="to"/> is the role's own address.</exception>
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

    /// <summary>Starts a timer, or restarts it if one with the same name is already armed.</summary>
    public void Start(Timer timer) => Alive.Add(new Effect.StartTimer(timer));

    /// <summary>Cancels the armed timer with the same name, if there is one.</summary>
    public void Cancel(Timer timer) => Alive.Add(new Effect.CancelTimer(timer.Name));

    /// <summary>
    /// Starts a long computation in the background while the role keeps handling messages. The result is passed to
    /// <see cref="IWorks{TState,TWork,TMessage}.Finish"/>. This cancels any running work of the same name. A crash cancels all work.
    /// </summary>
    public void Start(IWork work)
    {
        Alive.Add(new Effect.StartWork(work));
        Begun = work;
    }

    /// <summary>Cancels the running work that has the same name as <paramref name="work"/>. Its result is never delivered.</summary>
    public void Cancel(IWork work) => Alive.Add(new Effect.CancelWork(work.Name));

    /// <summary>
    /// Picks one of the options at random. This is a role's only source of randomness: the simulator seeds it, the model checker tries
    /// every option, and the cluster records the choice.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="options"/> is empty.</exception>
    public T Choose<T>(IReadOnlyList<T> options)
    {
        ArgumentOutOfRangeException.ThrowIfZero(options.Count);
        RequireAlive();
        return options[options.Count == 1 ? 0 : _context.Choices.Next(options.Count)];
    }

    /// <summary>
    /// Picks one of the options at random, by weight: <c>turn.Choose([true, false], [1, 9])</c> is true one time in ten. The model checker
    /// ignores probabilities and tries every option whose weight is above 0.
    /// </summary>
    /// <param name="options">What to choose from.</param>
    /// <param name="weights">One weight per option; 0 means the option is never picked.</param>
    /// <exception cref="ArgumentException">
    /// There is not exactly one weight per option, a weight is negative, or the sum is 0 or exceeds <see cref="int.MaxValue"/>.
    /// </exception>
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

    /// <summary>Adds a comment to traces and diagrams, such as the reason for a decision.</summary>
    public void Note(string why) => Alive.Add(new Effect.Note(why));

    /// <summary>Records the invocation or completion of an operation in the client history.</summary>
    public void Report(HistoryEvent happening) => Alive.Add(new Effect.Report(happening));

    /// <summary>
    /// Records in the client history that a user's operation has started. End it with <see cref="Answer"/>, <see cref="Refuse"/> or
    /// <see cref="Doubt"/>.
    /// </summary>
    /// <param name="operation">The operation's number, which arrived with the request.</param>
    /// <param name="command">What the user asked for.</param>
    public void Take(long operation, object command) => Report(new HistoryEvent.Invoked(operation, command));

    /// <summary>Ends a user's operation as successful: it took effect, and the user gets <paramref name="reply"/>.</summary>
    public void Answer(long operation, object? reply) => End(operation, Outcome.Ok, reply, "");

    /// <summary>Ends a user's operation as failed: it definitely took no effect and never will.</summary>
    public void Refuse(long operation, string why) => End(operation, Outcome.Failed, null, why);

    /// <summary>Ends a user's operation with an unknown outcome: it may have taken effect, may still do so, or may never.</summary>
    public void Doubt(long operation, string why) => End(operation, Outcome.Unknown, null, why);

    /// <summary>
    /// Ends a user's operation with the given outcome. This is the general form of <see cref="Answer"/>, <see cref="Refuse"/> and
    /// <see cref="Doubt"/>.
    /// </summary>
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

    /// <summary>Adds an effect to this turn, typically one that an inner role requested in <see cref="Nest"/>.</summary>
    public void Pass(Effect effect) => Alive.Add(effect);

    /// <summary>
    /// Runs a handler of an inner role within this turn, and returns its result and the effects it requested. Those effects happen only if
    /// the outer role forwards them with <see cref="Pass"/>.
    /// </summary>
    public (T Result, IReadOnlyList<Effect> Asked) Nest<TInner, T>(Func<Turn<TInner>, T> handler)
        where TInner : class => NestAt(Self, handler);

    /// <summary>Like <see cref="Nest"/>, for an inner role that has an address of its own.</summary>
    public (T Result, IReadOnlyList<Effect> Asked) NestAt<TInner, T>(Address self, Func<Turn<TInner>, T> handler)
        where TInner : class
    {
        var within = Within<TInner>(self);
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
