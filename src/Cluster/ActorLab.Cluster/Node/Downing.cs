using Akka.Actor;
using Akka.Cluster;

namespace ActorLab.Cluster;

/// <summary>
/// Finds out why this node was marked as down, which ends its process. Only the node that leads the resolver logs the decision, so each
/// node works it out from what it saw at that moment.
/// </summary>
public sealed class Downing(bool hasResolver)
{
    /// <summary>What stands between the node's name and the reason in the last line that it prints.</summary>
    public const string ByResolver = " was ended by the split-brain resolver: ";

    /// <inheritdoc cref="ByResolver"/>
    public const string ByMember = " was ended by the Akka cluster: ";

    /// <summary>One decision marks all its nodes within this time. The resolver waits longer than that after any other change.</summary>
    private static readonly TimeSpan OneDecision = TimeSpan.FromSeconds(1);

    private volatile string? _verdict;

    /// <summary>Completes a sentence that begins with the node's name; null unless it was marked as down.</summary>
    public string? Verdict => _verdict;

    public void Watch(ActorSystem system, IReadOnlyDictionary<NodeId, AkkaAddress> peers) =>
        system.ActorOf(Props.Create(() => new Witness(this, peers)), "downing");

    /// <param name="members">How many members the node knew, itself included.</param>
    /// <param name="lost">Those that were unreachable.</param>
    /// <param name="downed">The other members that were marked as down together with it.</param>
    public string Explain(int members, Set<string> lost, Set<string> downed)
    {
        var (others, ends) = (string.Join(", ", lost), string.Join(", ", lost.Where(downed.Contains)));
        var reached = members - lost.Count;
        return !hasResolver ? $"{ByMember}a member marked it as down"
            : ByResolver + (
                lost.IsEmpty ? "the other members could not reach it for too long, and went on without it"
                : downed.Count == members - 1 ? $"it lost contact with {others}, and no side was safe to keep, so all members end"
                : ends != "" ? $"it lost contact with {ends} while other members reached both, and both ends of such a link end"
                : 2 * reached == members ? $"it lost contact with {others}, half of the {members} members, and the half with the lowest address stays"
                : 2 * reached < members ? $"it lost contact with {others}, and its side had only {reached} of {members} members"
                : $"it lost contact with {others}, and its side was not the one to keep");
    }

    private sealed class Witness(Downing downing, IReadOnlyDictionary<NodeId, AkkaAddress> peers) : UntypedActor
    {
        private readonly AkkaCluster _cluster = AkkaCluster.Get(Context.System);
        private readonly Dictionary<string, TimeSpan?> _downedAt = [];
        private readonly HashSet<string> _lost = [];
        private (Set<string> Members, Set<string> Lost)? _lastView;

        protected override void PreStart() => _cluster.Subscribe(
            Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));

        protected override void OnReceive(object message)
        {
            var now = Context.System.Scheduler.MonotonicClock;
            switch (message)
            {
                case ClusterEvent.MemberDowned { Member: var member }:
                    _downedAt[NameOf(member)] = now;
                    if (member.UniqueAddress == _cluster.SelfUniqueAddress)
                    {
                        // Members that were marked as down earlier no longer counted.
                        var members = _downedAt.Where(one => !(now - one.Value > OneDecision)).Select(one => one.Key).ToSet();
                        _lastView ??= (members, _lost.Where(members.Contains).ToSet());
                    }

                    break;
                case ClusterEvent.MemberRemoved { Member: var member } when _lastView is null:
                    _downedAt.Remove(NameOf(member));
                    _lost.Remove(NameOf(member));
                    break;
                case ClusterEvent.IMemberEvent { Member: var member } when _lastView is null:
                    _downedAt[NameOf(member)] = null;
                    break;
                case ClusterEvent.UnreachableMember { Member: var member }:
                    _lost.Add(NameOf(member));
                    break;
                case ClusterEvent.ReachableMember { Member: var member }:
                    _lost.Remove(NameOf(member));
                    break;
                default:
                    break;
            }

            // Again with each event, because the other nodes of the same decision may be announced after this one.
            if (_lastView is var (all, lost))
            {
                var downed = all.Where(name => _downedAt.GetValueOrDefault(name) is not null).ToSet().Remove(NameOf(_cluster.SelfAddress));
                downing._verdict = downing.Explain(all.Count, lost, downed);
            }
        }

        private string NameOf(Member member) => NameOf(member.Address);

        private string NameOf(AkkaAddress address) => ClusterView.NameOf(address, peers);
    }
}
