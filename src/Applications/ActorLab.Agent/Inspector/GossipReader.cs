using System.Collections;
using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Reads the membership from the cluster's daemon. Gossip is immutable, so the same object gives the same view.</summary>
internal sealed class GossipReader(Akka.Cluster.Cluster cluster, Func<Akka.Actor.Address, string> nameOf)
{
    private object? _gossip;
    private object? _confirmedExits;
    private GossipView _view = new([]);

    public GossipView Read(object? daemon)
    {
        if (cluster.IsTerminated)
        {
            return new GossipView([]);
        }

        var membership = Inspected.Membership.Peek(daemon);
        var gossip = Inspected.LatestGossip.Peek(membership);
        var confirmedExits = Inspected.ConfirmedExits.Peek(daemon) as ImmutableHashSet<UniqueAddress>;
        if (gossip is not null && gossip == _gossip && ReferenceEquals(confirmedExits, _confirmedExits))
        {
            return _view;
        }

        // Akka's object caches what it computes, without a lock, so the questions go to a copy.
        if (Describe(Inspected.CopyMembership.Peek(membership, null, null), gossip, confirmedExits) is not { } view)
        {
            return Published();
        }

        (_gossip, _confirmedExits, _view) = (gossip, confirmedExits, view);
        return view;
    }

    public JoinView? ReadJoining(object? daemon)
    {
        if (Inspected.Seeds.Peek(daemon) is not IEnumerable<Akka.Actor.Address> seeds || !Inspected.SeedProcess.Exists)
        {
            return null;
        }

        var process = ActorTree.InstanceOf(Inspected.SeedProcess.Peek(daemon) as IActorRef);
        var deadline = Inspected.FoundingDeadline.Peek(process) as Deadline;
        return new JoinView([.. seeds.Select(nameOf)], process is not null, deadline is null ? null : Views.MillisUntil(deadline.When));
    }

    /// <summary>What the public API tells, for a version of Akka whose daemon cannot be read.</summary>
    private GossipView Published()
    {
        var state = cluster.State;
        return ViewOf(state.Members, member => !state.Unreachable.Contains(member), state.Leader);
    }

    private GossipView? Describe(object? membership, object? gossip, ImmutableHashSet<UniqueAddress>? confirmedExits)
    {
        if (confirmedExits is null || !Inspected.Leader.Exists
            || Inspected.Members.Peek(gossip) is not IEnumerable<Member> members
            || Inspected.SeenBy.Peek(gossip) is not IEnumerable<UniqueAddress> seenBy
            || SuspicionsIn(Inspected.Reachability.Peek(membership), nameOf) is not { } suspicions)
        {
            return null;
        }

        var view = ViewOf(members, IsReachable, (Inspected.Leader.Peek(membership) as UniqueAddress)?.Address) with
        {
            Version = Inspected.ClockEntries.Peek(Inspected.VectorClock.Peek(gossip)) is IDictionary clock
                ? string.Join('.', clock.Values.Cast<object>())
                : null,
            HasConverged = Inspected.Convergence.Peek(membership, confirmedExits) as bool?,
            SeenBy = [.. seenBy.Select(node => nameOf(node.Address)).Order(StringComparer.Ordinal)],
            Suspicions = [.. suspicions],
        };
        return view.HasConverged == false ? view with { Blockers = [.. BlockersOf(view, confirmedExits)] } : view;

        bool IsReachable(Member member) => member.UniqueAddress.Equals(cluster.SelfUniqueAddress)
            || !suspicions.Exists(suspicion => suspicion.Subject == nameOf(member.Address));
    }

    private GossipView ViewOf(IEnumerable<Member> members, Func<Member, bool> isReachable, Akka.Actor.Address? leader)
    {
        var views = new List<GossipMember>();
        GossipMember? oldest = null;
        foreach (var member in members)
        {
            var view = new GossipMember(
                nameOf(member.Address), member.Address.ToString(), member.UniqueAddress.Uid, member.Status.ToString(), isReachable(member),
                [.. member.Roles.Order(StringComparer.Ordinal)], member.AppVersion?.Version ?? "",
                Inspected.UpNumber.Peek(member) is int upNumber and < int.MaxValue ? upNumber : null);
            views.Add(view);
            if (view.Status is "Up" or "Leaving" && view.UpNumber < (oldest?.UpNumber ?? int.MaxValue))
            {
                oldest = view;
            }
        }

        views.Sort((a, b) => Views.CompareNames(a.Node, b.Node));
        return new GossipView([.. views]) { Leader = leader is null ? null : nameOf(leader), Oldest = oldest?.Node };
    }

    /// <returns>Null if Akka's table cannot be read.</returns>
    public static List<Suspicion>? SuspicionsIn(object? reachability, Func<Akka.Actor.Address, string> nameOf)
    {
        if (Inspected.Observations.Peek(reachability) is not IEnumerable records)
        {
            return null;
        }

        var suspicions = new List<Suspicion>();
        foreach (var record in records)
        {
            if (Inspected.Observer.Peek(record) is not UniqueAddress observer
                || Inspected.Observed.Peek(record) is not UniqueAddress subject
                || Inspected.ObservedStatus.Peek(record)?.ToString() is not { } status)
            {
                return null;
            }

            if (status != "Reachable")
            {
                suspicions.Add(new Suspicion(nameOf(observer.Address), nameOf(subject.Address)));
            }
        }

        suspicions.Sort((a, b) => Views.CompareNames(a.Observer + a.Subject, b.Observer + b.Subject));
        return suspicions;
    }

    /// <summary>Akka says only whether there is convergence. It ignores members that are on their way out, and downed observers.</summary>
    private IEnumerable<Blocker> BlockersOf(GossipView view, ImmutableHashSet<UniqueAddress> confirmedExits)
    {
        var downed = view.Members.Where(member => member.Status == "Down").Select(member => member.Node).ToList();
        foreach (var member in view.Members)
        {
            if (member.Status is "Down" or "Exiting" || confirmedExits.Any(node => nameOf(node.Address) == member.Node))
            {
                continue;
            }

            var isUnreachable = !member.IsReachable
                && Array.Exists(view.Suspicions, suspicion => suspicion.Subject == member.Node && !downed.Contains(suspicion.Observer));
            if (isUnreachable || (member.Status is "Up" or "Leaving" && !view.SeenBy.Contains(member.Node)))
            {
                yield return new Blocker(member.Node, isUnreachable);
            }
        }
    }
}
