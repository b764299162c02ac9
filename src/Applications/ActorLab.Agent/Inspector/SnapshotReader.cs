using Akka.Actor;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Takes the snapshots of one actor system, one at a time. It sends no message, and changes nothing in Akka.</summary>
internal sealed class SnapshotReader
{
    private const string Daemon = "Akka.Cluster.ClusterCoreDaemon";
    private const string Resolver = "Akka.Cluster.SBR.SplitBrainResolver";
    private const string EndpointManager = "Akka.Remote.EndpointManager";
    private const string Proxy = "Akka.Cluster.Tools.Singleton.ClusterSingletonProxy";
    private const string Coordinator = "Akka.Cluster.Sharding.DDataShardCoordinator";
    private const string PersistentCoordinator = "Akka.Cluster.Sharding.PersistentShardCoordinator";
    private const string Journal = "akka.persistence.journal.";
    private const int MaxOfKind = 50;
    private const int MaxMailboxes = 5;

    /// <summary>A browser interprets this code.</summary>
    private static readonly int MailboxesPerSnapshot = OperatingSystem.IsBrowser() ? 10 : 500;

    private readonly ExtendedActorSystem _system;
    private readonly Akka.Cluster.Cluster _cluster;
    private readonly GossipReader _gossip;
    private readonly FailureReader _failures;
    private readonly ResolverReader _resolver;
    private readonly SingletonReader _singletons;
    private readonly ShardingReader _sharding;
    private readonly List<Source> _sources = [];
    private List<IActorRef> _fullest = [];
    private IEnumerator<IActorRef>? _mailboxWalk;
    private NodeSnapshot _last;

    public SnapshotReader(ExtendedActorSystem system, Func<Akka.Actor.Address, string> nameOf, NodeHistory? history)
    {
        _system = system;
        _cluster = Akka.Cluster.Cluster.Get(system);
        var self = nameOf(_cluster.SelfAddress);
        _gossip = new GossipReader(_cluster, nameOf);
        _failures = new FailureReader(_cluster, nameOf);
        _resolver = new ResolverReader(system, nameOf);
        _singletons = new SingletonReader(_cluster.SelfUniqueAddress, NodeOf, history);
        _sharding = new ShardingReader(NodeOf);
        _last = new NodeSnapshot(self, _cluster.SelfUniqueAddress.Uid, 0, SettingsOf(_cluster), new GossipView([]));

        string NodeOf(Akka.Actor.Address address) => address.HasLocalScope ? self : nameOf(address);
    }

    /// <summary>Whether snapshots read this actor.</summary>
    public static bool Reads(IActorRef actor) => KindOf(actor) is not null;

    /// <summary>Searches the tree for the actors to read. Call it after such an actor has started.</summary>
    public void FindSources()
    {
        _sources.Clear();
        FindSources(_system.Provider.RootGuardian);
        _sources.Sort((a, b) => string.CompareOrdinal(a.Path, b.Path));
    }

    public NodeSnapshot Read()
    {
        var daemon = InstanceOf(Daemon);
        var gossip = _gossip.Read(daemon);
        return _last = _last with
        {
            At = Reported.Now,
            Gossip = gossip,
            HasEnded = _cluster.IsTerminated,
            IsShuttingDown = CoordinatedShutdown.Get(_system).ShutdownReason is not null,
            Joining = gossip.Members.Length == 0 && !_cluster.IsTerminated ? _gossip.ReadJoining(daemon) : null,
            Heartbeats = _failures.ReadHeartbeats(),
            Resolver = _resolver.Read(InstanceOf(Resolver)),
            Refused = _failures.ReadRefused(InstanceOf(EndpointManager)) is { } peers ? Views.Reuse(_last.Refused, peers) : _last.Refused,
            Singletons = ReadAll(
                ActorTree.SingletonManager, _last.Singletons, source => _singletons.ReadManager(source.Actor, source.Path, gossip)),
            Proxies = ReadAll(Proxy, _last.Proxies, source => _singletons.ReadProxy(source.Actor)),
            Regions = ReadAll(ActorTree.Region, _last.Regions, source => _sharding.ReadRegion(source.Actor, _last.Regions)),
            Coordinators = ReadAll(Coordinator, _last.Coordinators, source => _sharding.ReadCoordinator(source.Actor, _last.Coordinators)),
            OpenBreakers = ReadAll(Journal, _last.OpenBreakers, source => HasOpenBreaker(source.Actor) ? source.Actor.Path.Name : null),
            Mailboxes = ReadMailboxes(),
        };
    }

