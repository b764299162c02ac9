using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// The turns of the roles, each computed once: a role is pure, so state and input decide all its outcomes, one for each
/// way its choices may fall.
/// </summary>
internal sealed partial class Turns(Scenario scenario)
{
    private readonly LongMap _deliveries = new();
    private readonly LongMap _expiries = new();
    private readonly LongMap _boots = new();
    private readonly LongMap _finishes = new();
    private readonly Outcome[]?[] _firstBoots = new Outcome[]?[scenario.Placements.Count];
    private readonly List<Outcome[]> _known = [];
    private readonly List<Outcome[]?> _torn = [];
    private readonly List<Outcome> _outcomes = [];
    private readonly Coverage?[] _coverages = [.. scenario.Properties.Select(property => property.TestedBy)];
    private readonly Map<Address, int> _places =
        Enumerable.Range(0, scenario.Placements.Count).ToMap(place => scenario.Placements[place].Address, place => place);

    public Interner<object> States { get; } = new();

    public Interner<object> Messages { get; } = new();

    /// <summary>All envelopes ever sent.</summary>
    public Numbering<Envelope> Envelopes { get; } = new();

    public Numbering<(int Place, Core.Timer Timer)> Timers { get; } = new();

    /// <summary>What all this takes, by a rough estimate.</summary>
    public long Bytes => _deliveries.Bytes + _expiries.Bytes + _boots.Bytes + _finishes.Bytes + _atTimes.Bytes + _showing.Bytes + States.Bytes + Messages.Bytes
        + (Envelopes.Count * 64L) + (_outcomes.Count * 400L);

    /// <summary>How often a role was called.</summary>
    public int Calls { get; private set; }

    public int PlaceOf(Address address) => _places.TryGetValue(address, out var place)
        ? place
        : throw new ArgumentException($"The scenario {scenario.Name} has no role at {address}.");

    public Address AddressOf(int place) =>
        place == Envelope.Outside ? Address.Outside : scenario.Placements[place].Address;

    public Input.Deliver InputOf(Envelope envelope) => new(AddressOf(envelope.From), Messages[envelope.Message]);

    /// <summary>The first boot of a place, from an empty disk.</summary>
    public Outcome[] FirstBoot(int place) => _firstBoots[place] ??= Enumerate(place, new Input.Boot(scenario.Placements[place].Role.EmptyDisk), -1);

    /// <summary>An outcome by its number.</summary>
    public Outcome this[int number] => _outcomes[number];

    /// <summary>A later boot, from the disk of the last state before the crash; null if it is to be learned.</summary>
    public Outcome[]? Reboot(int place, int lastState, bool learn) =>
        Known(_boots, LongMap.Key(place, lastState)) ?? (!learn ? null : Learn(
            _boots, LongMap.Key(place, lastState), Enumerate(place, new Input.Boot(scenario.Placements[place].Role.DiskOf(States[lastState])), -1)));

    /// <summary>What a state does with an envelope; null if it is to be learned.</summary>
    public Outcome[]? Deliver(int state, int envelope, bool learn) =>
        Known(_deliveries, LongMap.Key(state, envelope))
        ?? (learn ? Learn(_deliveries, LongMap.Key(state, envelope), Enumerate(Envelopes[envelope].To, InputOf(Envelopes[envelope]), state)) : null);

    /// <summary>Whether a state ignores an envelope; null if that is to be learned.</summary>
    public bool? Ignores(int state, int envelope, bool learn) =>
        Deliver(state, envelope, learn) is { } outcomes ? outcomes is [{ IsNoOp: true }] : null;

    /// <summary>What a state does when a timer expires; null if it is to be learned.</summary>
    /// <param name="timer">Its number in <see cref="Timers"/>.</param>
    /// <param name="state">Before.</param>
    /// <param name="learn">Whether it may be learned.</param>
    public Outcome[]? Expire(int timer, int state, bool learn) =>
        Known(_expiries, LongMap.Key(timer, state))
        ?? (learn ? Learn(_expiries, LongMap.Key(timer, state), Enumerate(Timers[timer].Place, new Input.Expire(Timers[timer].Timer), state)) : null);

