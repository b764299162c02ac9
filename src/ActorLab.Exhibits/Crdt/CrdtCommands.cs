using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>The commands of the distributed data: they ask replicas of Akka, which are no roles.</summary>
internal static class CrdtCommands
{
    private const string Show = "show";
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(50);

    public static IReadOnlyList<Command> Commands(ILabNodes lab) =>
    [
        Status(lab),
        Shared(lab, "counter", "A PNCounter; add a negative number to subtract.", "add likes 1", [Number()], ("add", 1)),
        Shared(lab, "gcounter", "A GCounter, which only grows.", "add visits 1", [Number()], ("add", 1)),
        Shared(lab, "set", "An ORSet; removing takes out what this replica has seen added.", "add cart milk", [Value("element")], ("add", 1), ("remove", 1)),
        Shared(lab, "register", "An LWWRegister: the last writer wins.", "put title hello", [Value("value")], ("put", 1)),
        Shared(lab, "map", "An LWWDictionary.", "put phones ann 123", [Value("key"), Value("value")], ("put", 2), ("remove", 1)),
        Shared(lab, "multimap", "An ORMultiValueDictionary: a set for each key.", "add tags post red", [Value("key"), Value("element")], ("add", 2), ("remove", 1)),
        Watch(lab),
    ];

    private static Parameter Name() => Parameter.Text("name", "its name; the first write creates it", 100);

    private static Parameter Number() =>
        Parameter.Integer("by", "how much").Between(-SharedType.MostAdded, SharedType.MostAdded).Optional();

    private static Parameter Value(string name) => Parameter.Text(name, "any text", SharedType.MostBytes).OrEmpty().Optional();

    private static Command Status(ILabNodes lab) => new("status", "Which nodes have a replica.")
    {
        Example = "crdt status",
        Handler = async (c, stopped) => c.Table(
            ["node", "state", "replica"],
            (await lab.ReadAll<NodeStatus>("status", stopped).ConfigureAwait(false)).Select(one => new Cell[]
            {
                Cell.Strong(one.Node), one.Life,
                one.Answer?.Scenarios.Any(known => known.Name == CrdtScenario.Name) == true ? Cell.Good("runs") : Cell.Dim("does not run"),
            })),
    };

    /// <summary>All that can be done with one type.</summary>
    /// <param name="lab">The lab.</param>
    /// <param name="type">One of <see cref="SharedType"/>.</param>
    /// <param name="summary">One sentence.</param>
    /// <param name="example">Behind the type.</param>
    /// <param name="own">What updates take behind the name.</param>
    /// <param name="updates">Which there are, and how many of these each takes.</param>
    private static Command Shared(
        ILabNodes lab, string type, string summary, string example, Parameter[] own, params (string Name, int Takes)[] updates) => new(type, summary)
        {
            Parameters =
            [
                Parameter.Choice("verb", "what to do", [.. updates.Select(update => update.Name), Show]),
                Name(),
                .. own,
                Parameter.Node("node", "the replica to ask; the first running one if omitted").AsSwitch(),
                Parameter.Text("write", "for an update: how many replicas must confirm: local, a number such as 2, majority, all", 20).AsSwitch(),
                Parameter.Text("read", "for show: how many replicas to read: local, a number such as 2, majority, all", 20).AsSwitch(),
                Parameter.Duration("timeout", "how long to wait for other replicas").AsSwitch()
                    .Between(TimeSpan.FromMilliseconds(10), Consistency.MostTimeout).Or(Consistency.DefaultTimeout),
            ],
            Example = $"crdt {type} {example}",
            GoesOn = "An update that has reached its replica stays, and still spreads to the others.",
            Handler = (c, stopped) =>
            {
                var verb = c.Text("verb");
                Require(c, $"{type} {verb}", own, updates.FirstOrDefault(update => update.Name == verb).Takes);
                return verb == Show ? Read(lab, type, c, stopped) : Update(lab, type, verb, own, c, stopped);
            },
        };

    /// <exception cref="BadInput">Something is missing, or too much.</exception>
    private static void Require(CommandContext c, string what, Parameter[] own, int takes)
    {
        var (reads, other) = what.EndsWith(Show, StringComparison.Ordinal) ? (true, "write") : (false, "read");
        if (c.Has(other))
        {
            throw new BadInput($"crdt {what} {(reads ? "reads: it takes --read" : "writes: it takes --write")}, not --{other}.");
        }

        foreach (var (place, parameter) in own.Index())
        {
            if (place < takes && !c.Has(parameter.Name))
            {
                throw new BadInput($"crdt {what} needs {parameter.Name}: {parameter.Description}.");
            }

            if (place >= takes && c.Has(parameter.Name))
            {
                throw new BadInput($"crdt {what} takes no {parameter.Name}.");
            }
        }
    }

    private static async Task Update(
        ILabNodes lab, string type, string verb, Parameter[] own, CommandContext c, CancellationToken stopped)
    {
        var consistency = Checked(lab, c, "write");
        var call = new CrdtCall(
            verb, Given("key"), Given("by") ?? Given("element") ?? Given("value"), consistency.Text, Durations.Format(consistency.Timeout));
        await Ask(lab, c, HttpMethod.Post, PathOf(type, c.Text("name")), call, consistency.Timeout, stopped).ConfigureAwait(false);

        string? Given(string name) => own.FirstOrDefault(parameter => parameter.Name == name) is not { } parameter || !c.Has(name) ? null
            : parameter.Kind == ParameterKind.Integer ? $"{c.Integer(name)}"
            : c.Text(name);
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
        c.Line(Text(answer?["value"]));
        if ((string?)answer?["remark"] is { } remark)
        {
            c.Line(remark, Tone.Warn);
        }
    }

    private static string Text(JsonNode? value) => value is null ? "(nothing)" : value.ToJsonString();

    /// <summary>Looks until it is stopped; when replicas that differed agree, says how long that took.</summary>
    private static async Task Follow(ILabNodes lab, CommandContext c, CancellationToken stopped)
    {
        var (path, began) = (PathOf(c.Text("type"), c.Text("name")), Stopwatch.GetTimestamp());
        var (last, convergence) = ("", new Convergence());
        while (c.DurationOrNull("for") is not { } limit || Stopwatch.GetElapsedTime(began) < limit)
        {
            var answers = await lab.ReadAll<JsonObject>(path, stopped).ConfigureAwait(false);
            var shown = answers.Select(one => one.Answer is null ? "-" : Text(one.Answer["value"])).ToList();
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
