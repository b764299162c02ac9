using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Judges the invariants of a running scenario, and says in a sentence what made one false.</summary>
internal sealed class InvariantWatch(Scenario scenario, LiveForm form)
{
    private const int MaxValues = 4;
    private const int MaxValueText = 160;
    private const int LooksBeforeForgetting = 4_096;

    private readonly RecordedWorld _world = new(scenario);
    private readonly List<Property.Always> _open = [.. scenario.Properties.OfType<Property.Always>()];
    private readonly Dictionary<Property, Since> _breaches = [];
    private readonly Dictionary<Property, Since> _doubts = [];
    private readonly object[] _observedBefore = new object[scenario.Observers.Count];

    public long Looks { get; private set; }

    public Since? BreachOf(Property property) => _breaches.GetValueOrDefault(property);

    public Since? DoubtOf(Property property) => _doubts.GetValueOrDefault(property);

    /// <summary>How much a property has been judged on, and a sentence that says so.</summary>
    public (long Count, string Sentence) EvidenceFor(Property.Always property) => property.Covers is { } covers
        ? (_world.CountOf(covers), _world.SentenceOf(covers))
        : (Looks, $"Judged after each of {Looks:N0} turns.");

    public long MeasureBytes() => _world.MeasureBytes();

    /// <summary>What is not broken yet is not judged from here on.</summary>
    public void GiveUp(Since why)
    {
        _open.ForEach(property => _doubts[property] = why);
        _open.Clear();
    }

    public void Crashes(long at, Address role)
    {
        _world.Crashes(role);
        Look(at, role, null);
    }

    public void Happens(FollowedTurn turn, bool isUp)
    {
        if (_open.Count == 0)
        {
            return;
        }

        for (var i = 0; i < _observedBefore.Length; i++)
        {
            _observedBefore[i] = _world.Observed(scenario.Observers[i]);
        }

        _world.Happens(turn.Happening);
        if (!isUp)
        {
            _world.Crashes(turn.Happening.Where);
        }

        Look(turn.At, turn.Happening.Where, turn.Happening);
    }

    private void Look(long at, Address where, Happening? turn)
    {
        if (!_world.IsWhole || _open.Count == 0)
        {
            return;
        }

        Looks++;
        if (scenario.Timing == Timing.SynchronousRounds)
        {
            GiveUp(new Since(at, "It assumes synchronous rounds, which real processes do not guarantee."));
        }
        else if (scenario.Assumption is { } assumption && !assumption.Holds(_world))
        {
            GiveUp(new Since(at, $"Its assumption is false: {assumption.Claim}"));
        }

        for (var i = _open.Count - 1; i >= 0; i--)
        {
            if (!_open[i].Holds(_world))
            {
                _breaches[_open[i]] = new Since(at, $"After {where} {Did(turn)}, {Why(_open[i], turn)}.");
                _open.RemoveAt(i);
            }
        }

        if (Looks % LooksBeforeForgetting == 0)
        {
            _world.Forget();
        }
    }

    private static string Did(Happening? turn) => turn?.Input switch
    {
        null => "went down",
        Input.Deliver deliver => $"received {MessageNames.Of(deliver.Message)} from {deliver.Sender}",
        Input.Expire expire => $"had its timer {expire.Timer} expire",
        _ => "booted",
    };

    /// <summary>The algorithm's own words, or else what the turn changed in the observers and in its role.</summary>
    private string Why(Property property, Happening? turn)
    {
        if (form.Explain(property.Name, _world) is { } clause)
        {
            return clause;
        }

        var seen = turn is null ? null : scenario.Seen(turn);
        var values = seen is null ? [] : scenario.Observers
            .SelectMany((observer, i) => Canonical.Changes(_observedBefore[i], _world.Observed(observer))
                .Select(change => change.Path == "" ? change with { Path = observer.Name } : change))
            .Concat(Canonical.Changes(seen.Before, seen.After))
            .Take(MaxValues).Select(change => SafeText.Shorten($"{change.Path} = {change.After}", MaxValueText)).ToList();
        return values.Count == 0 ? "it was false" : $"it was false with {string.Join("; ", values)}";
    }
}
