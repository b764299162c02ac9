using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>Shows a reader's actors on their node's card, each with its simple fields. It runs none of the reader's code.</summary>
internal sealed class OwnActors(Assembly[] own)
{
    private const int MaxActorsOfMember = 4;
    private const int MaxActorsOfStandalone = 16;
    private const int MaxFields = 3;
    private const int MaxText = 24;
    private const int LongAwaitSeconds = 20;

    private readonly ConditionalWeakTable<IActorRef, Awaiting> _awaiting = [];

    public OwnLog Log { get; } = new(own);

    /// <summary>To be called at each moment.</summary>
    /// <param name="node">The name of the node.</param>
    /// <param name="system">One of its actor systems.</param>
    /// <param name="isReading">Whether its process waits for a line of input. An actor may do that for as long as it likes.</param>
    public IEnumerable<HeldValue> On(string node, ExtendedActorSystem system, bool isReading = false)
    {
        var actors = new[] { system.Guardian, ActorTree.Find(system, "/system/sharding") }.OfType<IActorRef>()
            .SelectMany(ActorTree.Unsorted).Where(actor => own.Contains(ActorTree.InstanceOf(actor)?.GetType().Assembly))
            .OrderBy(actor => actor.Path.Depth).ThenBy(actor => actor.Path.Name, StringComparer.Ordinal).ToList();
        var room = system.Settings.HasCluster ? MaxActorsOfMember : MaxActorsOfStandalone;
        foreach (var actor in actors)
        {
            NoticeLongAwait(node, actor, isReading);
        }

        foreach (var actor in actors.Take(room))
        {
            var name = ActorTree.NameOf(actor.Path);
            var fields = FieldsOf(ActorTree.InstanceOf(actor)!, name, depth: 1).Take(MaxFields);
            yield return new(node, "actor", SafeText.Shorten(name, MaxText), string.Join(", ", fields));
        }

        if (actors.Count > room)
        {
            yield return new(node, "actor", $"and {Counted.Of(actors.Count - room, "more actor")}", "");
        }
    }

    /// <summary>A field that only repeats the actor's name is left out. A record of state is shown by its own fields.</summary>
    private static IEnumerable<string> FieldsOf(object holder, string actor, int depth) => holder.GetType()
        .GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly)
        .SelectMany(field => field.GetValue(holder) switch
        {
            string text when text.EndsWith(actor, StringComparison.Ordinal) => [],
            { } value when value is string or Enum or decimal || value.GetType().IsPrimitive =>
                [$"{NameOf(field)} {SafeText.Shorten($"{value}", MaxText)}"],
            { } state when state is not Array && state.GetType().Assembly == holder.GetType().Assembly =>
                depth > 0 ? FieldsOf(state, actor, depth - 1) : [],
            ICollection items => [$"{NameOf(field)} ({items.Count})"],
            _ => [],
        });

    /// <summary>The compiler puts the name of a property or a parameter between angle brackets.</summary>
    private static string NameOf(FieldInfo field) => field.Name.Split('>')[0].TrimStart('<', '_');

    /// <summary>Such an actor holds no thread, so the run goes on, as it would on processes.</summary>
    private void NoticeLongAwait(string node, IActorRef actor, bool isReading)
    {
        var now = EventLoop.Current.Now;
        if (isReading || actor is not ActorRefWithCell { Underlying: ActorCell { TaskScheduler.CurrentMessage: { } message } })
        {
            _awaiting.Remove(actor);
        }
        else if (!_awaiting.TryGetValue(actor, out var known) || known.Message != message)
        {
            _awaiting.AddOrUpdate(actor, new Awaiting(message, now));
        }
        else if ((now - known.Since).TotalSeconds >= LongAwaitSeconds)
        {
            _awaiting.Remove(actor);
            Log.Add(node, "warn", $"[{ActorTree.NameOf(actor.Path)}] Its handler of {message.GetType().Name} has spent the last "
                + $"{LongAwaitSeconds} s in an await or a blocking call, which holds up its mailbox: add a timeout, or use PipeTo.");
        }
    }

    private sealed record Awaiting(object Message, TimeSpan Since);
}
