using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Register;

/// <summary>The users, commands and bounds of a replicated register.</summary>
internal static class RegisterScenario
{
    /// <summary>The timer after which a role repeats what may have been lost.</summary>
    public static readonly Timer Beat = Timer.Fixed("beat", TimeSpan.FromMilliseconds(200));

    /// <summary>How long a server may be silent before it is taken for dead.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Cuts that outlast <see cref="Patience"/>.</summary>
    public static readonly FaultOptions LongCuts = FaultMixes.Overtaking with
    {
        Loss = 0.1,
        PartitionEvery = TimeSpan.FromSeconds(1),
        PartitionFor = Wait.Millis(1_200, 2_500),
    };

    public static readonly Seq<ScenarioParameter> Parameters =
    [
        new("writes", "writes in an exploration, through n1", 1, 0, 100),
        new("reads", "reads in an exploration, through n2", 1, 0, 100),
        new("beats", "the checker stops beyond this many heartbeats", 0, 0, 100),
    ];

    private static readonly OperationParameter Value = new("value", "up to 1 KiB of text", 1024, Example: "blue");

    private static readonly Seq<OperationKind> Operations =
    [
        new("write", "Writes the register.", [Value], RegisterClient.RoleName, given => new RegisterCommand(given.FindOr(Value.Name, ""))),
        new("read", "Reads the register.", [], RegisterClient.RoleName, _ => new RegisterCommand(null)),
    ];

    /// <summary>These roles, and a client on each node.</summary>
    public static Scenario Of(string name, IEnumerable<NodeId> nodes, Seq<Address> servers, Seq<Placement> roles) => new()
    {
        Name = name,
        Placements =
            [.. roles, .. nodes.Select(node => new Placement(RegisterClient.At(node), RoleBinding.Of(new RegisterClient(servers))))],
        Operations = Operations,
        Observers = [RegisterProperties.Observer],
        ValidEnd = ValidEnds.Anywhere,
    };

    /// <summary>Adds the checker's workload and bounds. Timeouts may still strike at any moment, but clients do not retry.</summary>
    public static Scenario Explored(Scenario scenario, ScenarioArguments given, Func<IWorld, bool> isWithinBounds)
    {
        var (writes, maxBeats) = (given["writes"], given["beats"]);
        var beats = new Observer<int>(
            "beats", 0, (count, turn) => count <= maxBeats && turn.Input is Input.Expire(var timer) && timer == Beat ? count + 1 : count);

        return scenario with
        {
            Workload =
            [
                .. Enumerable.Range(1, writes).Select(i => Planned("n1", i, $"v{i}")),
                .. Enumerable.Range(writes + 1, given["reads"]).Select(i => Planned("n2", i, null)),
            ],
            Network = new Network(OneCopy: true),
            Observers = scenario.Observers.Add(beats),
            Constraint = world => world.Observed(beats) <= maxBeats && isWithinBounds(world)
                && world.All<RegisterClientState>().All(client => client.State.Retries == 0),
        };

        static PlannedOperation Planned(string node, int number, string? value) =>
            new(RegisterClient.At(new NodeId(node)), new Invoke(number, new RegisterCommand(value)));
    }

    /// <summary>Each write has its own value, so that a judge can tell them apart.</summary>
    public static ClientLoad LoadOf(Scenario scenario) => new(
        [.. scenario.Nodes.Select(RegisterClient.At)],
        (dice, client, number) => new Invoke(number, new RegisterCommand(dice.Next(3) == 0 ? $"{client.Node}-{number}" : null)))
    {
        FirstNumber = scenario.Workload.Count + 1,
        Think = Wait.Millis(1, 150),
    };

    /// <param name="family">Gives the name, the load and the judge.</param>
    /// <param name="build">Places the roles on the lab's nodes.</param>
    /// <param name="serverRole">The role whose states <c>status</c> lists.</param>
    /// <param name="describe">Given a server's state, returns what it believes itself to be, and what it holds.</param>
    public static ClusterForm FormOf(
        ScenarioFamily family, Func<ScenarioRequest, Scenario> build, string serverRole, Func<object, (string, Contents)?> describe) =>
        new(family.Name, family.Summary, build)
        {
            FirstCommand = $"{family.Name} write blue",
            Operations = Operations,
            Reads = command => command is RegisterCommand { Value: null },
            Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = $"{reply}", ["value"] = ((Contents)reply).Value }),
            Inspectors = Map.Of<string, Inspector>((serverRole, state => describe(state) is var (duty, contents)
                ? [new("duty", duty), new("holds", SafeText.Shorten($"{contents}", 60))]
                : [])),
            Status = new StatusForm("What each server believes itself to be, and what it holds.", serverRole, Status),
            Live = new LiveForm
            {
                Legend = "Each server's copy, coloured by version.",
                Rows = state => describe(state) is var (_, contents)
                    ? [new StateRow("holds", [new StateCell(SafeText.Shorten($"{contents}", 40), contents.Version)])]
                    : [],
                Caption = state => describe(state)?.Item1,
                Load = (number, _) => number % 3 == 0 ? $"write {number}" : "read",
            },
        };

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader) => output.Table(
        ["node", "state", "duty", "holds"],
        nodes.Select(node => node.Facts is { } facts
            ? new Cell[] { Cell.Strong(node.Node), node.Life, (string?)facts["duty"], (string?)facts["holds"] }
            : [Cell.Strong(node.Node), node.Halt is null ? node.Life : Cell.Bad("halted"), "", ""]));
}
