using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>trace</c>: every turn, message and timer of the nodes.</summary>
internal sealed class TracePalette(Supervisor supervisor, NodeSurvey survey, NodeClient client, DataFolder folder)
{
    public Palette Palette => new("trace", "What the roles of the nodes did: turns, messages, timers.",
    [
        new Command("tail", "Shows the end of a node's trace, without heartbeats.")
        {
            Parameters =
            [
                Parameter.Node("node", "whose trace; all running nodes, one after the other, if omitted").AsSwitch(),
                Parameter.Integer("lines", "how many lines per node").AsSwitch().Between(1, 10_000).Or(20),
                Parameter.Text("scenario", "only this scenario's events, plus node crashes and restarts", 100).AsSwitch(),
                Parameter.Flag("follow", "keep printing until Ctrl-C; needs --node"),
                Parameter.Flag("heartbeats", "also show heartbeats and their replies"),
            ],
            Example = "trace tail --node=n1 --follow",
            TimeLimit = TimeSpan.FromHours(1),
            Handler = Handlers.OrFailed(Tail),
        },
        new Command("save", "Saves the running nodes' traces, with node starts and stops, as JSON lines in the lab's folder.")
        {
            Parameters =
            [
                Parameter.Text("file", "a file name without a folder, such as split.ndjson"),
                Parameter.Text("scenario", "only this scenario's events, plus node crashes and restarts", 100).AsSwitch(),
            ],
            Example = "trace save split.ndjson",
            Handler = Save,
        },
    ]);

    private async Task Tail(CommandContext c, CancellationToken stopped)
    {
        var named = c.NodeOrNull("node");
        var follow = c.Flag("follow");
        if (follow && named is null)
        {
            throw new BadInput("--follow needs one node: add --node=n1.");
        }

        var lines = (int)c.Integer("lines");
        foreach (var node in named is null ? survey.Running : [survey.Asked(named)])
        {
            var last = new Queue<TraceLine>();
            var filter = c.Flag("heartbeats") ? null : new HeartbeatFilter();
            var newest = -1L;
            await foreach (var line in NodeTraces.All(client, node, ScenarioOf(c), stopped).ConfigureAwait(false))
            {
                newest = line.Index;
                if (filter?.Hides(line) == true)
                {
                    continue;
                }

                last.Enqueue(line);
                if (last.Count > lines)
                {
                    last.Dequeue();
                }
            }

            foreach (var line in last)
            {
                Show(c, node, line);
                await c.Room(stopped).ConfigureAwait(false);
            }

            if (last.Count == 0 && newest >= 0)
            {
                c.Line($"{node}: nothing but heartbeats; --heartbeats shows them", Tone.Dim);
            }

            if (follow)
            {
                await Follow(c, node, newest, filter, stopped).ConfigureAwait(false);
            }
        }
    }

    private async Task Follow(CommandContext c, string node, long after, HeartbeatFilter? filter, CancellationToken stopped)
    {
        await foreach (var line in client.Trace(node, after, NodeTraces.Page, follow: true, stopped).ConfigureAwait(false))
        {
            if (NodeTraces.Wanted(ScenarioOf(c), line) && filter?.Hides(line) != true)
            {
                Show(c, node, line);
                await c.Room(stopped).ConfigureAwait(false);
            }
        }
    }

    private static string? ScenarioOf(CommandContext c) => c.TextOrNull("scenario") is { } name ? Aliases.Scenario(name) : null;

    private static void Show(CommandContext c, string node, TraceLine line) => c.Line(
        Cell.Dim($"{TimeOf(line):HH:mm:ss.ffffff}  {$"{node}:{line.Index}",-9} "),
        Cell.Dim($"{line.Scenario,-6} "),
        $"{line.Where,-10} ",
        Cell.Strong($"{line.Kind,-9} "),
        $"{(line.Peer is null ? "" : line.Kind == "send" ? $"to {line.Peer}  " : $"from {line.Peer}  ")}{SafeText.Shorten(line.Text, 240)}");

    private static DateTime TimeOf(TraceLine line) => DateTime.UnixEpoch.AddMicroseconds(line.At).ToLocalTime();

    private async Task Save(CommandContext c, CancellationToken stopped)
    {
        var path = folder.TraceFile(c.Text("file"));
        if (File.Exists(path))
        {
            throw new CommandFailed($"{path} already exists: name another file.");
        }

        try
        {
            var (counts, silent) = await SaveAll(c, path, stopped).ConfigureAwait(false);
            c.Line(Saved(path, counts, silent));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new CommandFailed(Remove(path)
                ? $"The traces could not be written to {path}, and what was written is removed: {e.Message}"
                : $"The traces could not be written to {path} in full: {e.Message}");
        }
    }

    /// <exception cref="CommandFailed">Not all nodes answered to the end.</exception>
    internal static string Saved(string path, IReadOnlyList<string> counts, IReadOnlyList<string> silent)
    {
        var saved = $"saved in {path}: {(counts.Count == 0 ? "no" : string.Join(", ", counts))} lines";
        return silent.Count == 0 ? saved : throw new CommandFailed($"The trace of {string.Join(", ", silent)} is missing or ends early; {saved}.");
    }

    /// <returns>How many lines each node gave, and who did not answer to the end.</returns>
    private async Task<(List<string> Counts, List<string> Silent)> SaveAll(CommandContext c, string path, CancellationToken stopped)
    {
        var counts = new List<string>();
        var silent = new List<string>();
        await using var file = new StreamWriter(path);
        foreach (var node in survey.Running)
        {
            c.Progress($"saving the trace of {node}");
            var count = 0;
            try
            {
                await foreach (var line in NodeTraces.All(client, node, ScenarioOf(c), stopped).ConfigureAwait(false))
                {
                    await file.WriteLineAsync(JsonSerializer.Serialize(line, NodeJson.Options).AsMemory(), stopped).ConfigureAwait(false);
                    count++;
                }

                counts.Add($"{node} {count}");
            }
            catch (NodeSilent e)
            {
                c.Line(e.Message, Tone.Warn);
                silent.Add(node);
            }
        }

        await SaveLives(file, stopped).ConfigureAwait(false);
        await file.FlushAsync(stopped).ConfigureAwait(false);
        return (counts, silent);
    }

    /// <summary>
    /// What happened to the processes of all nodes, also of those that are down. It comes behind the traces, so that its numbers, which
    /// begin at 0, are taken for those of a trace of its own.
    /// </summary>
    private async Task SaveLives(StreamWriter file, CancellationToken stopped)
    {
        foreach (var line in supervisor.Names.SelectMany(supervisor.Lives.Of))
        {
            await file.WriteLineAsync(JsonSerializer.Serialize(line, NodeJson.Options).AsMemory(), stopped).ConfigureAwait(false);
        }
    }

    /// <summary>A half of a trace would pass for a whole one.</summary>
    private static bool Remove(string path)
    {
        try
        {
            File.Delete(path);
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
