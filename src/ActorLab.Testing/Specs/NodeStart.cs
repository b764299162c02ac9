using ActorLab.Cluster;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster;
using Akka.TestKit;
using Akka.TestKit.Xunit2;

namespace ActorLab.Testing;

/// <summary>Starts the actor systems of a spec, and stops them the hard way.</summary>
internal static class NodeStart
{
    /// <summary>An actor system that remoting can reach, with no roles yet.</summary>
    /// <param name="options">Of the spec.</param>
    /// <param name="config">Of the node.</param>
    /// <param name="output">Takes its log.</param>
    /// <param name="events">The journal of plain actors; null if there are none.</param>
    public static SpecNode.Boot Open(SpecOptions options, NodeConfig config, ITestOutputHelper output, SharedEvents? events)
    {
        var folder = NodeFolder.Open(config);
        try
        {
            var hocon = SpecHocon.For(config.RemotingPort, options)
                .WithFallback(PlainActors.SnapshotsIn(Path.Combine(config.DataDir, "..", ".snapshots")));
            var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(hocon));
            if (events is not null)
            {
                setup = setup.And(new SpecJournal.Connection(events, config.Id));
            }
            else if (options.Store == StoreKind.Sqlite)
            {
                SqliteStore.Check(folder.Path, new JournalOwner(config.LabId, config.Name), folder.Incarnation);
                setup = setup.And(SqliteStore.Setup(folder.Path));
            }

            var system = ActorSystem.Create(NodeSystem.Name, setup);
            return new SpecNode.Boot(system, folder, new Kit(system, output));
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
            if (options.Actors is not null && !NeedsOthers(node.Cluster.Settings))
            {
                await Patience.AwaitAssert(() => Assert.Equal(Akka.Cluster.MemberStatus.Up, node.Cluster.SelfMember.Status));
            }
        }

        if (options.Actors is not null)
        {
            await PlainActors.AwaitRegions(nodes.Select(node => node.System));
        }

        static bool NeedsOthers(ClusterSettings settings) => settings.MinNrOfMembers > 1 || !settings.MinNrOfMembersOfRole.IsEmpty;
    }

    /// <summary>
    /// As after a power failure: no leave, no hand-over; what waits in mailboxes is lost. A write that the disk had
    /// already begun may yet be done, as with a real disk.
    /// </summary>
    public static async Task Crash(SpecNode.Boot boot)
    {
        await boot.System.Terminate();
        boot.Lab?.Dispose();
        boot.Folder.Dispose();
    }

    public static AkkaAddress AddressOf(ActorSystem system) => ((ExtendedActorSystem)system).Provider.DefaultAddress;

    /// <summary>
    /// Akka's test kit, without an implicit sender: that is kept in the thread, and a spec has many nodes on each thread.
    /// Nobody disposes of it, as that would take down the system its own way.
    /// </summary>
    private sealed class Kit(ActorSystem system, ITestOutputHelper output) : TestKit(system, output), INoImplicitSender;
}
