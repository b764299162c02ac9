using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Reads what an application's processes print: the agents' events, and the few lines that explain an end. Safe for any thread.
/// </summary>
internal sealed class AgentReports(DataFolder folder, Supervisor supervisor) : IDisposable
{
    private const int MaxKept = 200;

    /// <summary>How .NET begins the lines of an exception that ends a process, and of its causes.</summary>
    private const string Unhandled = "Unhandled exception. ", Inner = " ---> ";

    private readonly Lock _gate = new();
    private readonly OrderedDictionary<string, SortedDictionary<string, string>> _overrides = [];
    private readonly List<string> _warnings = [];
    private readonly Queue<Decision> _decisions = new();
    private readonly Dictionary<string, string> _troubles = [];
    private readonly Dictionary<string, LogFiles> _logs = [];
    private Map<string, long> _kills = [];

    /// <summary>Told each warning once, and each decision of a resolver, as a sentence.</summary>
    public event Action<string>? Noted;

    public Residences Residences { get; } = new();

    /// <summary>How often each node was killed at a write.</summary>
    public Map<string, long> Kills => Locked(() => _kills);

    public IReadOnlyList<string> Warnings => Locked(() => _warnings.ToList());

    /// <summary>The first error that is not remoting's, whose attempts fail until a peer listens; null if there has been none.</summary>
    public (long At, string Sentence)? FirstError { get; private set; }

    /// <summary>The latest ones, oldest first.</summary>
    public IReadOnlyList<Decision> Decisions => Locked(() => _decisions.ToList());

    /// <summary>Each setting that the lab changed, with its value, or that of each node where they differ.</summary>
    public IReadOnlyList<(string What, string How)> Overrides =>
        Locked(() => _overrides.Select(setting => (setting.Key, TextOf(setting.Value))).ToList());

    /// <summary>What the node's last process refused, or died of; null if it did not say.</summary>
    public string? TroubleOf(string node) => Locked(() => _troubles.GetValueOrDefault(node));

    public void Starts(string node) => Locked(() => _troubles.Remove(node));

    /// <inheritdoc cref="INodePrograms.Hear"/>
    public string? Hear(string node, string line)
    {
        var at = line.IndexOf(AgentEvent.Mark, StringComparison.Ordinal);
        if (at < 0 || Parse(line[(at + AgentEvent.Mark.Length)..]) is not { } told)
        {
            return Locked(() => HearProgram(node, line));
        }

        Residences.Hear(node, told);
        return Locked(() => HearAgent(node, told)) ?? (at > 0 ? line[..at] : null);
    }

    public void Dispose() => Locked(() => _logs.Values.ToList()).ForEach(log => log.Dispose());

    private static AgentEvent? Parse(string json)
    {
        try
        {
            return AgentJson.Read<AgentEvent>(json);
        }
        catch (JsonException)
        {
            return null; // the program wrote into the middle of it
        }
    }

    private string TextOf(SortedDictionary<string, string> byNode)
    {
        var values = byNode.ToLookup(node => node.Value.Split('\n')[0], node => node.Key);
        var was = string.Join("; ", byNode.Values.Select(text => text.Split('\n')[^1]).Where(old => old.Length > 0).Distinct());
        var now = values.Count == 1 && byNode.Count == supervisor.Names.Count
            ? values.First().Key
            : string.Join(", ", values.Select(same => $"{same.Key} on {string.Join(" and ", same)}"));
        return was.Length == 0 ? now : $"{now} (was {was})";
    }

    private string HearProgram(string node, string line)
    {
        if (line.Contains("address already in use", StringComparison.OrdinalIgnoreCase))
        {
            _troubles[node] = "It binds a fixed port of its own, which only one node can have: "
                + "take the port from its configuration, or add the node's number from the variable ACTORLAB_NODE.";
        }
        else if (line.StartsWith(Unhandled, StringComparison.Ordinal))
        {
            _troubles.TryAdd(node, Threw(Unhandled));
        }
        else if (line.StartsWith(Inner, StringComparison.Ordinal) && _troubles.GetValueOrDefault(node)?.StartsWith("It threw") == true)
        {
            _troubles[node] = Threw(Inner);
        }

        return line;

        string Threw(string prefix) => $"It threw {SafeText.Shorten(line[prefix.Length..].TrimEnd('.'), 400)}.";
    }

    /// <returns>A line for the node's output, in words that the supervisor knows; null for none.</returns>
    private string? HearAgent(string node, AgentEvent told)
    {
        switch (told.Kind)
        {
            case AgentEventKind.Refusal:
                _troubles[node] = told.Text;
                return $"{node}{NodeProgram.RefusalWords}{told.Text}";
            case AgentEventKind.Override when _overrides.Count < MaxKept:
                _overrides.TryAdd(told.Subject, new(StringComparer.Ordinal));
                _overrides[told.Subject][node] = told.Text;
                return null;
            case AgentEventKind.Warning when !_warnings.Contains(told.Text) && _warnings.Count < MaxKept:
                _warnings.Add(told.Text);
                Noted?.Invoke(told.Text);
                return null;
            case AgentEventKind.Killed:
                _kills = _kills.Set(node, _kills.FindOr(node, 0) + 1);
                supervisor.Lives.OrderCrash(node, $"{node} was killed {told.Text}; node start {node} starts it again");
                return null;
            case AgentEventKind.Log:
                Log(node, told);
                return null;
            case AgentEventKind.Ending:
                return EndOf(node, told.Subject);
            default:
                return null; // for the residences
        }
    }

    /// <summary>Null for an end that the cluster did not cause.</summary>
    private string? EndOf(string node, string reason)
    {
        var started = (supervisor[node].Started?.ToUnixTimeMilliseconds() ?? 0) * 1_000;
        return reason switch
        {
            "ClusterDowningReason" => _decisions.Where(one => one.At > started && one.Downed.Contains(node))
                .OrderBy(one => one.By == node).LastOrDefault() is { } decision
                ? $"{node}{Downing.ByResolver}{decision.Sentence}"
                : $"{node}{Downing.ByMember}a member marked it as down",
            "ClusterLeavingReason" => $"{node}{Downing.ByMember}it left",
            "ClusterJoinUnsuccessfulReason" => $"{node}{Downing.ByMember}it could not join in time",
            _ => null,
        };
    }

    private void Log(string node, AgentEvent told)
    {
        if (told.Subject == "error" && !told.Text.Contains("ssociat", StringComparison.Ordinal))
        {
            FirstError ??= (told.At, $"{node} logged an error before any fault: {SafeText.Shorten(told.Text.Split('\n')[0], 300)}");
        }

        if (ResolverWords.Read(node, told.At, told.Text, NameOf) is { Downed.Count: > 0 } decision)
        {
            _decisions.Enqueue(decision);
            _ = _decisions.Count > MaxKept && _decisions.TryDequeue(out _);
            Noted?.Invoke($"{decision.Sentence}.");
        }

        try
        {
            var log = _logs.GetValueOrDefault(node) ?? (_logs[node] = new LogFiles(LogFiles.FolderIn(folder.NodeFolder(node))));
            log.Append(new LogLine(told.At, node, "akka", told.Subject, told.Text));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full disk costs this line. The pipe must still be read.
        }
    }

    private string NameOf(string port) => folder.Run.Nodes.FirstOrDefault(node => $"{node.RemotingPort}" == port)?.Name ?? $"port {port}";

    private T Locked<T>(Func<T> read)
    {
        lock (_gate)
        {
            return read();
        }
    }
}
