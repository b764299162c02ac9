using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The record of an application's messages on real processes. It reads each node's part.</summary>
internal sealed class LiveMessages(NodeSurvey survey, NodeClient nodes, bool isOn) : IDisposable
{
    private const int MaxSteps = 200_000, MaxRecentSteps = 3_000, MaxLines = 200;
    private const string Off = "This lab records no messages: start it with lab up --app PATH --messages.";
    private const string Limits = "Not seen on processes: Akka's own messages, mailboxes that the program has chosen, "
        + "and what a task or a timer sends later on a request's behalf, unless that is its answer.";

    private static readonly TimeSpan ReadEvery = TimeSpan.FromMilliseconds(200);

    private readonly SemaphoreSlim _reading = new(1);
    private readonly MergedSteps _merged = new();
    private readonly Dictionary<string, StepFeed> _feeds = [];
    private readonly SortedDictionary<string, string> _gaps = new(StringComparer.Ordinal);
    private readonly List<MessageStep[]> _stretches = [];
    private int _stepCount;
    private long _forgottenUpTo;
    private volatile MessageRecord _record = new([], ActorsState.Empty, _ => NodeState.Starting, 0) { Remark = Limits };

    public bool IsOn => isOn;

    public MessageQueries Queries => new(Read, at => $"{DateTime.UnixEpoch.AddMicroseconds(at).ToLocalTime():HH:mm:ss.fff}");

    public Palette Palette => new("message", "Follow the application's messages, in a lab that was started with --messages.", Queries.All);

    private MessageRecord Record => isOn ? _record : throw new CommandFailed(Off);

    public void Dispose() => _reading.Dispose();

    /// <summary>A node that is killed takes its unread steps with it, so they are read often.</summary>
    public async Task KeepReading(CancellationToken cancellationToken)
    {
        while (isOn)
        {
            await Read(cancellationToken).ConfigureAwait(false);
            await Task.Delay(ReadEvery, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <exception cref="CommandFailed">The lab records no messages.</exception>
    public ActorsFrame FrameOf(ActorsLook look)
    {
        var record = Record;
        var trail = look.Follows == 0 ? null : RequestTrail.Of(look.Follows, record.Stretches);
        var recent = record.Stretches.Reverse().SelectMany(Enumerable.Reverse)
            .TakeWhile(step => record.Now - step.At < ActorsScene.RecentMicros).Take(MaxRecentSteps).Reverse();
        return new ActorsScene(record.State, [.. recent], record.Now) { Trail = trail }.ToFrame(look) with
        {
            Trail = trail is null ? null : record.FrameOf(trail, withAkka: false, current: null),
            Remark = record.Remark,
        };
    }

    /// <inheritdoc cref="FrameOf" path="/exception"/>
    public RecordLine[] Search(string words, WantedSteps which) => [.. Record.Find(words, which).Take(MaxLines)];

    private static NodeState StateOf(NodeInfo node, NodeSteps? answer) => node.Life switch
    {
        NodeLife.Paused => NodeState.Paused,
        NodeLife.Running or NodeLife.Unreachable => answer is null ? NodeState.Silent : NodeState.Running,
        _ => NodeState.Down,
    };

    private async Task<MessageRecord> Read(CancellationToken cancellationToken)
    {
        if (isOn)
        {
            await _reading.WaitAsync(cancellationToken).ConfigureAwait(false);
            try
            {
                Take(await survey.AskAll(Ask, cancellationToken).ConfigureAwait(false));
            }
            finally
            {
                _reading.Release();
            }
        }

        return Record;
    }

    private Task<NodeSteps> Ask(string node, CancellationToken cancellationToken)
    {
        var feed = _feeds.GetValueOrDefault(node);
        return nodes.Read<NodeSteps>(node, $"messages?incarnation={feed?.Incarnation ?? 0}&read={feed?.Read ?? 0}", cancellationToken);
    }

    private void Take(IReadOnlyList<(NodeInfo Node, NodeSteps? Answer)> answers)
    {
        var states = answers.ToDictionary(pair => pair.Node.Name, pair => StateOf(pair.Node, pair.Answer));
        var ended = new List<StepFeed>();
        foreach (var (node, answer) in answers)
        {
            if (_feeds.TryGetValue(node.Name, out var feed)
                && (states[node.Name] == NodeState.Down || (answer?.Incarnation ?? node.Starts) > feed.Incarnation))
            {
                _feeds.Remove(node.Name);
                ended.Add(feed);
            }

            if (answer is not null)
            {
                Queue(node.Name, answer);
            }
        }

        foreach (var feed in ended.OrderBy(feed => feed.UpTo))
        {
            MergeUpTo(feed.UpTo, [.. _feeds.Values, .. ended]);
            _merged.End(feed.Node, feed.UpTo);
        }

        // All nodes read this machine's clock. A later step waits, because its cause may be on a node that was asked a moment earlier.
        var now = answers.Min(pair => pair.Answer?.UpTo) ?? TraceRing.Now;
        MergeUpTo(now, [.. _feeds.Values]);
        var steps = _merged.Cut();
        Keep(steps);
        var actors = _record.State.After(steps, now);
        _record = new MessageRecord([.. _stretches], actors, node => states.GetValueOrDefault(node, NodeState.Down), now)
        {
            Remark = RemarkOn(states),
        };
    }

    private void Queue(string node, NodeSteps answer)
    {
        if (!_feeds.TryGetValue(node, out var feed))
        {
            feed = _feeds[node] = new StepFeed(node, answer.Incarnation);
        }

        if (answer.Failure is { } failure)
        {
            _gaps[node] = $"{node} has stopped recording: {failure}.";
        }
        else if (answer.Skipped > feed.Read)
        {
            _gaps[node] = $"{node} was faster than the lab could read, so steps before {LivePicture.TimeOf(answer.UpTo)} are missing.";
        }

        _merged.Learn(feed, answer.Places);
        Array.ForEach(answer.Steps, feed.Waiting.Enqueue);
        feed.Read = answer.Skipped + answer.Steps.Length;
        feed.UpTo = answer.UpTo;
    }

    private void MergeUpTo(long time, StepFeed[] feeds)
    {
        while (feeds.Where(feed => feed.Waiting.Count > 0).MinBy(feed => feed.Waiting.Peek().At) is { } next
            && next.Waiting.Peek().At <= time)
        {
            _merged.Add(next, next.Waiting.Dequeue());
        }
    }

    private void Keep(MessageStep[] steps)
    {
        if (steps.Length > 0)
        {
            _stretches.Add(steps);
            _stepCount += steps.Length;
        }

        while (_stepCount > MaxSteps)
        {
            _forgottenUpTo = _stretches[0][^1].At;
            _stepCount -= _stretches[0].Length;
            _stretches.RemoveAt(0);
        }
    }

    private string RemarkOn(Dictionary<string, NodeState> states)
    {
        var sentences = states.Where(node => node.Value is NodeState.Paused or NodeState.Silent)
            .Select(node => $"{node.Key} does not answer, so its last steps may be missing.").Concat(_gaps.Values).ToList();
        if (_forgottenUpTo > 0)
        {
            sentences.Add($"The lab has forgotten the messages up to {LivePicture.TimeOf(_forgottenUpTo)}.");
        }

        return string.Join(' ', sentences.Append(Limits));
    }
}
