using System.Collections.Concurrent;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Reads what an application's processes print: the agents' events, and the few lines that explain an end. Safe for any thread.
/// </summary>
public sealed class ProcessOutput : IDisposable
{
    /// <summary>How .NET begins the lines of an exception that ends a process, and of its causes.</summary>
    private const string Unhandled = "Unhandled exception. ", Inner = " ---> ";

    private readonly ConcurrentDictionary<string, string> _refusals = [];
    private readonly ConcurrentDictionary<string, string> _thrown = [];
    private readonly ConcurrentDictionary<string, LogFiles> _logs = [];
    private readonly ConcurrentDictionary<string, LastWords> _printed = [];
    private readonly DataFolder _folder;
    private readonly Supervisor _supervisor;

    public ProcessOutput(DataFolder folder, Supervisor supervisor, int nodes)
    {
        (_folder, _supervisor) = (folder, supervisor);
        Reports = new(nodes, port => folder.Run.Nodes.FirstOrDefault(node => $"{node.RemotingPort}" == port)?.Name ?? $"port {port}");
        Reports.Logged += Keep;
    }

    public AgentReports Reports { get; }

    /// <summary>What the node's last process refused, or died of; null if it did not say.</summary>
    public string? TroubleOf(string node) => _refusals.GetValueOrDefault(node) ?? _thrown.GetValueOrDefault(node);

    /// <summary>Whether that trouble is one that the lab knows, so that its sentence has the remedy.</summary>
    public bool IsRefused(string node) => _refusals.ContainsKey(node);

    /// <summary>The last lines that the node's last process has printed.</summary>
    public string LastWordsOf(string node) => $"{_printed.GetValueOrDefault(node)}";

    public void Starts(string node)
    {
        _refusals.TryRemove(node, out _);
        _thrown.TryRemove(node, out _);
        _printed.TryRemove(node, out _);
    }

    /// <inheritdoc cref="INodePrograms.Hear"/>
    public string? Hear(string node, string line)
    {
        var at = line.IndexOf(AgentEvent.Mark, StringComparison.Ordinal);
        if (at < 0 || Parse(line[(at + AgentEvent.Mark.Length)..]) is not { } told)
        {
            return HearProgram(node, line);
        }

        Reports.Hear(node, told);
        return HearAgent(node, told) ?? (at > 0 ? line[..at] : null);
    }

    public void Dispose() => _logs.Values.ToList().ForEach(log => log.Dispose());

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

    private string HearProgram(string node, string line)
    {
        _printed.GetOrAdd(node, _ => new()).Add(line);
        if (line.Contains("address already in use", StringComparison.OrdinalIgnoreCase))
        {
            _refusals[node] = "It binds a fixed port of its own, which only one node can have: "
                + "take the port from its configuration, or add the node's number from the variable ACTORLAB_NODE.";
        }
        else if (line.StartsWith(Unhandled, StringComparison.Ordinal))
        {
            _thrown.TryAdd(node, Threw(Unhandled));
        }
        else if (line.StartsWith(Inner, StringComparison.Ordinal) && _thrown.ContainsKey(node))
        {
            _thrown[node] = Threw(Inner);
        }

        return line;

        string Threw(string prefix) => $"It threw {Secrets.Shorten(line[prefix.Length..].TrimEnd('.'), 400)}.";
    }

    /// <returns>A line for the node's output, in words that the supervisor knows; null for none.</returns>
    private string? HearAgent(string node, AgentEvent told)
    {
        switch (told.Kind)
        {
            case AgentEventKind.Refusal:
                _refusals[node] = told.Text;
                return $"{node}{NodeProgram.RefusalWords}{told.Text}";
            case AgentEventKind.ServiceFailed:
                _thrown.TryAdd(node, $"It {Secrets.Shorten(told.Text, 500)}.");
                return null;
            case AgentEventKind.Killed:
                _supervisor.Lives.OrderCrash(node, $"{node} was killed {told.Text}; node start {node} starts it again");
                return null;
            case AgentEventKind.Ending when AgentReports.CauseOf(told.Subject) is { } cause:
                var started = (_supervisor[node].Started?.ToUnixTimeMilliseconds() ?? 0) * 1_000;
                var decision = Reports.Decisions.Where(one => one.At > started && one.Downed.Contains(node))
                    .OrderBy(one => one.By == node).LastOrDefault();
                return told.Subject == "ClusterDowningReason" && decision is not null
                    ? $"{node}{Downing.ByResolver}{decision.Sentence}"
                    : $"{node}{Downing.ByMember}{cause}";
            default:
                return null; // for the reports alone
        }
    }

    private void Keep(LogLine line)
    {
        try
        {
            _logs.GetOrAdd(line.Node, node => new LogFiles(LogFiles.FolderIn(_folder.NodeFolder(node)))).Append(line);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // A full disk costs this line. The pipe must still be read.
        }
    }
}
