using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.BrowserPrograms;

/// <summary>Makes the pictures of a step that shows actors: one for each message, and between them one with the whole way so far.</summary>
internal sealed class ActorFilm(ClusterRun run, ActorCast cast)
{
    /// <summary>The last message on each way between two actors.</summary>
    private readonly Dictionary<(string From, string To), ShownHop> _ways = [];

    /// <summary>The last step at which a message has come to nothing, unless a later one tells only that its sender gave up.</summary>
    private RecordLine? _trouble;

    public void Forget()
    {
        _ways.Clear();
        _trouble = null;
    }

    /// <summary>The pictures of the run's present moment.</summary>
    public List<ActorsFrame> OfMessages()
    {
        var now = run.Now;
        var pictures = new List<ActorsFrame>();
        foreach (var (place, step) in now.Messages.Steps.Index().Where(found => cast.Stars(found.Item)))
        {
            if (StepKinds.IsTrouble(step) && (_trouble is null || step.What != HopEvent.GaveUp))
            {
                _trouble = HopWords.LineOf(step);
            }

            run.Cursor.GoTo(now.Number, place);
            var picture = Shown();
            Array.ForEach(picture.Hops, Remember);
            if (picture.Hops.Length > 0 || step.What != HopEvent.Sent)
            {
                pictures.Add(picture);
            }
        }

        run.Cursor.Clear();
        return pictures;
    }

    public ActorsFrame AtRest()
    {
        var picture = Shown();
        var shown = picture.Actors.Select(ActorCast.AddressOf).ToHashSet();
        var hops = _ways.Values.Where(hop => shown.Contains(hop.From) && (shown.Contains(hop.To) || hop.Standing == HopStanding.Lost));
        return picture with { Hops = [.. hops], Troubles = _trouble is null ? [] : [_trouble] };
    }

    private ActorsFrame Shown() => cast.Narrow(run.Cursor.FrameOf(new ActorsLook())) with { Troubles = [] };

    /// <summary>A picture labels only its newest messages, so an arrow keeps the label that it had.</summary>
    private void Remember(ShownHop hop)
    {
        if (hop.Standing != HopStanding.InFlight && (hop.Label != "" || !_ways.ContainsKey((hop.From, hop.To))))
        {
            _ways[(hop.From, hop.To)] = hop.Standing == HopStanding.Current ? hop with { Standing = HopStanding.Delivered } : hop;
        }
    }
}
