using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Warns of a handler that has long been in an await. Such an actor holds no thread, so the run goes on, as it would on processes.
/// </summary>
public sealed class LongAwaits(OwnLog log)
{
    private const int Seconds = 20;

    /// <summary>By actor, when it was last warned of, or was waiting for a line of input. It may do that for as long as it likes.</summary>
    private readonly Dictionary<int, long> _excused = [];

    /// <summary>To be called at each moment.</summary>
    /// <param name="state">The actors.</param>
    /// <param name="reading">The nodes that wait for a line of input.</param>
    public void Look(ActorsState state, string[] reading)
    {
        var now = Reported.Now;
        foreach (var actor in state.Actors.Values)
        {
            if (actor is not { Awaits: { Hop: { } hop } step, HasStopped: false, Place: var place })
            {
                continue;
            }

            if (reading.Contains(place.Node))
            {
                _excused[place.Id] = now;
            }
            else if (now - Math.Max(step.At, _excused.GetValueOrDefault(place.Id)) >= Seconds * 1_000_000L)
            {
                _excused[place.Id] = now;
                var message = hop.Message.Type == "" ? HopWords.LabelOf(hop) : hop.Message.Type;
                log.Add(place.Node, "warn", $"[{place.Name}] Its handler of {message} has spent the last {Seconds} s in an await or a "
                    + "blocking call, which holds up its mailbox: add a timeout, or use PipeTo.");
            }
        }
    }
}
