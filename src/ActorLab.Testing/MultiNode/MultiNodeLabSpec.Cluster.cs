using ActorLab.Core;
using Akka.Cluster;

namespace ActorLab.Testing;

// The helpers of Akka's MultiNodeClusterSpec, for scripts that form the cluster or change its members.
public abstract partial class MultiNodeLabSpec
{
    /// <summary>A node's address, which stays the same when it restarts.</summary>
    protected AkkaAddress GetAddress(NodeId name) => Current.Spec[name].Address;

    /// <summary>
    /// Forms a cluster of these nodes, which the first founds, in a spec without <see cref="SpecOptions.FormsCluster"/>. It is a barrier
    /// for all nodes, also for those that do not join.
    /// </summary>
    protected async Task AwaitClusterUpAsync(params Seq<NodeId> nodes)
    {
        var isMember = IsNode([.. nodes]);
        if (Myself == nodes[0] && Cluster.State.Members.IsEmpty)
        {
            Cluster.Join(Cluster.SelfAddress);
            await AwaitAssertAsync(() => Assert.NotEmpty(Cluster.State.Members));
        }

        await EnterBarrierAsync($"{nodes[0]}-started");
        if (isMember)
        {
            if (Cluster.State.Members.IsEmpty)
            {
                Cluster.Join(GetAddress(nodes[0]));
            }

            await AwaitMembersUpAsync(nodes.Count);
        }

        await EnterBarrierAsync($"{string.Join("-", nodes)}-joined");
    }

    /// <summary>Waits until this node sees exactly this many members, and all of them are Up. The default limit is 25 seconds.</summary>
    protected Task AwaitMembersUpAsync(int count, TimeSpan? timeout = null) => AwaitAssertAsync(
        () => Assert.Equal(Enumerable.Repeat(MemberStatus.Up, count), Cluster.State.Members.Select(member => member.Status)),
        timeout ?? TimeSpan.FromSeconds(25));
}
