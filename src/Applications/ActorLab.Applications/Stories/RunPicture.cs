using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Turns the events of a simulated run into a space-time diagram.</summary>
internal static class RunPicture
{
    private const int MaxEvents = 600, MaxLetters = 200;

    /// <param name="title">For the picture.</param>
    /// <param name="drawn">In any order, but for those of the same time.</param>
    /// <param name="began">The time that is drawn as zero.</param>
    /// <param name="laneOf">Where a node or an actor is drawn.</param>
    public static Picture Of(string title, IEnumerable<RunEvent> drawn, long began, Func<string, Address> laneOf)
    {
        var all = drawn.OrderBy(one => one.At).ToList();
        var events = new List<PictureEvent>();
        var sends = new Dictionary<object, long>(ReferenceEqualityComparer.Instance);
        foreach (var one in all.TakeLast(MaxEvents))
        {
            var index = events.Count;
            var sent = one.Identity is null ? -1 : sends.GetValueOrDefault(one.Identity, -1);
            if (one.Kind == TraceKind.Send)
            {
                sends[one.Identity!] = index;
            }

            var where = one.Kind is TraceKind.Crash or TraceKind.Stop or TraceKind.Restart or TraceKind.Fault
                ? new Address(one.Where.Length > 0 ? new NodeId(one.Where) : default, "")
                : laneOf(Secrets.Hide(one.Where));
            events.Add(new PictureEvent(new TraceEvent(
                index, one.At - began, one.Kind, where,
                one.Peer is null ? null : laneOf(Secrets.Hide(one.Peer)),
                one.Kind == TraceKind.Send ? index + 1 : sent + 1, sent, TextOf(one.What), 0))
            {
                Cuts = one.Cuts,
            });
            if (one.Sources is [var source, ..])
            {
                events.Add(new(new TraceEvent(index + 1, one.At - began, TraceKind.Note, where, null, 0, index, $"{source}", 0)));
            }
        }

        return new Picture
        {
            Title = title,
            Source = PictureSource.Simulator,
            Events = [.. events],
            Remarks = all.Count > MaxEvents ? [$"The last {MaxEvents} of {all.Count:N0} events."] : [],
        };
    }

    /// <summary>A user's <c>ToString</c> may throw.</summary>
    public static string TextOf(object message)
    {
        try
        {
            var text = $"{message}";
            return Secrets.Shorten(text == message.GetType().FullName ? message.GetType().Name : text, MaxLetters);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return message.GetType().Name;
        }
    }
}
