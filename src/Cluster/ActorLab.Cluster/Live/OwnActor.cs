using Akka.Actor;

namespace ActorLab.Cluster;

/// <summary>An actor that a scenario without roles has on each node. Its state is in memory, and the scenario's rows show it.</summary>
/// <param name="Role">Its name in addresses.</param>
/// <param name="Type">The name of its class.</param>
/// <param name="Find">Returns the actor of a node.</param>
public sealed record OwnActor(string Role, string Type, Func<ActorSystem, IActorRef> Find)
{
    private const int MaxFields = 4;

    public ActorFrame CardOf(Seq<StateRow> rows)
    {
        FieldFrame[] fields = rows.IsEmpty
            ? [Staging.FieldOf("", "no values yet")]
            : [.. rows.AsEnumerable().Take(MaxFields).Select(row => Staging.FieldOf(row.Name, TextOf(row)))];
        return new ActorFrame(Role, Status: null, "plain", IsTraitor: false, fields, Row: null, Tally: null);
    }

    public ActorDetails DetailsOf(ActorSystem system, Seq<StateRow> rows) =>
        new(Find(system).Path.ToStringWithoutAddress(), Type, [], [.. rows.Select(row => ActorDetails.FieldOf(row.Name, TextOf(row)))]);

    private static string TextOf(StateRow row) => row.Cells.IsEmpty ? "empty" : string.Join(", ", row.Cells.Select(cell => cell.Text));
}
