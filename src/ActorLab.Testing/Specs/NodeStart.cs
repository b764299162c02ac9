using ActorLab.Cluster;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Persistence.Journal;
using Akka.Persistence.Snapshot;
using Akka.TestKit;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Testing;

/// <summary>Starts the actor systems of a spec, and stops them the hard way.</summary>
internal static class NodeStart
{
    /// <summary>An actor system that remoting can reach, with no roles yet.</summary>
    /// <param name="options">Of the spec.</param>
    /// <param name="config">Of the node.</param>
    /// <param name="output">Takes its log.</param>
    /// <param name="stores">Those of plain actors; null if there are none.</param>
    public static SpecNode.Boot Open(SpecOptions options, NodeConfig config, ITestOutputHelper output, SpecStores? stores)
    {
        var folder = NodeFolder.Open(config);
        try
        {
            Config Hocon(Config? application) => NodeSystem.WithDurableStore(
                SpecHocon.For(config.RemotingPort, options, config.Id, stores, application), Path.Combine(folder.Path, "durable"));
            var application = options.HasApplication
                ? new SpecApplication(options, config.Id, Hocon, new JournalAccess(stores!, config.Id), output)
                : null;
            var system = application?.Services.GetRequiredService<ActorSystem>() ?? ActorSystem.Create(
                NodeSystem.Name, SetupOf(options, config, folder, stores).And(BootstrapSetup.Create().WithConfig(Hocon(null))));
            return new SpecNode.Boot(system, folder, new Kit(system, output)) { Application = application };
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>Joins all to the first. Plain actors care which node is the oldest, so their nodes join one by one.</summary>
    public static async Task Join(IReadOnlyList<SpecNode> nodes, SpecOptions options)
    {
        foreach (var node in nodes)
        {
            node.Cluster.JoinSeedNodes([nodes[0].Address]);
            if (options.IsPlain && !nodes.Any(any => NeedsOthers(any.Cluster.Settings)))
            {
                await Patience.AwaitAssert(() => Assert.True(
                    node.Cluster.SelfMember.Status == Akka.Cluster.MemberStatus.Up || HasFailed(), $"{node} has not joined."));
            }
        }

        bool HasFailed() => nodes.Any(node => node.Started.IsFaulted);

        static bool NeedsOthers(ClusterSettings settings) => settings.MinNrOfMembers > 1 || !settings.MinNrOfMembersOfRole.IsEmpty;
    }

    /// <summary>
    /// As after a power failure: no leave, no hand-over; what waits in mailboxes is lost. A write that the disk had
    /// already begun may yet be done, as with a real disk.
    /// </summary>
    /// <param name="boot">What crashes.</param>
    /// <param name="mayStop">See <see cref="SpecApplication.Crash"/>.</param>
    public static async Task Crash(SpecNode.Boot boot, Func<Type, bool> mayStop)
    {
        Cluster.FileDurableStore.LosePendingWrites(boot.System);
        await (boot.Application?.Crash(() => Kill(boot.System), mayStop) ?? Kill(boot.System));
        boot.Lab?.Dispose();
        boot.Folder.Dispose();
    }

    public static AkkaAddress AddressOf(ActorSystem system) => ((ExtendedActorSystem)system).Provider.DefaultAddress;

    private static ActorSystemSetup SetupOf(SpecOptions options, NodeConfig config, NodeFolder folder, SpecStores? stores)
    {
        if (stores is not null)
        {
            return ActorSystemSetup.Create(new JournalAccess(stores, config.Id));
        }

        if (options.Store != StoreKind.Sqlite)
        {
            return ActorSystemSetup.Create();
        }

        SqliteStore.Check(folder.Path, new JournalOwner(config.LabId, config.Name), folder.Incarnation);
        return ActorSystemSetup.Create(SqliteStore.Setup(folder.Path));
    }

    /// <summary>
    /// With Akka's settings, both <c>Terminate</c> and the end of the cluster's actors run the coordinated shutdown. That runs only once,
    /// so beginning it at its last phase skips the leave and the application's tasks.
    /// </summary>
    private static Task Kill(ActorSystem system)
    {
        if (!system.WhenTerminated.IsCompleted)
        {
            StopStores((ExtendedActorSystem)system);
            _ = CoordinatedShutdown.Get(system).Run(new SpecCrash(), CoordinatedShutdown.PhaseActorSystemTerminate);
            ((ExtendedActorSystem)system).Guardian.Stop();
        }

        return system.WhenTerminated;
    }

    /// <summary>Unlike a real crash, this one runs <c>PostStop</c>. What an actor saves there must not be stored.</summary>
    private static void StopStores(ExtendedActorSystem system)
    {
        foreach (var child in ((ActorRefWithCell)system.SystemGuardian).Children.OfType<ActorRefWithCell>())
        {
            var type = child.Underlying.Props.Type;
            if (type.IsAssignableTo(typeof(SnapshotStore)) || type.IsAssignableTo(typeof(WriteJournalBase)))
            {
                child.Stop();
            }
        }
    }

    private sealed class SpecCrash : CoordinatedShutdown.Reason
    {
        public override int ExitCode => 1;
    }

    /// <summary>
    /// Akka's test kit, without an implicit sender: that is kept in the thread, and a spec has many nodes on each thread.
    /// Nobody disposes of it, as that would take down the system its own way.
    /// </summary>
    private sealed class Kit(ActorSystem system, ITestOutputHelper output) : XunitTestKit(system, output), INoImplicitSender;
}
