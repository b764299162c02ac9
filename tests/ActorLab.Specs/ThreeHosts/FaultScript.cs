namespace ActorLab.Specs.ThreeHosts;

/// <summary>Faults for the bank, and what Akka must make of them on every host.</summary>
/// <param name="Name">For the table of results.</param>
/// <param name="Faults">Their times count from the first one.</param>
/// <param name="Decisions">As in <see cref="ScriptOutcome.Decisions"/>.</param>
/// <param name="Survivors">As in <see cref="ScriptOutcome.Survivors"/>.</param>
internal sealed record FaultScript(string Name, ScriptedFault[] Faults, string Decisions, string Survivors)
{
    /// <summary>How long the cluster runs before the first fault, so that its failure detectors have a history.</summary>
    public static readonly TimeSpan Calm = TimeSpan.FromSeconds(10);

    private const string Resolver = "akka.cluster.split-brain-resolver";

    public static FaultScript[] All { get; } =
    [
        new("a minority is cut off", [Cut("n1,n2", "n3")], "n1 downs n3; n3 downs n3", "n1, n2"),
        new("the oldest is cut off", [Cut("n1", "n2,n3")], "n1 downs n1; n2 downs n1", "n2, n3"),
        new("the oldest is killed", [Kill("n1")], "n2 downs n1", "n2, n3"),
        new("a majority is killed", [Kill("n2"), Kill("n3")], "n1 downs n1", ""),
        new("a partition heals in time", [Cut("n1,n2", "n3"), At(12, new FaultAction.Heal())], "", "n1, n2, n3"),

        // n3 does not learn that it was removed. It wakes up, finds the others unreachable, and decides by itself.
        new("a long pause", Pause("n3", seconds: 35), "n1 downs n3; n3 downs n3", "n1, n2") { Seconds = 70 },
        new("one link is cut", [Cut("n2", "n3")], "n1 downs n2, n3", "n1"),
        new("the oldest leaves", [At(0, new FaultAction.Stop(new("n1")))], "", "n2, n3") { Seconds = 20 },
        new("an even split", [Cut("n1,n4", "n2,n3")], "n1 downs n2, n3; n2 downs n2, n3", "n1, n4") { Nodes = 4 },
        new("keep-oldest", [Cut("n1", "n2,n3")], "n1 downs n2, n3; n2 downs n2, n3", "n1")
        {
            Settings = [.. Quick("keep-oldest"), new($"{Resolver}.keep-oldest.down-if-alone", "off")],
            Seconds = 25,
        },

        // With a quorum of 2, the result would be that of keep-majority.
        new("static-quorum", [Cut("n1,n2", "n3")], "n1 downs n1, n2; n3 downs n3", "")
        {
            Settings = [.. Quick("static-quorum"), new($"{Resolver}.static-quorum.quorum-size", "3")],
            Seconds = 25,
        },
        new("down-all", [Kill("n3")], "n1 downs n1, n2, n3", "") { Settings = Quick("down-all"), Seconds = 25 },
        new("auto-down", [Cut("n1,n2", "n3")], "n1 downs n3; n3 downs n1; n3 downs n2", "n1, n2 / n3")
        {
            Settings =
            [
                new("akka.cluster.downing-provider-class", "\"\""),
                new("akka.cluster.auto-down-unreachable-after", "5s"),

                // A simulation ends when a singleton runs twice. The margin delays that until the survivors are counted.
                new("akka.cluster.down-removal-margin", "20s"),
            ],
            Seconds = 20,
        },
    ];

    public int Nodes { get; init; } = 3;

    /// <summary>They override <c>bank.hocon</c>.</summary>
    public KeyValuePair<string, string>[] Settings { get; init; } = [];

    /// <summary>How long after the first fault the survivors are counted.</summary>
    public int Seconds { get; init; } = 38;

    public IEnumerable<string> SettingLines => Settings.Select(setting => $"{setting.Key}={setting.Value}");

    /// <summary>The same line serves the browser's console and a lab's.</summary>
    public static string CommandFor(FaultAction action) => action switch
    {
        FaultAction.Cut cut => $"partition one-way '{string.Join(',', cut.Links.Select(link => $"{link}"))}'",
        FaultAction.Heal => "partition heal",
        FaultAction.Crash crash => $"node kill {crash.Node}",
        FaultAction.Stop stop => $"node stop {stop.Node}",
        FaultAction.Pause pause => $"node pause {pause.Node}",
        FaultAction.Resume resume => $"node resume {resume.Node}",
        _ => throw new ArgumentException($"No command is known for {action}.", nameof(action)),
    };

    private static KeyValuePair<string, string>[] Quick(string strategy) =>
        [new($"{Resolver}.active-strategy", strategy), new($"{Resolver}.stable-after", "7s")];

    private static ScriptedFault At(int second, FaultAction action) => new(TimeSpan.FromSeconds(second), action);

    private static ScriptedFault Kill(string node) => At(0, new FaultAction.Crash(new NodeId(node)));

    private static ScriptedFault[] Pause(string node, int seconds) =>
        [At(0, new FaultAction.Pause(new NodeId(node))), At(seconds, new FaultAction.Resume(new NodeId(node)))];

    private static ScriptedFault Cut(string side, string otherSide) =>
        At(0, new FaultAction.Cut(Partition.Split(NodesIn($"{side},{otherSide}"), [NodesIn(side), NodesIn(otherSide)])));

    private static Set<NodeId> NodesIn(string names) => [.. names.Split(',').Select(name => new NodeId(name))];
}
