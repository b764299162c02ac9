using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Asks one node for glimpses, one question at a time, and keeps the last answer for when the node is gone.</summary>
internal sealed class NodeWatch(Supervisor supervisor, NodeClient client, DataFolder folder, string node)
{
    private Task<List<Glimpse>>? _asked;
    private Dictionary<string, Glimpse> _last = [];
    private long _askedAt;
    private int _askedStart;
    private int _answeredStart;
    private bool _isSilent;

    public string Node => node;

    /// <summary>Whether the last <see cref="Collect"/> brought an answer.</summary>
    public bool IsFresh { get; private set; }

    public NodeFrame Frame
    {
        get
        {
            var info = supervisor[node];
            var life = info.Life switch
            {
                NodeLife.Paused => NodeState.Paused,
                NodeLife.Running when _answeredStart != info.Starts && DateTimeOffset.Now - info.Started < TimeSpan.FromMinutes(1) => NodeState.Starting,
                NodeLife.Running => _isSilent ? NodeState.Silent : NodeState.Running,
                NodeLife.Unreachable => NodeState.Silent,
                _ => NodeState.Down,
            };
            return new NodeFrame(node, life, info.Pid, folder.Run.Placement?[node]);
        }
    }

    public Glimpse? Of(ScenarioPlan plan) => _last.GetValueOrDefault(plan.Label);

    public Task Ask(CancellationToken stopped)
    {
        if (_asked is null && supervisor[node] is { Life: NodeLife.Running } info)
        {
            (_askedStart, _askedAt) = (info.Starts, Stopwatch.GetTimestamp());
            _asked = client.Glimpses(node, onlyChanges: !_isSilent && _answeredStart == _askedStart, stopped);
        }

        return _asked ?? Task.CompletedTask;
    }

    /// <returns>Whether a state changed or an operation ended.</returns>
    public bool Collect()
    {
        IsFresh = false;
        if (_asked is not { IsCompleted: true } asked)
        {
            _isSilent |= _asked is not null && Stopwatch.GetElapsedTime(_askedAt) > NodeClient.AnswerLimit;
            return false;
        }

        (_asked, IsFresh, _isSilent) = (null, asked.IsCompletedSuccessfully, !asked.IsCompletedSuccessfully);
        if (_isSilent)
        {
            return false;
        }

        _answeredStart = _askedStart;
        _last = asked.Result.ToDictionary(one => one.Label, one => one with { Rows = one.Rows ?? _last.GetValueOrDefault(one.Label)?.Rows });
        return asked.Result.Exists(one => one.Rows is not null || one.Activity.Operations.Count > 0);
    }
}
