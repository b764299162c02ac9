using System.Collections.Immutable;
using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;
using Status = Akka.Cluster.MemberStatus;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Reads a node's split-brain resolver: its countdowns, what it would decide, and the facts on which that rests.</summary>
internal sealed class ResolverReader(ActorSystem system, Func<Akka.Actor.Address, string> nameOf)
{
    private readonly string _strategyName =
        system.Settings.Config.GetString("akka.cluster.split-brain-resolver.active-strategy", "").ToLowerInvariant();

    private ResolverView? _idle;
    private (object? Members, object? Unreachable, object? Reachability, object? SeenBy) _decidedFrom;
    private (string? Decision, ResolverCase? Case) _decided;

    public ResolverView? Read(object? resolver)
    {
        if (Inspected.Strategy.Peek(resolver) is not { } strategy
            || Inspected.StableAfter.Peek(resolver) is not TimeSpan stableAfter
            || Inspected.IsResponsible.Peek(resolver) is not bool isResponsible)
        {
            return null;
        }

        if (_idle?.IsResponsible != isResponsible)
        {
            _idle = new ResolverView(_strategyName, (long)stableAfter.TotalMilliseconds, isResponsible)
            {
                Role = Inspected.StrategyRole.Peek(strategy) is string { Length: > 0 } role ? role : null,
            };
        }

        if (Inspected.Unreachable.Peek(strategy) is not ImmutableHashSet<UniqueAddress> { IsEmpty: false }
            || Inspected.StableDeadline.Peek(resolver) is not Deadline deadline)
        {
            return _idle;
        }

        // Akka counts a downed member as unreachable until it is removed. Its decision about such a member mostly downs nobody.
        var (decision, facts) = DecisionOf(strategy);
        return facts is { Downs: [] } ? _idle : _idle with
        {
            DecidesInMillis = Views.MillisUntil(deadline.When),
            DownsAllInMillis = UnstableInMillis(resolver, stableAfter),
            WouldDecide = decision,
            Case = facts,
        };
    }

    private static long? UnstableInMillis(object? resolver, TimeSpan stableAfter)
    {
        var changes = Inspected.Changes.Peek(resolver);
        return Inspected.ChangeCount.Peek(changes) is > 0L
            && Inspected.FirstChange.Peek(changes) is DateTime first
            && Inspected.UnstableAfter.Peek(resolver) is TimeSpan { Ticks: > 0 } margin
                ? Views.MillisUntil(first + stableAfter + margin)
                : null;
    }

    /// <summary>A strategy changes its own fields while it works out whom to down, so the questions go to a copy.</summary>
    private (string? Decision, ResolverCase? Case) DecisionOf(object strategy)
    {
        var copy = AkkaInternals.CopyOf(strategy);
        var inputs = (Inspected.AllMembers.Peek(copy), Inspected.Unreachable.Peek(copy),
            Inspected.StrategyReachability.Peek(copy), Inspected.StrategySeenBy.Peek(copy));
        if (inputs != _decidedFrom)
        {
            var decision = Inspected.Decide.Peek(copy);
            _decidedFrom = inputs;
            _decided = (decision?.GetType().Name, decision is null ? null : CaseOf(copy, decision));
        }

        return _decided;
    }

    private ResolverCase? CaseOf(object strategy, object decision)
    {
        if (!Inspected.NodesToDown.Exists
            || Inspected.AllMembers.Peek(strategy) is not IEnumerable<Member> members
            || Inspected.CountedMembers.Peek(strategy) is not IEnumerable<Member> counted
            || Inspected.Unreachable.Peek(strategy) is not ImmutableHashSet<UniqueAddress> unreachable
            || Inspected.IndirectlyConnected.Peek(strategy) is not IEnumerable<UniqueAddress> indirect
            || Inspected.StrategySeenBy.Peek(strategy) is not IEnumerable<Akka.Actor.Address> seenBy
            || GossipReader.SuspicionsIn(Inspected.StrategyReachability.Peek(strategy), nameOf) is not { } suspicions)
        {
            return null;
        }

        // If this throws, the resolver downs all members.
        var downs = Inspected.NodesToDown.Peek(strategy, decision) as IEnumerable<UniqueAddress>
            ?? members.Where(member => member.Status is not (Status.Down or Status.Exiting)).Select(AddressOf);
        var changing = members.Where(member => member.Status is Status.Joining or Status.WeaklyUp or Status.Leaving
            && (_idle!.Role is not { } role || member.HasRole(role)));
        return new ResolverCase(NamesOf(downs), NamesOf(counted.Select(AddressOf)), NamesOf(unreachable))
        {
            First = counted.FirstOrDefault() is { } first ? nameOf(first.Address) : null,
            Changing = NamesOf(changing.Select(AddressOf)),
            IndirectlyConnected = NamesOf(indirect),
            Suspicions = [.. suspicions],
            SeenBy = [.. seenBy.Select(nameOf).Order(StringComparer.Ordinal)],
            QuorumSize = Inspected.QuorumSize.Peek(strategy) as int?,
            DownIfAlone = Inspected.DownIfAlone.Peek(strategy) is true,
        };

        static UniqueAddress AddressOf(Member member) => member.UniqueAddress;
    }

    private string[] NamesOf(IEnumerable<UniqueAddress> nodes)
    {
        string[] names = [.. nodes.Select(node => nameOf(node.Address))];
        Array.Sort(names, Views.CompareNames);
        return names;
    }
}
