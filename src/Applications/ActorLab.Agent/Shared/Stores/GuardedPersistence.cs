using System.Diagnostics;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Snapshot;

namespace ActorLab.Agent;

/// <summary>
/// Takes the place of <see cref="Persistence.Instance"/>. Every persistent actor asks that for its extension, so a system that has no
/// <see cref="StoreGuard"/> yet gets one here. The base constructor of every store asks it too, so a store that has got round the guard
/// is stopped before its own constructor runs.
/// </summary>
internal sealed class GuardedPersistence : Persistence, IExtensionId
{
    /// <summary>Call it before any code has read <see cref="Persistence.Instance"/>.</summary>
    public static void Install() => AkkaInternals.PersistenceInstance(null) = new GuardedPersistence();

    object IExtensionId.Get(ActorSystem system)
    {
        var stores = LabStores.Find();
        var guard = StoreGuard.Of(system.Settings);
        if (!stores.KeepsJournal && (UnguardedStore(system, guard) ?? (guard is null ? UnguardedQuery() : null)) is { } plugin)
        {
            AgentEvent.Refuse($"Its actor system {system.Name} starts {plugin.Name} before the lab can keep it out of the real database: "
                + $"start it after a call of Persistence.Instance.Apply(system), or {LabStores.UseOwn}.");
        }

        if (guard is null)
        {
            StoreGuard.Require(system.Settings, stores);
        }

        return Get(system);
    }

    /// <summary>Akka names a store's actor after its section.</summary>
    private static Type? UnguardedStore(ActorSystem system, StoreGuard? guard)
    {
        if (InternalCurrentActorCellKeeper.Current is not { Props.Type: { } type } cell || cell.System != system)
        {
            return null;
        }

        var isStore = type.IsSubclassOf(typeof(WriteJournalBase)) || type.IsSubclassOf(typeof(SnapshotStore));
        return isStore && guard?.HasStarted(cell.Self.Path.Name) != true ? type : null;
    }

    /// <summary>A query plug-in that is the first to ask has read its real connection string already.</summary>
    private static Type? UnguardedQuery() => new StackTrace().GetFrames().Select(frame => frame.GetMethod()?.DeclaringType)
        .FirstOrDefault(type => new PluginClass("", type) is { IsQuery: true, AsksItsJournal: false });
}
