using ActorLab.Core;

namespace ActorLab.Simulation;

/// <content>
/// Works of roles. What comes of one is known when it begins, since it is data; it takes as long as its slices do, so that who finds
/// something first depends on what is looked for.
/// </content>
public sealed partial class SimulationRun
{
    private long _worksBegun;

    private void Begin(RoleSlot role, IWork work, long turn)
    {
        role.Works[work.Name] = ++_worksBegun;
        Note(role, turn, _recorder.Fingerprint(work), "begins", work);
        var slice = Math.Max(1, _draws.Slice(role, work.Name));
        if (work.End(Math.Max(0, _options.VirtualTime.Micros() - _timeline.Now) / slice) is var (done, slices))
        {
            _timeline.In(slices * slice, new Occurrence(Due.Work, role.Index, _worksBegun, new EndOfWork(done, turn)));
        }
    }

    /// <summary>A work is over; one that was given up meanwhile, or begun anew, or forgotten in a crash, is not heard of.</summary>
    private void Finish(RoleSlot role, EndOfWork end, long number)
    {
        if (role.Works.GetValueOrDefault(end.Done.Name) == number)
        {
            role.Works.Remove(end.Done.Name);
            Take(role, new TurnStart(TraceKind.Deliver, role.Address, end.Done, null)
            {
                Peer = _places.Of(role),
                Cause = end.BegunBy,
                Detail = _recorder.Fingerprint(end.Done),
            });
        }
    }

    private void Note(RoleSlot role, long turn, ulong detail, string what, object of) => _recorder.Add(
        _timeline.Now, TraceKind.Note, _places.Of(role), cause: turn, detail: detail,
        record: _recorder.IsKeeping ? new EventRecord($"{what} {of as string ?? Canonical.Text(of)}") : default);

    /// <summary>What comes of a work, and the event in whose turn it was started.</summary>
    private sealed record EndOfWork(IWork Done, long BegunBy);
}
