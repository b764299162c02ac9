using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Cluster.Crdt;

/// <summary>The commands of the distributed data: they ask replicas of Akka, which are no roles.</summary>
internal static class CrdtCommands
{
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(50);

    public static IReadOnlyList<Command> Commands(ILabNodes lab) =>
    [
        Status(lab),
        .. CrdtOperations.All.Select(kind => Shared(lab, kind)),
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

    /// <summary>All that can be done with one type.</summary>
    private static Command Shared(ILabNodes lab, OperationKind kind) => FormSyntax.Operation(CrdtScenario.Name, kind) with
    {
        GoesOn = "An update that has reached its replica stays, and still spreads to the others.",
        Handler = (c, stopped) =>
        {
            var verb = c.Text("verb");
            if (CrdtOperations.MistakeIn(kind.Name, verb, c.Has) is { } mistake)
            {
                throw new BadInput(mistake);
            }

            return verb == CrdtOperations.Show ? Read(lab, kind.Name, c, stopped) : Update(lab, kind, verb, c, stopped);
        },
    };

    private static async Task Update(ILabNodes lab, OperationKind kind, string verb, CommandContext c, CancellationToken stopped)
    {
        var consistency = Checked(lab, c, "write");
        var call = new CrdtCall(
            verb, Given("key"), Given("by") ?? Given("element") ?? Given("value"), consistency.Text, Durations.Format(consistency.Timeout));
        await Ask(lab, c, HttpMethod.Post, PathOf(kind.Name, c.Text("name")), call, consistency.Timeout, stopped).ConfigureAwait(false);

        string? Given(string name) => OperationSyntax.Arguments(kind, c).GetValueOrDefault(name);
    }

    private static async Task Read(ILabNodes lab, string type, CommandContext c, CancellationToken stopped)
    {
        var consistency = Checked(lab, c, "read");
        var path = $"{PathOf(type, c.Text("name"))}?read={consistency.Text}&timeout={Durations.Format(consistency.Timeout)}";
        await Ask(lab, c, HttpMethod.Get, path, null, consistency.Timeout, stopped).ConfigureAwait(false);
    }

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

    /// <exception cref="BadInput">There is no such consistency, or there are fewer replicas.</exception>
    private static Consistency Checked(ILabNodes lab, CommandContext c, string name)
    {
        try
        {
            return Consistency.Parse(c.TextOrNull(name), Durations.Format(c.Duration("timeout")), lab.Count);
        }
        catch (FormatException e)
        {
            throw new BadInput(e.Message);
        }
    }

    private static string PathOf(string type, string name) => $"crdt/{type}/{Uri.EscapeDataString(name)}";

    /// <summary>Shows what the replica holds then.</summary>
    private static async Task Ask(
        ILabNodes lab, CommandContext c, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped)
    {
        var answer = await lab.Ask(c.NodeOrNull("node"), method, path, body, limit + Slack, stopped).ConfigureAwait(false);
        c.Line(CrdtOperations.TextOf(answer?["value"]));
        if ((string?)answer?["remark"] is { } remark)
        {
            c.Line(remark, Tone.Warn);
        }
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
