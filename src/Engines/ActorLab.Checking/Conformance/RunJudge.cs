using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Judges the properties of a scenario on the world of a replayed run, recorded or live, and keeps where each was first violated or
/// reached.
/// The caller has it look after each turn that counts, and after each crash.
/// </summary>
internal sealed class RunJudge(Scenario scenario, RecordedWorld world)
{
    private readonly List<Property> _open = [.. scenario.Properties.Where(property => property is Property.Always or Property.Sometimes)];
    private readonly Dictionary<Property, RecordedVerdict> _decided = [];
    private readonly Dictionary<Property, RunEvidence> _evidence = WatchEvidence(scenario, world);

    /// <summary>How many worlds were judged.</summary>
    public long Looks { get; private set; }

    /// <summary>The properties that a later world could still violate or reach.</summary>
    public IReadOnlyList<Property> Open => _open;

    public Seq<RecordedVerdict> Verdicts =>
        scenario.Properties.Select(property => _decided.GetValueOrDefault(property) ?? Undisputed(property)).ToSeq();

    /// <summary>Returns the verdicts that the present world decides. A property that throws is violated.</summary>
    /// <param name="turn">What led to this world; null in a live run, whose turns have no lines.</param>
    public Seq<RecordedVerdict> Look(TurnName? turn)
    {
        Seq<RecordedVerdict> decided = [];
        if (!world.IsWhole)
        {
            return decided;
        }

        Looks++;
        foreach (var evidence in _evidence.Values)
        {
            evidence.See(world);
        }

        for (var i = _open.Count - 1; i >= 0; i--)
        {
            if (Decide(_open[i], turn) is { } verdict)
            {
                decided = decided.Add(_decided[_open[i]] = verdict);
                _open.RemoveAt(i);
            }
        }

        return decided;
    }

    /// <summary>Judges nothing from here on.</summary>
    public void Close() => _open.Clear();

    /// <summary>How much an invariant was judged on, and a sentence that says so.</summary>
    public (long Count, string Sentence) EvidenceFor(Property.Always property) => _evidence.TryGetValue(property, out var evidence)
        ? evidence.Describe(world)
        : (Looks, $"Checked after each of {Looks:N0} turns.");

    private static Dictionary<Property, RunEvidence> WatchEvidence(Scenario scenario, RecordedWorld world)
    {
        var all = new Dictionary<Property, RunEvidence>();
        foreach (var property in scenario.Properties.OfType<Property.Always>())
        {
            if (RunEvidence.For(property) is { } evidence)
            {
                all[property] = evidence;
                world.Happened += evidence.See;
            }
        }

        return all;
    }

    /// <summary>The verdict on a property that no world decided.</summary>
    private RecordedVerdict Undisputed(Property property) => property switch
    {
        Property.Temporal or Property.OfRuns => new(property, VerdictKind.Skipped, null, null),
        _ when Looks == 0 => new(property, VerdictKind.Undecided, null, null),
        Property.Always always when EvidenceFor(always) is var (count, sentence) =>
            new(property, count > 0 ? VerdictKind.Holds : VerdictKind.Undecided, null, null)
            {
                Evidence = always.Covers is null ? null : sentence,
            },
        _ => new(property, VerdictKind.NeverReached, null, null),
    };

    private RecordedVerdict? Decide(Property property, TurnName? turn)
    {
        try
        {
            return property switch
            {
                Property.Always always when !always.Holds(world) => new RecordedVerdict(property, VerdictKind.Violated, turn, null),
                Property.Sometimes sometimes when sometimes.Reached(world) => new RecordedVerdict(property, VerdictKind.Reached, turn, null),
                _ => null,
            };
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return new RecordedVerdict(property, VerdictKind.Violated, turn, $"{error.GetType().Name}: {error.Message}");
        }
    }
}
