using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>scenario</c>: what the nodes run; and the palette of each scenario.</summary>
internal static class ScenarioPalette
{
    internal const string StillStarts = "The scenario still starts: scenario stop ends it.";

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public static Palette For(LabContext lab) => new("scenario", "Start and stop algorithms while the lab is up.",
    [
        new Command("list", "Lists the scenarios and shows which are running.")
        {
            Example = "scenario list",
            Handler = (c, stopped) => List(lab, c, stopped),
        },
        new Command("start", "Starts a scenario's roles, with the data from its last run.")
        {
            Parameters =
            [
                Parameter.Text("name", "a name from scenario list or lab check --list, such as ping-pong", 100),
                Parameter.Text("set", "its parameters, such as acceptors=3,proposers=2; those of lab check", 1000).AsSwitch(),
                Parameter.Flag("fresh", "begin with empty disks"),
            ],
            Example = "scenario start raft",
            GoesOn = StillStarts,
            Handler = LabPalettes.OrFailed((c, stopped) =>
            {
                var name = NameOf(lab, c, hasParameters: c.TextOrNull("set") is not null);
                return Start(lab, name, Parameters(lab, name, c.TextOrNull("set")), c.Flag("fresh"), c, stopped);
            }),
        },
        new Command("stop", "Stops a scenario's roles on all nodes; their disks stay.")
        {
            Parameters = [Parameter.Text("name", "which", 100)],
            Example = "scenario stop raft",
            GoesOn = "The scenario still stops.",
            Handler = LabPalettes.OrFailed((c, stopped) => Stop(lab, c, stopped)),
        },
        new Command("show", "Shows where a scenario's roles run, and their state.")
        {
            Parameters = [Parameter.Text("name", "which", 100)],
            Example = "scenario show raft",
            Handler = LabPalettes.OrFailed((c, stopped) => Show(lab, NameOf(lab, c), c, stopped)),
        },
    ]);

    /// <summary>The palette of one scenario.</summary>
    public static Palette Of(LabContext lab, LabScenario scenario)
    {
        var commands = scenario.Commands?.Invoke(new LabNodes(lab)) ?? FormCommands.Of(lab, scenario);
        return new Palette(scenario.Name, scenario.Summary, [.. FormCommands.SetUp(lab, scenario), .. commands.Select(command => command with
        {
            Handler = LabPalettes.OrFailed((c, stopped) =>
            {
                lab.Board.RequireRunning(scenario.Name);
                return command.Handler!(c, stopped);
            }),
        })])
        {
            Aliases = Aliases.Of(scenario.Name),
        };
    }

    /// <summary>What roles say of themselves.</summary>
    internal static Command Status(LabContext lab, LabScenario scenario) => new("status", "Shows where the roles run, and their state.")
    {
        Example = $"{scenario.Name} status",
        Handler = (c, stopped) => Show(lab, scenario.Name, c, stopped),
    };

    /// <summary>A name like multi-paxos is also a family's. With parameters, or while the family runs, it means the family.</summary>
    private static string NameOf(LabContext lab, CommandContext c, bool hasParameters = false)
    {
        var (name, family) = (c.Text("name"), AlgorithmIndex.AsChecked + c.Text("name"));
        return AlgorithmIndex.FindForm(name) is null && AlgorithmIndex.RunsOnNodes(family) && (hasParameters || lab.Board.Runs(family))
            ? family
            : Aliases.Scenario(name);
    }

    private static async Task List(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var leaders = await lab.Leaders(stopped).ConfigureAwait(false);
        var names = AlgorithmIndex.FormNames.Concat(lab.Board.Current.Scenarios.Select(plan => plan.Name)).Distinct();
        c.Table(
            ["scenario", "state", "parameters", Column.Right("run"), "leader"],
            names.Select(name => lab.Board.Current.Scenarios.FirstOrDefault(plan => plan.Name == name) is { } plan
                ? new Cell[]
                {
                    Cell.Strong(name), Cell.Good("runs"), ScenarioBoard.Text(plan.Parameters), plan.Run,
                    leaders.FirstOrDefault(known => known.Scenario == name).Leader?.Node,
                }
                : [Cell.Strong(name), Cell.Dim("does not run"), "", "", ""]));
        c.Line("The scenarios of lab check --list also run, without commands of their own. If the name is taken above, write check:NAME.", Tone.Dim);
    }

