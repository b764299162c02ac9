using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Inspection;

namespace ActorLab.Applications;

/// <summary>A moment at which a cluster decides something.</summary>
public enum Moment
{
    /// <summary>A resolver marks members as down.</summary>
    Decision,

    /// <summary>The leader moves a member to another status, or removes it.</summary>
    MemberChange,
    SingletonStart,
}

/// <summary>Makes sense of what an application's agents tell, in real or simulated processes. Safe for any thread.</summary>
/// <param name="nodes">How many there are.</param>
/// <param name="nameOf">The node with a remoting port.</param>
public sealed class AgentReports(int nodes, Func<string, string> nameOf)
{
    private const int MaxKept = 200, MaxDenied = 20, MaxLives = 20_000;

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, SortedDictionary<string, string>> _overrides = [];
    private readonly List<string> _warnings = [];
    private readonly Queue<Decision> _decisions = new();
    private readonly OrderedDictionary<StoredId, string> _stored = [];
    private readonly Queue<(string Node, AgentEvent Told)> _lives = new();
    private Map<string, long> _kills = [];

    /// <summary>Told each decision of a resolver, and once each warning that <see cref="WentOutside"/> is not told.</summary>
    public event Action<string>? Noted;

    /// <summary>Told each warning about an address outside the lab, once.</summary>
    public event Action<string>? WentOutside;

    /// <summary>With the node where it happened.</summary>
    public event Action<Moment, string>? Happened;

    public event Action<LogLine>? Logged;

    /// <inheritdoc cref="AgentEventKind.ActorFailed"/>
    public event Action<AgentEvent>? ActorFailed;

    public NodeJudges Judges { get; } = new();

    /// <summary>What was written to journals, each with the place of a node that wrote it.</summary>
    public IReadOnlyList<KeyValuePair<StoredId, string>> Stored => Locked(() => _stored.ToList());

    /// <summary>How often each node was killed at a write.</summary>
    public Map<string, long> Kills => Locked(() => _kills);

    public IReadOnlyList<string> Warnings => Locked(() => _warnings.ToList());

    /// <summary>Those of the warnings that name an address outside the lab.</summary>
    public IReadOnlyList<string> Outside { get; private set; } = [];

    /// <inheritdoc cref="AgentEventKind.ReachedOut"/>
    public Set<string> ReachedOut { get; private set; } = [];

    /// <summary>The first events of the kind <see cref="AgentEventKind.Denied"/>, one for each subject.</summary>
    public IReadOnlyList<AgentEvent> Denied { get; private set; } = [];

    /// <summary>The first error that is not remoting's, whose attempts fail until a peer listens; null if there has been none.</summary>
    public (long At, string Sentence)? FirstError { get; private set; }

    /// <summary>Why an agent first ended its process; null if none has.</summary>
    public string? Refusal { get; private set; }

    /// <summary>The latest ones, oldest first.</summary>
    public IReadOnlyList<Decision> Decisions => Locked(() => _decisions.ToList());

    /// <summary>The latest starts and ends of entities and singletons.</summary>
    public IReadOnlyList<(string Node, AgentEvent Told)> Lives => Locked(() => _lives.ToList());

    /// <summary>Each setting that the lab changed, with its value, or that of each node where they differ.</summary>
    public IReadOnlyList<(string What, string How)> Overrides =>
        Locked(() => _overrides.Select(setting => (setting.Key, TextOf(setting.Value))).ToList());

    /// <summary>
    /// Why the cluster ends a node, from the subject of <see cref="AgentEventKind.Ending"/>; null if it is not the cause.
    /// </summary>
    public static string? CauseOf(string reason) => reason switch
    {
        "ClusterDowningReason" => "a member marked it as down",
        "ClusterLeavingReason" => "it left",
        "ClusterJoinUnsuccessfulReason" => "it could not join in time",
        _ => null,
    };