    /// <summary>What a state does with the end of a work; null if it is to be learned.</summary>
    /// <param name="end">Its number in <see cref="WorkSets"/>.</param>
    /// <param name="place">Whose it is.</param>
    /// <param name="done">What came of it.</param>
    /// <param name="state">Before.</param>
    /// <param name="learn">Whether it may be learned.</param>
    public Outcome[]? Finish(int end, int place, IWork done, int state, bool learn) =>
        Known(_finishes, LongMap.Key(end, state))
        ?? (learn ? Learn(_finishes, LongMap.Key(end, state), Enumerate(place, new Input.Deliver(AddressOf(place), done), state)) : null);

    /// <summary>The ways in which the node may crash within the turn; null if they are to be learned.</summary>
    public Outcome[]? TornOf(Outcome whole, bool learn) => TornOf(whole, whole.Before, learn);

    /// <summary>The same of a later boot.</summary>
    /// <param name="whole">The boot.</param>
    /// <param name="before">The last state before the crash, whose disk it read: what is there if it writes nothing.</param>
    /// <param name="learn">Whether they may be learned.</param>
    public Outcome[]? TornOf(Outcome whole, int before, bool learn)
    {
        if (_torn[whole.Number] is null && learn)
        {
            _torn[whole.Number] = [.. Tearing.Of(whole with { Before = before }, AddressOf(whole.Place)).Select(one => Number(one with
            {
                Before = whole.Before,
                Sends = Numbers(whole.Place, one.Effects),
                Shift = null,
                Tests = [], // The crash loses the turn's reports.
            }))];
        }

        return _torn[whole.Number];
    }

    /// <summary>Calls roles again for a sample of what is remembered; the first difference in a sentence, or null.</summary>
    public string? Recheck(int sample)
    {
        var all = _firstBoots.OfType<Outcome[]>().Concat(
            new[] { _deliveries, _expiries, _boots, _finishes }.SelectMany(map => map.Entries()).Select(entry => _known[entry.Value])).ToList();
        var stride = Math.Max(1, all.Count / Math.Max(1, sample));
        for (var i = 0; i < all.Count; i += stride)
        {
            var first = all[i][0];
            if (Difference(all[i], CallAgain(first)) is { } difference)
            {
                return Determinism.Tell(
                    AddressOf(first.Place), scenario.Placements[first.Place].Role, first.Before < 0 ? null : States[first.Before], first.Input, difference);
            }
        }

        return null;
    }

    private Outcome[] CallAgain(Outcome first, int shown = 0)
    {
        _clock.Shows = shown;
        var outcomes = Enumerate(first.Place, first.Input, first.Before);
        _clock.Shows = 0;
        return outcomes;
    }

    private static string? Difference(Outcome[] one, Outcome[] other)
    {
        if (one.Length != other.Length)
        {
            return $"had {other.Length} possible outcomes instead of {one.Length}";
        }

        for (var i = 0; i < one.Length; i++)
        {
            if (one[i].Error != other[i].Error)
            {
                return $"said \"{other[i].Error ?? "nothing"}\" instead of \"{one[i].Error ?? "nothing"}\"";
            }

            if (one[i].After != other[i].After)
            {
                return "reached a different state";
            }

            if (!one[i].Sends.AsSpan().SequenceEqual(other[i].Sends)
                || one[i].Effects.Count != other[i].Effects.Count
                || !one[i].Effects.Select(Determinism.TextOf).SequenceEqual(other[i].Effects.Select(Determinism.TextOf)))
            {
                return "had different effects";
            }
        }

        return null;
    }

    private Outcome[]? Known(LongMap map, ulong key) => map[key] is var known and >= 0 ? _known[known] : null;

