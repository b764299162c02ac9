namespace ActorLab.Seeded;

/// <summary>Takes the oldest work first, but for the departures and delays of its plan. It needs the world's <see cref="Trail"/>.</summary>
public sealed class FirstComeScheduler : Scheduler
{
    /// <summary>A wait ends after this many other steps, because they may be polling for the one that waits.</summary>
    private const int MaxOvertaken = 20_000;

    /// <summary>After the last of the user's messages, the test needs a few more steps to look at it.</summary>
    private const int Aftermath = 2;

    private readonly Dictionary<StepName, StepName?> _waits = [];
    private readonly Dictionary<StepName, TimeSpan> _stalls = [];
    private readonly HashSet<(StepName Step, int Place, int Visit)> _switches = [];
    private readonly HashSet<StepName> _awaited = [];
    private readonly IReadOnlyList<Delay> _delays;
    private readonly int[] _points = new int[Enum.GetValues<SchedulingPoint>().Length];
    private Delay? _pause;
    private int[]? _beforeBody;
    private int[]? _afterBody;

    public FirstComeScheduler(World world, FirstCome plan)
        : base(world, seed: 0, TimeSpan.Zero)
    {
        _delays = plan.Delays;
        _pause = _delays.FirstOrDefault(one => one.At == SchedulingPoint.Pause);
        foreach (var one in plan.Departures)
        {
            switch (one.Kind)
            {
                case DepartureKind.Wait:
                    _waits[one.Step] = one.Until;
                    if (one.Until is { } until)
                    {
                        _awaited.Add(until);
                    }

                    break;
                case DepartureKind.Stall:
                    _stalls[one.Step] = one.Time;
                    break;
                default:
                    _switches.Add((one.Step, one.Place, one.Visit));
                    break;
            }
        }
    }

    /// <summary>One count for each kind of <see cref="SchedulingPoint"/>.</summary>
    public PointCount[] Points =>
    [
        .. _points.Select(
            (all, kind) => new PointCount(_beforeBody?[kind] ?? 0, Math.Min(all, _afterBody?[kind] + Aftermath ?? all), all)),
    ];

    /// <summary>An actor of the user's starts, or it or a probe gets a message. A test's body is from the first to the last.</summary>
    public void MarkBody()
    {
        _afterBody = [.. _points];
        _beforeBody ??= _afterBody;
    }

    public override int Choose(List<ReadyWork> ready)
    {
        if (_pause is { } pause && World.Log.Count >= pause.Number)
        {
            _pause = null;
            foreach (var work in ready)
            {
                _stalls[work.Ticket!.Name] = pause.Stall;
            }
        }

        var next = ready[Oldest(ready)].Ticket!;
        var isWork = next.Lane.IsOfActor || World.IsBusy || next.Name.Number == 0;
        World.Limits?.Precede(isWork);
        if (isWork)
        {
            DelayAt(SchedulingPoint.Step, next.Name);
            if (ready.Count > 1)
            {
                DelayAt(SchedulingPoint.Choice, next.Name);
            }
        }

        var place = Oldest(ready);
        _awaited.Remove(ready[place].Ticket!.Name);
        return place;
    }

    public override TimeSpan StallOf(ReadyWork chosen)
    {
        var stall = _stalls.GetValueOrDefault(chosen.Ticket!.Name);
        Stalled += stall;
        return stall;
    }

    public override bool Preempts(int place)
    {
        var trail = World.Trail!;
        var step = trail.Current.Name;
        var point = place switch
        {
            World.AfterSend => SchedulingPoint.Send,
            World.BeforeAnswer => SchedulingPoint.Answer,
            _ => SchedulingPoint.Lock,
        };
        return DelayAt(point, step with { Round = step.Round + 1 }) || _switches.Contains((step, place, trail.VisitsOf(place)));
    }

    /// <summary>Counts a scheduling point, and holds the step back if the plan has a delay there.</summary>
    private bool DelayAt(SchedulingPoint point, StepName step)
    {
        var number = _points[(int)point]++;
        if (_delays.Count == 0 || _delays.FirstOrDefault(one => one.At == point && one.Number == number) is not { } delay)
        {
            return false;
        }

        if (delay.Stall > TimeSpan.Zero)
        {
            _stalls[step] = delay.Stall;
        }
        else
        {
            _waits[step] = null;
        }

        return true;
    }

    /// <summary>The oldest work that does not wait, or the oldest of all if all of it does.</summary>
    private int Oldest(List<ReadyWork> ready) => _waits.Count == 0 ? 0 : Math.Max(0, ready.FindIndex(one => !Waits(one.Ticket!)));

    private bool Waits(Ticket ticket) => ticket.TimesOvertaken < MaxOvertaken
        && _waits.TryGetValue(ticket.Name, out var until) && (until is null || _awaited.Contains(until.Value));
}
