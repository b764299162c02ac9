using System.Diagnostics;

namespace ActorLab.Cluster;

/// <summary>
/// Computes what the roles of a node hand over, by turns, on a thread of its own and for no more than a share of one processor: a lab has
/// several nodes on a machine, and all of them must hear their peers meanwhile.
/// </summary>
/// <param name="share">Of one processor, above 0 and up to 1.</param>
internal sealed class WorkBench(double share)
{
    /// <summary>Long enough that a pause after it can be timed, short enough for whoever waits for the processor.</summary>
    private static readonly TimeSpan Spell = TimeSpan.FromMilliseconds(5);

    private readonly Queue<WorkUnderWay> _waiting = [];
    private bool _isBusy;

    /// <param name="work">What is to be computed.</param>
    /// <param name="over">Told of the end, on any thread; not if it was given up before.</param>
    /// <param name="time">Of its scenario: a work gets its share of that time, so it slows down and pauses with it.</param>
    public WorkUnderWay Begin(IWork work, Action<WorkUnderWay> over, ScenarioTime? time = null)
    {
        var begun = new WorkUnderWay(work, over) { Time = time, EarnedUntil = time?.Elapsed ?? default };
        lock (_waiting)
        {
            _waiting.Enqueue(begun);
            if (!_isBusy)
            {
                _isBusy = true;
                new Thread(Compute) { IsBackground = true, Name = "actorlab-works" }.Start();
            }
        }

        return begun;
    }

    private void Compute()
    {
        while (Next() is { } work)
        {
            var began = Stopwatch.GetTimestamp();
            var isAhead = work.Time is { IsHeld: true } held && held.Elapsed < work.EarnedUntil + (Spell / share);
            if (isAhead || !work.ContinueFor(Spell))
            {
                lock (_waiting)
                {
                    _waiting.Enqueue(work);
                }
            }

            // Where others take the processor meanwhile, the spell seems longer, and the pause is.
            var spent = Stopwatch.GetElapsedTime(began);
            if (!isAhead && work.Time is { } time)
            {
                work.EarnedUntil = time.IsHeld ? work.EarnedUntil + (spent / share) : time.Elapsed;
            }

            Thread.Sleep(isAhead ? Spell : spent * ((1 / share) - 1));
        }
    }

    private WorkUnderWay? Next()
    {
        lock (_waiting)
        {
            while (_waiting.TryDequeue(out var next))
            {
                if (!next.IsGivenUp)
                {
                    return next;
                }
            }

            _isBusy = false;
            return null;
        }
    }
}

/// <summary>A work that a role started, and in the end what came of it.</summary>
internal sealed class WorkUnderWay(IWork work, Action<WorkUnderWay>? over) : Akka.Actor.INoSerializationVerificationNeeded
{
    private volatile bool _isGivenUp;

    /// <summary>What is left of it, or the end.</summary>
    public IWork Work { get; private set; } = work;

    /// <summary>What it threw: no part of the role, and yet the role's mistake.</summary>
    public Exception? Error { get; private set; }

    public ScenarioTime? Time { get; init; }

    /// <summary>Up to when, in that time, it has had its share.</summary>
    public TimeSpan EarnedUntil { get; set; }

    public bool IsGivenUp => _isGivenUp;

    public void GiveUp() => _isGivenUp = true;

    /// <returns>Whether nothing is left to do.</returns>
    public bool ContinueFor(TimeSpan spell)
    {
        var began = Stopwatch.GetTimestamp();
        try
        {
            while (!Work.IsDone && !_isGivenUp && Stopwatch.GetElapsedTime(began) < spell)
            {
                Work = Work.Continue();
            }
        }
        catch (Exception error)
        {
            Error = error;
        }

        if (!_isGivenUp && (Work.IsDone || Error is not null))
        {
            over?.Invoke(this);
            return true;
        }

        return _isGivenUp;
    }
}
