namespace ActorLab.Simulation;

public sealed partial class SimulationSummary
{
    public SummaryPart ToPart()
    {
        lock (_lock)
        {
            return new SummaryPart(
                Runs, Outside, Turns, VirtualTime, Operations, Completed, Crashes, Partitions,
                _reached.ToDictionary(), _held.ToDictionary(), _violated.ToDictionary(),
                [.. _failures], [.. _doubts.Values], [.. _tallies.Select(tally => tally.ToPart())]);
        }
    }

    /// <summary>Adds runs of the same scenario and options, from other seeds.</summary>
    public void Add(SummaryPart part)
    {
        lock (_lock)
        {
            Runs += part.Runs;
            Outside += part.Outside;
            Turns += part.Turns;
            VirtualTime += part.VirtualTime;
            Operations += part.Operations;
            Completed = part.Completed is { } completed ? (Completed ?? 0) + completed : Completed;
            Crashes += part.Crashes;
            Partitions += part.Partitions;
            AddCounts(_reached, part.Reached);
            AddCounts(_held, part.Held);
            AddCounts(_violated, part.Violated);
            _failures.AddRange(part.Failures);
            foreach (var doubt in part.Doubts)
            {
                _doubts[doubt.Property] = _doubts.TryGetValue(doubt.Property, out var known)
                    ? (doubt.Seed < known.Seed ? doubt : known) with { Runs = known.Runs + doubt.Runs }
                    : doubt;
            }

            foreach (var (tally, counted) in _tallies.Zip(part.Tallies))
            {
                tally.Add(counted);
            }
        }
    }

    /// <summary>Adds runs that began elsewhere and were stopped, which estimates must allow for.</summary>
    public void AddStopped(int runs)
    {
        for (var i = 0; i < runs; i++)
        {
            AddStopped();
        }
    }

    private static void AddCounts(IDictionary<string, int> counts, IReadOnlyDictionary<string, int> more)
    {
        foreach (var (property, runs) in more)
        {
            counts[property] = counts.TryGetValue(property, out var before) ? before + runs : runs;
        }
    }
}
