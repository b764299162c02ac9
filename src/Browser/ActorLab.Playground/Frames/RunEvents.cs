namespace ActorLab.Playground;

/// <summary>The moments of a branch that are worth jumping to. While the branch grows, only its new moments are looked at.</summary>
internal sealed class RunEvents(Subject subject)
{
    private Moment? _tip;
    private Cached<EventFrame>[] _events = [];

    /// <summary>The newest first.</summary>
    public Cached<EventFrame>[] UpTo(Moment tip)
    {
        var events = new List<Cached<EventFrame>>();
        for (var moment = tip; moment.Before is { } before && events.Count < EventFrame.MaxEvents; moment = before)
        {
            if (moment == _tip)
            {
                events.AddRange(_events.Take(EventFrame.MaxEvents - events.Count));
                break;
            }

            if (EventAt(moment.Number, moment.Scene) is { } named)
            {
                events.Add(named);
            }
        }

        _tip = tip;
        _events = [.. events];
        return _events;
    }

    private EventFrame? EventAt(int number, Scene scene)
    {
        foreach (var fault in scene.Faults)
        {
            var name = fault switch
            {
                FaultAction.Crash crash => $"{crash.Node} crashes",
                FaultAction.Restart => "restart",
                FaultAction.Cut or FaultAction.Flap or FaultAction.Heal => scene.Cuts.IsEmpty ? "healed" : "partition",
                _ => null,
            };
            if (name is not null)
            {
                return EventFrame.OfFault(number, name);
            }
        }

        foreach (var turn in scene.Turns)
        {
            if (subject.Scenario?.HighlightOf(turn) is { } highlight)
            {
                return EventFrame.Of(number, turn.Where.Node.Name, highlight);
            }
        }

        return null;
    }
}
