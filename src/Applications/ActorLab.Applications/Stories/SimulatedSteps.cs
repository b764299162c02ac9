using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>Merges the steps of simulated processes into one record, as they come. That gives hops new ids.</summary>
public sealed class SimulatedSteps
{
    private readonly MergedSteps _merged = new();
    private readonly RecentMap<int, Hop> _hops = new();
    private readonly Dictionary<(string Node, long Incarnation), StepFeed> _feeds = [];

    public ActorPlace CodeOn(string node) => _merged.CodeOn(node);

    /// <summary>The hop of the record that has this id in the run; null if it is not among the recent ones.</summary>
    public Hop? HopOf(int idInRun) => _hops.Find(idInRun);

    /// <summary>The next steps of the record, each with the process's step that it was made of.</summary>
    public IEnumerable<(NodeStep Own, MessageStep Merged)> Merge(IEnumerable<NodeSteps> processes)
    {
        var all = from process in processes
                  let feed = FeedOf(process)
                  let places = process.Places.ToDictionary(place => place.Id)
                  from step in process.Steps
                  orderby step.Order
                  select (feed, places, step);
        foreach (var (feed, places, step) in all)
        {
            // A path leads to the actor that lives there at the time of the step, so places are not learned ahead.
            int[] named = step.New is { } hop ? [hop.From, hop.To, step.Actor] : [step.Actor];
            _merged.Learn(feed, named.SelectMany(id => WithAncestors(id, places)));
            _merged.Add(feed, step);
            foreach (var merged in _merged.Cut())
            {
                yield return (step, merged);
            }
        }
    }

    private static IEnumerable<NodePlace> WithAncestors(int id, Dictionary<int, NodePlace> places) =>
        id == 0 ? [] : WithAncestors(places[id].Parent, places).Append(places[id]);

    private StepFeed FeedOf(NodeSteps process)
    {
        var key = (process.Node, process.Incarnation);
        return _feeds.TryGetValue(key, out var feed)
            ? feed
            : _feeds[key] = new StepFeed(process.Node, process.Incarnation) { Hops = _hops };
    }
}
