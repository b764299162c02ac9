namespace ActorLab.Cluster;

/// <content>What the host computes for the role. It belongs to memory, as timers do: a crash ends it.</content>
internal sealed partial class RoleEngine
{
    private readonly SortedDictionary<string, WorkUnderWay> _works = new(StringComparer.Ordinal);

    /// <summary>The names of the works under way.</summary>
    public IReadOnlyList<string> Works => [.. _works.Keys];

    /// <summary>A work is over; one that was given up meanwhile is not heard of.</summary>
    public void Finish(WorkUnderWay work)
    {
        if (!_works.TryGetValue(work.Work.Name, out var present) || present != work)
        {
            return;
        }

        _works.Remove(work.Work.Name);
        if (work.Error is { } error)
        {
            throw new InvalidOperationException($"{RoleCode.NameOf(work.Work.GetType())} threw {error.GetType().Name}: {error.Message}", error);
        }

        Run(new Input.Deliver(_setup.Self, work.Work), 0, 0);
    }

    /// <summary>Takes a work to its end at once, where a schedule says so.</summary>
    /// <returns>False when none of this name is under way.</returns>
    public bool Finish(string name)
    {
        if (!_works.TryGetValue(name, out var work))
        {
            return false;
        }

        work.ContinueFor(TimeSpan.MaxValue);
        Finish(work);
        return true;
    }

    private void Begin(IWork work)
    {
        GiveUp(work.Name);
        _works[work.Name] = _setup.Limits.Gates ? new WorkUnderWay(work, null) : _setup.Works.Begin(work, _whenOver, _setup.Time);
    }

    private void GiveUp(string name)
    {
        if (_works.Remove(name, out var work))
        {
            work.GiveUp();
        }
    }

    private void GiveUpAll()
    {
        foreach (var work in _works.Values)
        {
            work.GiveUp();
        }

        _works.Clear();
    }
}
