using ActorLab.Agent;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The actors that a lesson's step names with <c>look: actors</c>. All others are left out of its pictures, and a message that passes
/// through them is drawn as one arrow.
/// </summary>
/// <param name="names">Names of actors, kinds such as <c>journal</c>, or <c>entity</c>. With none, all actors are shown.</param>
internal sealed class ActorCast(string[] names)
{
    private const string Look = "actors";

    /// <returns>Null if the step is to show the members.</returns>
    public static ActorCast? Of(LessonStep step) =>
        step.LookBefore.Concat(step.LookAfter).Select(look => look.Split(' ')).FirstOrDefault(words => words[0] == Look) is { } asked
            ? new ActorCast(asked[1..])
            : null;

    public static string AddressOf(ShownActor actor) => $"{actor.Node}/{actor.Id}";

    /// <summary>Whether this step of the record gets a picture of its own.</summary>
    public bool Stars(MessageStep step) => StepKinds.IsHalt(step) && !IsPoll(step)
        && (Has(step.Actor.Name, step.Actor.Kind, step.Actor.Parent?.Kind) || (StepKinds.IsTrouble(step) && step.Hop is not null));

    public ActorsFrame Narrow(ActorsFrame frame)
    {
        var kinds = frame.Actors.ToDictionary(actor => actor.Id, actor => (PlaceKind?)actor.Kind);
        var kept = Array.FindAll(frame.Actors, actor => Has(actor.Name, actor.Kind, kinds.GetValueOrDefault(actor.Parent)));
        var shown = kept.Select(AddressOf).ToHashSet();
        var origins = new Dictionary<string, string>();
        var hops = new List<ShownHop>();
        foreach (var hop in frame.Hops)
        {
            var from = origins.GetValueOrDefault(hop.From, hop.From);
            if (!shown.Contains(hop.To))
            {
                origins[hop.To] = from;
            }

            var isUnderWay = hop.Standing is HopStanding.Lost or HopStanding.InFlight;
            if (shown.Contains(from) && (isUnderWay || shown.Contains(hop.To)) && from != hop.To)
            {
                hops.Add(hop with { From = from, Moves = [] });
            }
        }

        return frame with { Actors = Array.ConvertAll(kept, Placed), Hops = [.. hops], Moves = [] };

        // The stage hides bystanders when it lacks room, and these few are to keep their places.
        ShownActor Placed(ShownActor actor) =>
            actor with { Parent = Array.Exists(kept, other => other.Id == actor.Parent) ? actor.Parent : 0, IsAside = false };
    }

    /// <summary>The page itself asks each node's replicator for the count of visits, at every moment.</summary>
    private static bool IsPoll(MessageStep step) =>
        step.Actor.Kind == PlaceKind.Code && step.Hop is { From.Kind: PlaceKind.Library } or { To.Kind: PlaceKind.Library };

    private bool Has(string name, PlaceKind kind, PlaceKind? ofParent) => names is []
        || names.Contains(name)
        || names.Contains(kind switch
        {
            PlaceKind.Code => "code",
            PlaceKind.Journal => "journal",
            PlaceKind.Region => "region",
            PlaceKind.Shard => "shard",
            _ => ofParent == PlaceKind.Shard ? "entity" : name,
        });
}
