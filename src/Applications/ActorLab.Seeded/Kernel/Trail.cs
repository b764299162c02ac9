using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>A departure that a run has made, with its steps in words.</summary>
/// <param name="Departure">What it was.</param>
/// <param name="Step">The step that was held back.</param>
/// <param name="Until">Of a wait: the last step that went first. Of a switch: the user's line at which it came, if any.</param>
/// <param name="Overtakers">Of a wait: all steps that went first, in order.</param>
public sealed record TracedDeparture(Departure Departure, string Step, string? Until, IReadOnlyList<StepName> Overtakers);

/// <summary>
/// Names each step of a run, and notes where the run departs from first-come order, whichever scheduler it has. A
/// <see cref="FirstComeScheduler"/> with those departures takes the same steps.
/// </summary>
/// <param name="recordsTrace">Whether it also notes what each step does, and at which line. That is slow, and changes no step.</param>
public sealed class Trail(bool recordsTrace)
{
    private const int MaxKept = 100_000;

    private readonly Dictionary<string, Lane> _lanes = [];
    private readonly Dictionary<Type, Lane?> _methods = [];
    private readonly Dictionary<int, int> _visits = [];
    private readonly List<(Departure Departure, Ticket Ticket, string? Line)> _departures = [];
    private readonly List<Delivery> _deliveries = [];

    /// <summary>Weak, because a test may check that a stopped actor is collected.</summary>
    private readonly ConditionalWeakTable<object, Lane> _mailboxes = [];
    private int _threads;

    public bool RecordsTrace => recordsTrace;

    /// <summary>The step that is under way.</summary>
    public Ticket Current { get; private set; } = new Lane("test", "the test").Issue();

    /// <summary>Tells the types of libraries that were built together with the user's code. Their lines are not named.</summary>
    public Func<Type, bool> IsOfLibrary { get; set; } = _ => false;

    public IEnumerable<Departure> Departures => _departures.Select(one => one.Departure);

    public IEnumerable<TracedDeparture> TracedDepartures => _departures.Select(one => one.Departure.Kind == DepartureKind.Wait
        ? new TracedDeparture(one.Departure, $"{one.Ticket}", $"{one.Ticket.LastOvertaker}", one.Ticket.Overtakers ?? [])
        : new TracedDeparture(one.Departure, $"{one.Ticket}", one.Line, []));

    /// <summary>Empty unless it records a trace.</summary>
    public IReadOnlyList<Delivery> Deliveries => _deliveries;

    /// <summary>Decides the random bytes of the current step, which so do not depend on how many steps came before it.</summary>
    public long Salt => (long)Dice.Scramble(Current.Lane.Hash + ((ulong)Current.Name.Number << 16) + (ulong)Current.Name.Round);

    public bool Knows(object mailbox) => _mailboxes.TryGetValue(mailbox, out _);

    /// <summary>Says whose steps a piece of work takes.</summary>
    /// <param name="mailbox">The work.</param>
    /// <param name="actor">Its name for a sentence.</param>
    /// <param name="waiting">Returns how many messages it has.</param>
    public void Introduce(object mailbox, string actor, Func<int> waiting)
    {
        var lane = LaneOf($"actor {actor}", actor, isOfActor: true);
        lane.Waiting = recordsTrace ? waiting : null;
        _mailboxes.AddOrUpdate(mailbox, lane);
    }

    /// <summary>For work that the current step queues, or arms a timer for.</summary>
    public Ticket Issue(object work)
    {
        var line = UsersLine();
        Current.Line ??= line;
        var lane = _mailboxes.TryGetValue(work, out var ofActor) ? ofActor : work switch
        {
            IBlockedThread { Strand.Thread.Name: var name } =>
                LaneOf($"thread {_threads++}", name is null ? $"a thread of {Current.Lane.Title}" : $"the thread {name}"),
            Alarm => Current.Lane.Branch("timer", "a timer of "),
            _ => MethodOf(work.GetType()) ?? Current.Lane.Branch("task", "a task of "),
        };
        var ticket = lane.Issue();
        ticket.StartedAt = line is null || work is not (Task or Alarm) || MethodOf(work.GetType()) is not null
            ? null
            : $"the {(work is Alarm ? "timer" : "task")} that is started at {line}";
        return ticket;
    }

    /// <summary>For the step in which the calling thread goes on after a wait.</summary>
    /// <param name="isSwitch">Whether it could have gone on at once.</param>
    public Ticket Resume(bool isSwitch)
    {
        var next = isSwitch ? NextRound(Current) : Current.Lane.Branch("resumed", "").Issue();
        next.ResumesAt = UsersLine();
        next.IsAfterSwitch = isSwitch;
        next.Handles = isSwitch ? Current.Handles : null;
        return next;
    }