    private Outcome[] Learn(LongMap map, ulong key, Outcome[] outcomes)
    {
        map.Add(key, _known.Count);
        _known.Add(outcomes);
        return outcomes;
    }

    private Outcome Number(Outcome outcome)
    {
        var numbered = outcome.Number == _outcomes.Count ? outcome : outcome with { Number = _outcomes.Count };
        _outcomes.Add(numbered);
        _torn.Add(null);
        return numbered;
    }

    /// <summary>All outcomes of one turn: it is replayed with each prefix of choices until every branch was seen.</summary>
    private Outcome[] Enumerate(int place, Input input, int before)
    {
        var outcomes = new List<Outcome>();
        var choices = new ChoicePath();
        do
        {
            choices.Restart();
            Calls++;
            outcomes.Add(Number(Take(place, input, before, choices)));
        }
        while (choices.Advance());
        return [.. outcomes];
    }

    private Outcome Take(int place, Input input, int before, IChoices choices)
    {
        var outcome = new Outcome
        {
            Number = _outcomes.Count,
            Place = place,
            Input = input,
            Before = before,
            After = before,
            DiskChanged = false,
            Effects = [],
            Sends = [],
            TouchesTimers = false,
        };
        Step step;
        try
        {
            step = scenario.Placements[place].Role.Take(
                before < 0 ? null : States[before], input, new TurnContext(AddressOf(place), choices, _clock.Begin()));
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return outcome with
            {
                Error = $"{error.GetType().Name}: {error.Message}",
                Shown = _clock.Shown,
                ErrorTold = RoleCode.Tell(error, scenario.Placements[place].Role, input),
            };
        }

        if (step.Effects.Count > 0 && step.Effects.OfType<Effect.Send>().FirstOrDefault(send => IsNowhere(send.To)) is { } astray)
        {
            return outcome with { Error = $"It sends to {astray.To}, where the scenario has no role.", Shown = _clock.Shown };
        }

        var after = States.Of(step.State);
        var sends = Numbers(place, step.Effects);
        return outcome with
        {
            After = after,
            DiskChanged = step.DiskChanged,
            Effects = step.Effects,
            Sends = sends,
            Shift = ShiftOf(place, before, after, sends),
            TouchesTimers = step.Effects.Any(effect => effect is Effect.StartTimer or Effect.CancelTimer),
            Shown = _clock.Shown,
            TouchesWorks = input is Input.Deliver { Message: IWork } || step.Effects.Any(effect => effect is Effect.StartWork or Effect.CancelWork),
            Tests = TestedBy(new Happening(AddressOf(place), input, before < 0 ? null : States[before], step.State, step.Effects)),
            IsNoOp = after == before && step.Effects.All(effect => effect is Effect.Note),
        };
    }

    private int[] TestedBy(Happening turn)
    {
        var seen = scenario.Seen(turn);
        return [.. Enumerable.Range(0, _coverages.Length).Where(property => _coverages[property]?.CountIn(seen) > 0)];
    }

    private Fingerprint? ShiftOf(int place, int before, int after, int[] sends)
    {
        if (before < 0 || scenario.Network is not { FifoPerLink: false, Duplicating: false, OneCopy: false, NoOpDeliversVanish: false })
        {
            return null;
        }

        var sum = Fingerprint.OfSlot(place, after) - Fingerprint.OfSlot(place, before);
        foreach (var envelope in sends)
        {
            sum += Fingerprint.OfToken(envelope);
        }

        return sum;
    }

    private bool IsNowhere(Address to) => to != Address.Outside && !_places.ContainsKey(to);

    /// <summary>The envelopes among the effects. What is told to the outside leaves the scenario.</summary>
    private int[] Numbers(int place, IReadOnlyList<Effect> effects) => effects.Count == 0 ? [] :
    [
        .. effects.OfType<Effect.Send>().Where(send => send.To != Address.Outside).Select(send =>
            Envelopes.Of(new Envelope(place, PlaceOf(send.To), Messages.Of(send.Message)))),
    ];
}