    public void Hear(string node, AgentEvent told)
    {
        Judges.Hear(node, told);
        lock (_gate)
        {
            if (told.Kind is AgentEventKind.Started or AgentEventKind.Stopped)
            {
                _lives.Enqueue((node, told));
                if (_lives.Count > MaxLives)
                {
                    _lives.Dequeue();
                }
            }

            switch (told.Kind)
            {
                case AgentEventKind.Override when _overrides.Count < MaxKept:
                    _overrides.TryAdd(told.Subject, new(StringComparer.Ordinal));
                    _overrides[told.Subject][node] = told.Text;
                    break;
                case AgentEventKind.Warning when !_warnings.Contains(told.Text) && _warnings.Count < MaxKept:
                    _warnings.Add(told.Text);
                    if (told.Subject == AgentEvent.Outside)
                    {
                        Outside = [.. Outside, told.Text];
                        WentOutside?.Invoke(told.Text);
                    }
                    else
                    {
                        Noted?.Invoke(told.Text);
                    }

                    break;
                case AgentEventKind.ReachedOut when ReachedOut.Count < MaxKept:
                    ReachedOut = ReachedOut.Add(told.Subject);
                    break;
                case AgentEventKind.Denied when Denied.Count < MaxDenied && Denied.All(one => one.Subject != told.Subject):
                    Denied = [.. Denied, told];
                    Hear(node, new(told.At, AgentEventKind.Warning, AgentEvent.Outside, AllowedEntries.Explain(told)));
                    break;
                case AgentEventKind.Refusal:
                    Refusal ??= $"The lab had to end {node}. {told.Text}";
                    break;
                case AgentEventKind.Killed:
                    _kills = _kills.Set(Twins.PlaceOf(node), _kills.FindOr(Twins.PlaceOf(node), 0) + 1);
                    break;
                case AgentEventKind.Stored:
                    _stored.TryAdd(new(told.Subject, told.Text), Twins.PlaceOf(node));
                    break;
                case AgentEventKind.Started when told.Subject.StartsWith(Reported.Singleton, StringComparison.Ordinal):
                    Happened?.Invoke(Moment.SingletonStart, node);
                    break;
                case AgentEventKind.ActorFailed:
                    ActorFailed?.Invoke(told);
                    break;
                case AgentEventKind.Log:
                    Log(node, told);
                    break;
                default:
                    break; // for the judges, or for whoever watches the process
            }
        }
    }

    private string TextOf(SortedDictionary<string, string> byNode)
    {
        var values = byNode.ToLookup(node => node.Value.Split('\n')[0], node => node.Key);
        var was = string.Join("; ", byNode.Values.Select(text => text.Split('\n')[^1]).Where(old => old.Length > 0).Distinct());
        var now = values.Count == 1 && byNode.Count >= nodes
            ? values.First().Key
            : string.Join(", ", values.Select(same => $"{same.Key} on {string.Join(" and ", same)}"));
        return was.Length == 0 ? now : $"{now} (was {was})";
    }

    private void Log(string node, AgentEvent told)
    {
        if (told.Subject == "error" && !told.Text.Contains("ssociat", StringComparison.Ordinal))
        {
            FirstError ??= (told.At, $"{node} logged an error before any fault: {SafeText.Shorten(told.Text.Split('\n')[0], 300)}");
        }

        if (ResolverWords.Read(node, told.At, told.Text, nameOf) is { Downed.Count: > 0 } decision)
        {
            _decisions.Enqueue(decision);
            _ = _decisions.Count > MaxKept && _decisions.TryDequeue(out _);
            Noted?.Invoke($"{decision.Sentence}.");
            Happened?.Invoke(Moment.Decision, node);
        }
        else if (told.Text.Contains("Leader is moving", StringComparison.Ordinal)
            || told.Text.Contains("Leader is removing", StringComparison.Ordinal))
        {
            Happened?.Invoke(Moment.MemberChange, node);
        }

        Logged?.Invoke(new LogLine(told.At, node, "akka", told.Subject, told.Text));
    }

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