    /// <summary>The scheduler has chosen the work at this place, so that overtakes all before it.</summary>
    public void Picks(List<ReadyWork> ready, int place)
    {
        var chosen = ready[place].Ticket!;
        for (var older = 0; older < place; older++)
        {
            var other = ready[older].Ticket!;
            other.TimesOvertaken++;
            other.LastOvertaker = chosen;
            if (recordsTrace)
            {
                (other.Overtakers ??= []).Add(chosen.Name);
            }
        }

        EndsWaiting(chosen);
    }

    /// <summary>The work is chosen, or the run ends while it is still ready.</summary>
    public void EndsWaiting(Ticket ticket)
    {
        if (ticket.LastOvertaker is { } last)
        {
            Add(new(DepartureKind.Wait, ticket.Name) { Until = last.Name }, ticket);
        }
    }

    /// <returns>The ticket with which the work is ready again.</returns>
    public Ticket Stalls(Ticket chosen, TimeSpan time)
    {
        var next = NextRound(chosen);
        next.ResumesAt = chosen.ResumesAt;
        next.StartedAt = chosen.StartedAt;
        next.IsAfterSwitch = chosen.IsAfterSwitch;
        next.Handles = chosen.Handles;
        Add(new(DepartureKind.Stall, chosen.Name) { Time = time }, next);
        return next;
    }

    public void Begins(Ticket step)
    {
        Current = step;
        _visits.Clear();
        if (recordsTrace && step.Handles is null && step.Lane.Waiting?.Invoke() is { } waiting)
        {
            var oldest = _deliveries.Where(one => one.To == step.Lane.Title).TakeLast(waiting).FirstOrDefault();
            step.Handles = (step.Lane.Title, oldest?.Message);
        }
    }

    /// <summary>How often the current step has passed a place where its thread could lose its turn.</summary>
    public int VisitsOf(int place) => _visits.GetValueOrDefault(place);

    /// <summary>The current step passes such a place.</summary>
    public void Passes(int place, bool losesTurn)
    {
        if (losesTurn)
        {
            Add(new(DepartureKind.Switch, Current.Name) { Place = place, Visit = VisitsOf(place) }, Current, UsersLine());
        }

        _visits[place] = VisitsOf(place) + 1;
    }

    /// <summary>The current step sends a message. Call it only if <see cref="RecordsTrace"/>.</summary>
    /// <param name="delivery">The message.</param>
    /// <param name="handles">The actor that is running, and the message that it handles; null if none is.</param>
    public void Sends(Delivery delivery, (string Actor, string? Message)? handles)
    {
        delivery = delivery with { Line = UsersLine() };
        if (Current.Sends is null && handles is not null && handles != Current.Handles)
        {
            // A mailbox handles several messages in a step, and the one that has an effect matters.
            Current.Handles = handles;
            Current.IsAfterSwitch = false;
            Current.ResumesAt = null;
        }

        Current.Line ??= delivery.Line;
        if (Current.Sends is null || (delivery.IsUsers && !Current.Sends.IsUsers))
        {
            Current.Sends = delivery;
        }

        if (_deliveries.Count < MaxKept)
        {
            _deliveries.Add(delivery);
        }
    }

    /// <summary>Notes the user's line that the current step is at, if it has none yet.</summary>
    public void Touch() => Current.Line ??= UsersLine();

    private static Ticket NextRound(Ticket ticket) => new(ticket.Lane, ticket.Name with { Round = ticket.Name.Round + 1 });

    private string? UsersLine() => recordsTrace ? HookSwitch.Outside(() => Caller.UsersLine(IsOfLibrary)) : null;

    private void Add(Departure departure, Ticket ticket, string? line = null)
    {
        if (_departures.Count < MaxKept)
        {
            _departures.Add((departure, ticket, line));
        }
    }

    private Lane LaneOf(string name, string title, bool isOfActor = false) =>
        _lanes.GetValueOrDefault(name) ?? (_lanes[name] = new Lane(name, title) { IsOfActor = isOfActor });

    /// <returns>Null unless the work continues an asynchronous method.</returns>
    private Lane? MethodOf(Type work)
    {
        if (!_methods.TryGetValue(work, out var lane))
        {
            var method = HookSwitch.Outside(() => StepLog.MethodOf(work));
            lane = _methods[work] = method is null ? null : LaneOf($"method {method}", method);
        }

        return lane;
    }
}