    /// <summary>A journal can have any type. It has the name of its section in the settings.</summary>
    private static string? KindOf(IActorRef actor) => ActorTree.TypeOf(actor) switch
    {
        PersistentCoordinator => Coordinator,
        (Daemon or Resolver or EndpointManager or Proxy or Coordinator or ActorTree.SingletonManager or ActorTree.Region) and var type =>
            type,
        _ => actor.Path.Name.StartsWith(Journal, StringComparison.Ordinal) ? Journal : null,
    };

    private static bool HasOpenBreaker(IActorRef journal) =>
        Inspected.JournalBreaker.Peek(ActorTree.InstanceOf(journal)) is Akka.Pattern.CircuitBreaker { IsOpen: true };

    private static SettingsView SettingsOf(Akka.Cluster.Cluster cluster)
    {
        var settings = cluster.Settings;
        var downing = settings.DowningProviderType?.FullName switch
        {
            null or "Akka.Cluster.NoDowning" => "none",
            "Akka.Cluster.AutoDowning" => "auto-down",
            "Akka.Cluster.SBR.SplitBrainResolverProvider" => "resolver",
            var other => other,
        };
        var ofRoles = settings.MinNrOfMembersOfRole.Select(role => new MemberMinimum(role.Value, role.Key));
        return new SettingsView(
            downing, (long)settings.HeartbeatInterval.TotalMilliseconds, settings.FailureDetectorConfig.GetDouble("threshold"),
            RemovalMarginMillisOf(cluster), [new MemberMinimum(settings.MinNrOfMembers), .. ofRoles]);
    }

    private static long RemovalMarginMillisOf(Akka.Cluster.Cluster cluster)
    {
        try
        {
            return (long)cluster.DowningProvider.DownRemovalMargin.TotalMilliseconds;
        }
        catch (Exception)
        {
            return 0; // the downing provider refuses its settings, which ends the cluster, and Akka's log says so
        }
    }

    private void FindSources(IActorRef actor)
    {
        var type = KindOf(actor);
        if (type is not null)
        {
            _sources.Add(new Source(actor, type, actor.Path.ToStringWithoutAddress()));
        }

        if (type != ActorTree.Region)
        {
            foreach (var child in ActorTree.ChildrenOf(actor))
            {
                FindSources(child);
            }
        }
    }

    private object? InstanceOf(string type) => ActorTree.InstanceOf(_sources.Find(source => source.Type == type)?.Actor);

    private T[] ReadAll<T>(string type, T[] earlier, Func<Source, T?> read)
        where T : class
    {
        var views = new List<T>();
        foreach (var source in _sources)
        {
            if (source.Type == type && views.Count < MaxOfKind && read(source) is { } view)
            {
                views.Add(view);
            }
        }

        return Views.Reuse(earlier, views);
    }

    /// <summary>Looks at the mailboxes that were fullest last time, and at the next part of the tree.</summary>
    private MailboxView[] ReadMailboxes()
    {
        _mailboxWalk ??= ActorTree.Unsorted(_system.Provider.RootGuardian).GetEnumerator();
        for (var looked = 0; looked < MailboxesPerSnapshot && _mailboxWalk is not null; looked++)
        {
            if (!_mailboxWalk.MoveNext())
            {
                _mailboxWalk = null;
            }
            else if (ActorTree.QueuedFor(_mailboxWalk.Current) > 0)
            {
                _fullest.Add(_mailboxWalk.Current);
            }
        }

        if (_fullest.Count == 0)
        {
            return [];
        }

        var fullest = _fullest.Distinct().Select(actor => (Actor: actor, Queued: ActorTree.QueuedFor(actor)))
            .Where(mailbox => mailbox.Queued > 0).OrderByDescending(mailbox => mailbox.Queued).Take(MaxMailboxes).ToList();
        _fullest = fullest.ConvertAll(mailbox => mailbox.Actor);
        return [.. fullest.Select(mailbox => new MailboxView(mailbox.Actor.Path.ToStringWithoutAddress(), mailbox.Queued))];
    }

    private sealed record Source(IActorRef Actor, string Type, string Path);
}
