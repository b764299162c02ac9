using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Follows each singleton over all nodes: where it runs, and for how long it ran nowhere.</summary>
internal sealed class SingletonTracker
{
    /// <summary>Allows for the error in converting the nodes' clocks.</summary>
    private const long ClockSlackMicros = 250_000;

    private readonly List<Tracked> _singletons = [];

    public List<SingletonFrame> Next(long now, AkkaNode[] nodes, List<Heard> events)
    {
        foreach (var heard in events)
        {
            if (heard.Event.Kind == NodeEvent.Singleton)
            {
                Find(heard.Event.Subject, heard.Event.Role).Hear(heard);
            }
        }

        foreach (var node in nodes)
        {
            foreach (var manager in node.View?.Singletons ?? [])
            {
                Find(manager.Path, manager.Role).Managers.Add(new Manager(node, manager));
            }
        }

        foreach (var node in nodes)
        {
            foreach (var proxy in node.View?.Proxies ?? [])
            {
                // A proxy can find a singleton although only one of the two names a role.
                var managed = _singletons.FindAll(known => known.Path == proxy.Singleton && known.Managers.Count > 0);
                var singleton = managed is [var only] && (proxy.Role is null || only.Role is null)
                    ? only
                    : Find(proxy.Singleton, proxy.Role);
                singleton.Buffered = (singleton.Buffered ?? 0) + (proxy.Buffered ?? 0);
            }
        }

        _singletons.RemoveAll(singleton => singleton.Managers.Count == 0 && singleton.Buffered is null);
        var isAnyUnread = Array.Exists(nodes, node => node is { View: null, Life: not (NodeState.Down or NodeState.Starting) });
        return _singletons.ConvertAll(singleton => singleton.Conclude(now, isAnyUnread));
    }

    private Tracked Find(string path, string? role)
    {
        var singleton = _singletons.Find(known => known.Path == path && known.Role == role);
        if (singleton is null)
        {
            singleton = new Tracked(path, role);
            _singletons.Add(singleton);

            // The application's own come first.
            _singletons.Sort((a, b) => a.Path == b.Path ? string.CompareOrdinal(a.Role, b.Role) : string.CompareOrdinal(b.Path, a.Path));
        }

        return singleton;
    }

    private sealed record Manager(AkkaNode Node, ManagerView View);

    private sealed class Tracked(string path, string? role)
    {
        private string[] _homes = [];
        private HandOverOffer? _offer;
        private long? _startedAt;
        private long? _seenAt;
        private long? _missingSince;
        private long? _lastGapMillis;

        public string Path => path;

        public string? Role => role;

        /// <summary>Collected anew for each frame.</summary>
        public List<Manager> Managers { get; } = [];

        /// <summary>Collected anew for each frame; null without a proxy.</summary>
        public int? Buffered { get; set; }

        public void Hear(Heard heard)
        {
            if (heard.Event.Detail == "stopped")
            {
                _missingSince ??= heard.At;
                return;
            }

            _lastGapMillis = heard.At >= _missingSince ? (heard.At - _missingSince) / 1_000 : null;
            _startedAt = heard.At;
            _offer = null;
            _missingSince = null;
        }

        public SingletonFrame Conclude(long now, bool isAnyUnread)
        {
            var homes = Managers.FindAll(manager => manager.View.Runs);
            var running = homes.FindAll(manager => !manager.Node.IsStale);
            var next = Managers.Find(manager => !manager.Node.IsStale && manager.View.State is "BecomingOldest" or "AcquiringLease");
            if (running.Count > 0 || homes.Exists(manager => manager.Node.Life != NodeState.Paused))
            {
                _seenAt = now;
                _missingSince = null;
            }
            else if (now - _seenAt < ClusterWatch.StaleAfterMicros)
            {
                _missingSince ??= now; // a process that is killed or paused reports no stop
            }

            if (running.Find(manager => manager.View.OffersTo is not null) is { } offering)
            {
                _offer = new HandOverOffer(offering.Node.Name, offering.View.OffersTo!);
            }

            var phase = running switch
            {
                [] when homes.Count > 0 || isAnyUnread => SingletonPhase.Unknown,
                [] => next is null ? SingletonPhase.Missing : SingletonPhase.TakingOver,
                [var only] => only.View.State == "Oldest" ? SingletonPhase.Running : SingletonPhase.HandingOver,
                _ when running.Count(WasSeenSinceLastStart) > 1 => SingletonPhase.Duplicated,
                _ => SingletonPhase.Running,
            };
            _homes = Views.Reuse(_homes, homes.ConvertAll(manager => manager.Node.Name));
            var frame = new SingletonFrame(path, phase, _homes, Buffered ?? 0)
            {
                Role = role,
                Offer = _offer,
                Next = next?.Node.Name,
                MissingSince = _missingSince,
                LastGapMillis = _lastGapMillis,
            };
            Managers.Clear();
            Buffered = null;
            return frame;
        }

        /// <summary>Snapshots are not simultaneous, so a clean hand-over can lie between two of them.</summary>
        private bool WasSeenSinceLastStart(Manager manager) =>
            _startedAt is null || manager.Node.View?.At > _startedAt + ClockSlackMicros;
    }
}
