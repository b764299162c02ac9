using ActorLab.Agent;

namespace ActorLab.Applications;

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
                Find(heard.Event.Subject).Hear(heard);
            }
        }

        foreach (var node in nodes)
        {
            foreach (var manager in node.View?.Singletons ?? [])
            {
                Find(manager.Path).Managers.Add(new Manager(node, manager));
            }

            foreach (var proxy in node.View?.Proxies ?? [])
            {
                var singleton = Find(proxy.Singleton);
                singleton.Buffered = (singleton.Buffered ?? 0) + (proxy.Buffered ?? 0);
            }
        }

        _singletons.RemoveAll(singleton => singleton.Managers.Count == 0 && singleton.Buffered is null);
        var isAnyUnread = Array.Exists(nodes, node => node is { View: null, Life: not ("down" or "starting") });
        return _singletons.ConvertAll(singleton => singleton.Conclude(now, isAnyUnread));
    }

    private Tracked Find(string path)
    {
        var singleton = _singletons.Find(known => known.Path == path);
        if (singleton is null)
        {
            singleton = new Tracked(path);
            _singletons.Add(singleton);
            _singletons.Sort((a, b) => string.CompareOrdinal(b.Path, a.Path)); // the application's own come first
        }

        return singleton;
    }

    private sealed record Manager(AkkaNode Node, ManagerView View);

    private sealed class Tracked(string path)
    {
        private string[] _homes = [];
        private long? _startedAt;
        private long? _seenAt;
        private long? _missingSince;
        private long? _lastGapMillis;

        public string Path => path;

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
            _missingSince = null;
        }

        public SingletonFrame Conclude(long now, bool isAnyUnread)
        {
            var homes = Managers.FindAll(manager => manager.View.Runs);
            var running = homes.FindAll(manager => !manager.Node.IsStale);
            var next = Managers.Find(manager => !manager.Node.IsStale && manager.View.State is "BecomingOldest" or "AcquiringLease");
            if (running.Count > 0 || homes.Exists(manager => manager.Node.Life != "paused"))
            {
                _seenAt = now;
                _missingSince = null;
            }
            else if (now - _seenAt < ClusterWatch.StaleAfterMicros)
            {
                _missingSince ??= now; // a process that is killed or paused reports no stop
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
