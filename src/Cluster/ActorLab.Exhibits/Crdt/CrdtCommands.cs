using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Cluster.Crdt;

/// <summary>The commands of the distributed data: they ask replicas of Akka, which are no roles.</summary>
internal static class CrdtCommands
{
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(50);

    public static IReadOnlyList<Command> Commands(ILabNodes lab) =>
    [
        Status(lab),
        .. new ReplicaCommands(() => lab.Count, (request, stopped) => Ask(lab, request, stopped)).All,
        Watch(lab),
    ];

    private static Parameter Name() => Parameter.Text("name", "its name; the first write creates it", 100);

    private static Command Status(ILabNodes lab) => FormSyntax.Status(CrdtScenario.Name) with
    {
        Handler = async (c, stopped) => c.Table(
            ["node", "state", "replica"],
            (await lab.ReadAll<NodeStatus>("status", stopped).ConfigureAwait(false)).Select(one => new Cell[]
            {
                Cell.Strong(one.Node), one.Life,
                one.Answer?.Scenarios.Any(known => known.Name == CrdtScenario.Name) == true ? Cell.Good("runs") : Cell.Dim("does not run"),
            })),
    };

    private static Command Watch(ILabNodes lab) => new("watch", "Shows what every replica holds as it changes, and how long they took to agree.")
    {
        Parameters =
        [
            Parameter.Choice("type", "of what", [.. SharedType.All.Select(type => type.Name)]),
            Name(),
            Parameter.Duration("for", "how long; until Ctrl-C if omitted").AsSwitch(),
        ],
        Example = "crdt watch counter likes",
        Handler = (c, stopped) => Follow(lab, c, stopped),
    };

    private static string PathOf(string type, string name) => $"crdt/{type}/{Uri.EscapeDataString(name)}";

    private static async Task<CrdtAnswer> Ask(ILabNodes lab, ReplicaRequest request, CancellationToken stopped)
    {
        var (node, type, name, consistency, update) = request;
        var query = update is null ? $"?read={consistency.Text}&timeout={Durations.Format(consistency.Timeout)}" : "";
        var method = update is null ? HttpMethod.Get : HttpMethod.Post;
        var answer = await lab.Ask(node, method, PathOf(type, name) + query, update, consistency.Timeout + Slack, stopped)
            .ConfigureAwait(false);
        return new CrdtAnswer(Done: true, answer?["value"], (string?)answer?["remark"] ?? "");
    }

    /// <summary>Looks until it is stopped; when replicas that differed agree, says how long that took.</summary>
    private static async Task Follow(ILabNodes lab, CommandContext c, CancellationToken stopped)
    {
        var (path, began) = (PathOf(c.Text("type"), c.Text("name")), Stopwatch.GetTimestamp());
        var (last, convergence) = ("", new Convergence());
        while (c.DurationOrNull("for") is not { } limit || Stopwatch.GetElapsedTime(began) < limit)
        {
            var answers = await lab.ReadAll<JsonObject>(path, stopped).ConfigureAwait(false);
            var shown = answers.Select(one => one.Answer is null ? "-" : CrdtOperations.TextOf(one.Answer["value"])).ToList();
            var differ = shown.Where(text => text != "-").Distinct().Count() > 1;
            if (string.Join("\n", shown) is var now && now != last)
            {
                last = now;
                c.Line($"{Stopwatch.GetElapsedTime(began).TotalSeconds,7:0.00} s  ", Cell.Strong(""), [.. answers.Zip(shown, (one, text) =>
                    new Cell($"{one.Node} {SafeText.Shorten(text, 60)}   ", one.Answer is null ? Tone.Dim : differ ? Tone.Warn : Tone.Good))]);
            }

            var isSilent = answers.Any(one => one.Answer is null);
            if (convergence.See(DateTimeOffset.Now, isSilent && !differ ? null : differ, lab.AnyLinkIsCut, lab.FaultsChangedAt) is { } phrase)
            {
                c.Say(Cell.Good($"          {phrase}"));
            }

            await Task.Delay(Look, stopped).ConfigureAwait(false);
        }
    }
}
