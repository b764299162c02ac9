using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Lab;

/// <summary><c>scenario</c>: what the nodes run.</summary>
internal sealed class ScenarioPalette(NodeSurvey survey, NodeClient client, ScenarioBoard board, ILogger log)
{
    internal const string StillStarts = "The scenario still starts: scenario stop ends it.";

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public Palette Palette => new("scenario", "Start and stop algorithms while the lab is up.",
    [
        new Command("list", "Lists the scenarios and shows which are running.")
        {
            Example = "scenario list",
            Handler = List,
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
            Handler = Handlers.OrFailed((c, stopped) =>
            {
                var name = NameOf(c, hasParameters: c.TextOrNull("set") is not null);
                return Start(name, Parameters(name, c.TextOrNull("set")), c.Flag("fresh"), c, stopped);
            }),
        },
        new Command("stop", "Stops a scenario's roles on all nodes; their disks stay.")
        {
            Parameters = [Parameter.Text("name", "which", 100)],
            Example = "scenario stop raft",
            GoesOn = "The scenario still stops.",
            Handler = Handlers.OrFailed(Stop),
        },
        new Command("show", "Shows where a scenario's roles run, and their state.")
        {
            Parameters = [Parameter.Text("name", "which", 100)],
            Example = "scenario show raft",
            Handler = Handlers.OrFailed((c, stopped) => Show(NameOf(c), c, stopped)),
        },
    ]);

    /// <summary>What roles say of themselves.</summary>
    public Command Status(LabScenario scenario) => FormSyntax.Status(scenario.Name) with
    {
        Handler = (c, stopped) => Show(scenario.Name, c, stopped),
    };

    /// <summary>A name like multi-paxos is also a family's. With parameters, or while the family runs, it means the family.</summary>
    private string NameOf(CommandContext c, bool hasParameters = false)
    {
        var name = c.Text("name");
        var family = AlgorithmIndex.AsChecked + c.Text("name");
        return AlgorithmIndex.FindForm(name) is null && AlgorithmIndex.RunsOnNodes(family) && (hasParameters || board.Runs(family))
            ? family
            : Aliases.Scenario(name);
    }

    private async Task List(CommandContext c, CancellationToken stopped)
    {
        var leaders = await survey.Leaders(stopped).ConfigureAwait(false);
        var names = AlgorithmIndex.FormNames.Concat(board.Current.Scenarios.Select(plan => plan.Name)).Distinct();
        c.Table(
            ["scenario", "state", "parameters", Column.Right("run"), "leader"],
            names.Select(name => board.Current.Scenarios.FirstOrDefault(plan => plan.Name == name) is { } plan
                ? new Cell[]
                {
                    Cell.Strong(Aliases.FullName(name)), Cell.Good("runs"), ScenarioBoard.Text(plan.Parameters), plan.Run,
                    leaders.FirstOrDefault(known => known.Scenario == name).Leader?.Node,
                }
                : [Cell.Strong(Aliases.FullName(name)), Cell.Dim("does not run"), "", "", ""]));
        c.Line("The scenarios of lab check --list also run, without commands of their own. If the name is taken above, write check:NAME.", Tone.Dim);
    }

    /// <summary>Ends when all roles run.</summary>
    public async Task Start(string name, IReadOnlyDictionary<string, int> parameters, bool fresh, OutputWriter c, CancellationToken stopped)
    {
        var plan = board.Start(name, parameters, fresh);
        log.Information("Scenario {Name} starts: {Parameters}, run {Run}", plan.Name, ScenarioBoard.Text(plan.Parameters), plan.Run);
        await Told(c, stopped).ConfigureAwait(false);
        for (var deadline = DateTimeOffset.Now + StartLimit; ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            var statuses = await survey.Statuses(stopped).ConfigureAwait(false);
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
                    + string.Concat((await board.Fan(stopped).ConfigureAwait(false)).Select(lagging => $" {lagging.Sentence}")));
            }
        }
    }

    private async Task Stop(CommandContext c, CancellationToken stopped)
    {
        var name = NameOf(c);
        board.Stop(name);
        log.Information("Scenario {Name} stops", name);
        var stops = await Told(c, stopped).ConfigureAwait(false) ? "is stopped" : "is stopped on the other nodes";
        c.Line($"{name} {stops}; {(AlgorithmIndex.FindForm(name)?.IsDurable == false ? "its data is gone" : "its disks stay")}");
    }

    /// <returns>Whether all nodes that run have taken it.</returns>
    private async Task<bool> Told(OutputWriter c, CancellationToken stopped)
    {
        var lagging = await board.Fan(stopped).ConfigureAwait(false);
        foreach (var (node, sentence) in lagging)
        {
            c.Line($"{node} has not confirmed, and the lab will keep retrying: {sentence}", Tone.Warn);
        }

        return lagging.Count == 0;
    }

    private async Task Show(string name, CommandContext c, CancellationToken stopped)
    {
        board.RequireRunning(name);
        var rows = new List<Cell[]>();
        foreach (var (node, status) in await survey.Statuses(stopped).ConfigureAwait(false))
        {
            var roles = status?.Roles.Where(role => role.Scenario == name).ToList() ?? [];
            foreach (var role in roles)
            {
                var facts = await Facts(node.Name, name, role, stopped).ConfigureAwait(false);
                rows.Add([Cell.Strong(role.Address), StateOf(role), role.Incarnation, facts]);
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

    private async Task<string> Facts(string node, string scenario, RoleStatus role, CancellationToken stopped)
    {
        try
        {
            var at = Address.Parse(role.Address).Role;
            var facts = (await client.State(node, scenario, at, stopped).ConfigureAwait(false)).Facts;
            if (facts.Count > 0)
            {
                var known = facts.Where(fact => fact.Value is not null).Select(fact => $"{fact.Key} {fact.Value}");
                return SafeText.Shorten(string.Join(", ", known), 200);
            }

            // The text of a state without fields is only the name of its type.
            var text = (await client.State(node, scenario, at, stopped, withText: true).ConfigureAwait(false)).Text ?? "";
            return text.All(char.IsLetterOrDigit) ? "keeps no state" : SafeText.Shorten(text, 200);
        }
        catch (NodeSilent)
        {
            return "";
        }
    }

    /// <exception cref="BadInput">It is not written as a=1,b=2, or a value does not fit.</exception>
    private Dictionary<string, int> Parameters(string scenario, string? text)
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
        return board.RequireKnown(scenario).Parameters is { IsEmpty: false } known
            ? CheckCommand.Values(scenario, known, given)
            : given.ToDictionary(pair => pair.Key, _ => 0);
    }
}