    /// <summary>Ends when all roles run.</summary>
    internal static async Task Start(
        LabContext lab, string name, IReadOnlyDictionary<string, int> parameters, bool fresh, OutputWriter c, CancellationToken stopped)
    {
        var plan = lab.Board.Start(name, parameters, fresh);
        lab.Log.Information("Scenario {Name} starts: {Parameters}, run {Run}", plan.Name, ScenarioBoard.Text(plan.Parameters), plan.Run);
        await Told(lab, c, stopped).ConfigureAwait(false);
        for (var deadline = DateTimeOffset.Now + StartLimit; ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            var statuses = await lab.Statuses(stopped).ConfigureAwait(false);
            var running = statuses.Where(status => status.Node.Life == NodeLife.Running).ToList();
            if (running.Count == 0)
            {
                c.Line($"No node is running: {plan.Name} starts with the nodes.", Tone.Warn);
                return;
            }

            var started = running.Where(status => status.Answer?.Scenarios.Any(plan.Same) == true).ToList();
            var roles = started.SelectMany(status => status.Answer!.Roles).Where(role => role.Scenario == plan.Name).ToList();
            if (roles.FirstOrDefault(role => role.Halted) is { } halted)
            {
                throw new CommandFailed(halted.HaltReason ?? $"{halted.Address} is halted.");
            }

            if (started.Count == running.Count && roles.All(role => role.Running))
            {
                var where = roles.Count == 0 ? started.Select(status => status.Node.Name) : roles.Select(role => role.Address);
                c.Say(Cell.Good($"{plan.Name} runs: {string.Join(", ", where)}"));
                if (AlgorithmIndex.FindForm(plan.Name)?.IsDurable == false)
                {
                    c.Line("Its data is only in memory, and is lost when no running node has it.", Tone.Dim);
                }

                return;
            }

            if (DateTimeOffset.Now > deadline)
            {
                throw new CommandFailed(
                    $"Not all roles of {plan.Name} ran within {Durations.Format(StartLimit)}: scenario show {plan.Name} shows them."
                    + (roles.Select(role => role.Broke).OfType<string>().FirstOrDefault() is { } why ? $" {why}" : "")
                    + string.Concat((await lab.Board.Fan(stopped).ConfigureAwait(false)).Select(lagging => $" {lagging.Sentence}")));
            }
        }
    }

    private static async Task Stop(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var name = NameOf(lab, c);
        lab.Board.Stop(name);
        lab.Log.Information("Scenario {Name} stops", name);
        var stops = await Told(lab, c, stopped).ConfigureAwait(false) ? "is stopped" : "is stopped on the other nodes";
        c.Line($"{name} {stops}; {(AlgorithmIndex.FindForm(name)?.IsDurable == false ? "its data is gone" : "its disks stay")}");
    }

    /// <returns>Whether all nodes that run have taken it.</returns>
    private static async Task<bool> Told(LabContext lab, OutputWriter c, CancellationToken stopped)
    {
        var lagging = await lab.Board.Fan(stopped).ConfigureAwait(false);
        foreach (var (node, sentence) in lagging)
        {
            c.Line($"{node} has not confirmed, and the lab will keep retrying: {sentence}", Tone.Warn);
        }

        return lagging.Count == 0;
    }

    private static async Task Show(LabContext lab, string name, CommandContext c, CancellationToken stopped)
    {
        lab.Board.RequireRunning(name);
        var rows = new List<Cell[]>();
        foreach (var (node, status) in await lab.Statuses(stopped).ConfigureAwait(false))
        {
            var roles = status?.Roles.Where(role => role.Scenario == name).ToList() ?? [];
            foreach (var role in roles)
            {
                rows.Add([Cell.Strong(role.Address), StateOf(role), role.Incarnation, await Facts(lab, node.Name, name, role, stopped).ConfigureAwait(false)]);
            }

            if (status is null)
            {
                rows.Add([Cell.Strong(node.Name), NodeSurvey.LifeOf(node), "", ""]);
            }
        }

        c.Table(["role", "state", Column.Right("incarnation"), "says"], rows);
    }

    private static Cell StateOf(RoleStatus role) => role.Halted ? Cell.Bad($"halted: {role.HaltReason}")
        : role.Broke is { } why ? Cell.Warn($"{(role.Running ? "runs again" : "boots again")}: {why}")
        : role.Trouble is { } trouble ? Cell.Bad($"waits: {trouble}")
        : role.Running ? Cell.Good("runs")
        : Cell.Warn("recovers");

    private static async Task<string> Facts(LabContext lab, string node, string scenario, RoleStatus role, CancellationToken stopped)
    {
        try
        {
            var at = Address.Parse(role.Address).Role;
            var facts = (await lab.Nodes.State(node, scenario, at, stopped).ConfigureAwait(false)).Facts;
            return SafeText.Shorten(
                facts.Count > 0
                    ? string.Join(", ", facts.Where(fact => fact.Value is not null).Select(fact => $"{fact.Key} {fact.Value}"))
                    : (await lab.Nodes.State(node, scenario, at, stopped, withText: true).ConfigureAwait(false)).Text ?? "",
                200);
        }
        catch (NodeSilent)
        {
            return "";
        }
    }

    /// <exception cref="BadInput">It is not written as a=1,b=2, or a value does not fit.</exception>
    private static Dictionary<string, int> Parameters(LabContext lab, string scenario, string? text)
    {
        var given = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in text?.Split(',') ?? [])
        {
            if (pair.Split('=') is not [{ Length: > 0 } name, { Length: > 0 } value] || !given.TryAdd(name, value))
            {
                throw new BadInput($"--set needs values by name, each once, such as acceptors=3,lossy=on, not \"{SafeText.Shorten(text!, 60)}\".");
            }
        }

        // One without parameters says so itself, and what has them.
        return lab.Board.RequireKnown(scenario).Parameters is { IsEmpty: false } known
            ? CheckCommand.Values(scenario, known, given)
            : given.ToDictionary(pair => pair.Key, _ => 0);
    }
}
