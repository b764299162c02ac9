using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>The fields that the classes of one actor declare, but for Akka's base classes.</summary>
/// <param name="Name">See <see cref="TracedActor.Name"/>.</param>
/// <param name="Values">By the fields' names.</param>
public sealed record ActorFields(string Name, List<KeyValuePair<string, string>> Values)
{
    private const int MaxActors = 20;

    /// <param name="system">No actor of it may be running.</param>
    /// <param name="name">An actor's path, its name, or that of its class.</param>
    public static List<ActorFields> Of(ExtendedActorSystem system, string name) =>
    [
        .. (from actor in ActorTree.All(system)
            let instance = InstanceOf(actor)
            where instance is not null
            let path = Uri.UnescapeDataString(actor.Path.ToStringWithoutAddress())
            where path == name || path.EndsWith($"/{name}", StringComparison.Ordinal) || instance.GetType().Name == name
            select new ActorFields(TracedActor.NameOf(actor), ValuesOf(instance))).Take(MaxActors),
    ];

    private static object? InstanceOf(IActorRef actor) => (actor as ActorRefWithCell)?.Underlying is ActorCell cell
        ? ObjectText.FieldsOf(cell).Select(field => field.Value).OfType<ActorBase>().FirstOrDefault()
        : null;

    private static List<KeyValuePair<string, string>> ValuesOf(object actor) =>
    [
        .. ObjectText.FieldsOf(actor, type => type == actor.GetType() || !Exceptions.IsOfAkka(type))
            .Select(field => KeyValuePair.Create(field.Name, ObjectText.Of(field.Value))),
    ];
}
