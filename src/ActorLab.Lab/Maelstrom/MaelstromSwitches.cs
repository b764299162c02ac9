using System.CommandLine;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>What one <c>lab maelstrom test</c> was asked for.</summary>
/// <param name="Request">Its first run.</param>
/// <param name="Lab">Does the runs.</param>
/// <param name="Count">How many.</param>
/// <param name="Store">Where they are kept.</param>
internal sealed record MaelstromOrder(TestRequest Request, ProgramTester Lab, int Count, string Store)
{
    /// <summary>The words of the command line, without the seed.</summary>
    public required IReadOnlyList<string> Words { get; init; }

    /// <summary>One of its runs, counted from 0.</summary>
    public TestRequest Run(int number) => Request with
    {
        Seed = Request.Seed + number,
        OtherCommand = "lab maelstrom test "
            + string.Join(' ', Request.UserCode!.Around([.. Words, "--seed", $"{Request.Seed + number}"]).Select(ShellWord.Of)),
    };
}

/// <summary>The flags of <c>maelstrom test</c> that <see cref="ProgramSwitches"/> does not have, and the lab's own beside them.</summary>
internal static partial class MaelstromSwitches
{
    private const int MaxNodes = 200;
    private const int MaxSeconds = 6 * 60 * 60;
    private const long MaxNodesFileBytes = 1 << 20;

    public static readonly Option<string> Store = ProgramSwitches.Text("--store", "Where runs are kept", "DIR", "store");
    public static readonly Option<string> Seed =
        ProgramSwitches.Text("--seed", "Fixes the requests, the faults and the latencies; a new one each time if not given", "N");

    private static readonly Argument<string[]> Rest = new("arguments") { Description = "For the program, usually after --" };
    private static readonly Option<string> NodeCount = ProgramSwitches.Text(
        "--node-count", "How many nodes, named from n0; otherwise n1 to n5", "N");
    private static readonly Option<string[]> Node = new(
        "--node", "-n")
    { Description = "The name of a node; repeatable", HelpName = "NAME" };
    private static readonly Option<string> Nodes = ProgramSwitches.Text("--nodes", "Names of nodes, separated by commas", "NAMES");
    private static readonly Option<string> NodesFile = ProgramSwitches.Text("--nodes-file", "Names of nodes, one a line", "FILE");
    private static readonly Option<string> TimeLimit =
        ProgramSwitches.Text("--time-limit", "How long the clients send requests", "SECONDS", "60");
    private static readonly Option<string> Rate = ProgramSwitches.Text("--rate", "Requests a second, of all clients together", "RATE", "5");
    private static readonly Option<string> Nemesis = ProgramSwitches.Text(
        "--nemesis", "partition, kill or pause, separated by commas", "FAULTS");
    private static readonly Option<string> Interval =
        ProgramSwitches.Text("--nemesis-interval", "The mean time between a fault and its end, and until the next", "SECONDS", "10");

    private static readonly Option<string> Faults =
        ProgramSwitches.Text(
            "--faults", "The lab's own faults, as for lab test, such as drop=0.05,duplicate,reorder,partition.one-way", "LIST");

    private static readonly Option<string> Plan = ProgramSwitches.Text("--plan", "A fault plan as JSON", "FILE");
    private static readonly Option<string> Count = ProgramSwitches.Text(
        "--test-count", "How many runs; the first that is not valid is the last", "N", "1");
    private static readonly Option<bool> LogErrors = Switches.Flag("--log-stderr", "Also print what the nodes log");
    private static readonly Option<bool> LogSent = Switches.Flag("--log-net-send", "Also print each message when it is sent");
    private static readonly Option<bool> LogReceived = Switches.Flag("--log-net-recv", "Also print each message when it arrives");

    /// <summary>Maelstrom inherits them from Jepsen, and they do nothing there either.</summary>
    private static IEnumerable<Option> Ignored =>
    [
        .. ((string[])["--username", "--password", "--ssh-private-key"]).Select(name => new Option<string[]>(name) { Hidden = true }),
        .. ((string[])["--no-ssh", "--strict-host-key-checking", "--leave-db-running", "--logging-json"])
            .Select(name => new Option<bool>(name) { Hidden = true }),
    ];

    public static Command AddTo(Command command)
    {
        command.Arguments.Add(Rest);
        command.AddAll(
        [
            .. ProgramSwitches.OfNodes, NodeCount, Node, Nodes, NodesFile, TimeLimit, Rate, Nemesis, Interval,
            Count, LogErrors, LogSent, LogReceived, Faults, Plan, Seed, Store, .. Ignored,
        ]);
        return command;
    }

    /// <exception cref="BadInput">It makes no sense.</exception>
    public static MaelstromOrder Read(ParseResult parsed, TestView view)
    {
        var rest = parsed.GetValue(Rest) ?? [];
        if (rest.FirstOrDefault(word => word is ['-', _, ..]) is { } unknown)
        {
            var known = parsed.CommandResult.Command.Options.Where(option => !option.Hidden).Select(option => option.Name);
            throw new BadInput(Suggest.Unknown("flag", unknown.Split('=')[0], known));
        }

        var program = parsed.GetValue(ProgramSwitches.Bin) is null
            ? throw new BadInput("lab maelstrom test needs --bin, the program that each node runs.")
            : ProgramSwitches.Read(parsed, NodesOf(parsed))!;
        program = program with { Arguments = [.. rest, .. program.Arguments], Options = program.Options with { IsMaelstrom = true } };
        var seed = parsed.GetValue(Seed) is { } text ? GivenSwitches.SeedOf(text) : Random.Shared.Next(1_000_000);
        var time = TimeSpan.FromSeconds(ProgramSwitches.Whole(parsed, TimeLimit, 1, MaxSeconds)!.Value);
        var request = new TestRequest(program.Options.Name, new Dictionary<string, string>(), seed, time)
        {
            UserCode = program,
            Faults = parsed.GetValue(Faults) ?? FaultList.None,
            Plan = parsed.GetValue(Plan) is { } plan ? Path.GetFullPath(plan) : null,
        };
        var lab = new ProgramTester(program.Options, program.Latency, program.Build, view.Warn)
        {
            Rate = ProgramSwitches.Number(parsed, Rate, 0, 1_000_000) is var rate && rate is > 0 and < 0.001 ? 0 : rate,
            Nemesis = (FaultList.ParseMaelstrom(parsed.GetValue(Nemesis) ?? ""),
                TimeSpan.FromSeconds(ProgramSwitches.Number(parsed, Interval, 0.01, MaxSeconds)!.Value)),
            Warnings = [.. program.Arguments.Select(WarningOf).OfType<string>()],
            Watch = cluster => Print(cluster, parsed, view),
        };
        _ = lab.PlanFor(request); // it refuses what makes no sense
        return new MaelstromOrder(
            request, lab, ProgramSwitches.Whole(parsed, Count, 1, 100_000)!.Value, Path.GetFullPath(parsed.GetRequiredValue(Store)))
        {
            Words =
            [
                .. ((Option<string>[])[NodeCount, Nodes, NodesFile, TimeLimit, Rate, Nemesis, Interval, Faults, Plan, Store])
                    .Where(parsed.IsGiven)
                    .SelectMany(option => new[] { option.Name, parsed.GetRequiredValue(option) }),
                .. (parsed.GetValue(Node) ?? []).SelectMany(name => new[] { Node.Name, name }),
            ],
        };
    }

    /// <summary>Word processors and web pages turn two hyphens into a dash.</summary>
    private static string? WarningOf(string argument) => Dashed().Match(argument) is { Success: true } dashed
        ? $"{SafeText.Shorten(argument, 60)} begins with a dash that is not a hyphen, so it is not a flag: the nodes get it as an "
            + $"argument, "
            + $"as in Maelstrom. You probably mean --{SafeText.Shorten(dashed.Groups[1].Value, 60)}."
        : null;

    private static Seq<NodeId> NodesOf(ParseResult parsed)
    {
        if (ProgramSwitches.Whole(parsed, NodeCount, 1, MaxNodes) is { } count)
        {
            return [.. Enumerable.Range(0, count).Select(number => new NodeId($"n{number}"))];
        }

        var listed = $"{(parsed.GetValue(NodesFile) is { } path ? ReadFile(path) : "")},{parsed.GetValue(Nodes)}";
        string[] names = [.. listed.Split([',', '\n'], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries),
            .. parsed.GetValue(Node) ?? []];
        var why = names.FirstOrDefault(name => !NodeName().IsMatch(name) || Service.All(0).ContainsKey(name)) is { } bad
            ? $"\"{SafeText.Shorten(bad, 60)}\" cannot name a node: use up to 40 letters, digits, dots and hyphens, and no name of a "
                + $"client or a service."
            : names.CountBy(name => name).FirstOrDefault(same => same.Value > 1).Key is { } twice ? $"The node {twice} is named twice."
            : names.Length > MaxNodes ? $"That is {names.Length} nodes, and a test has at most {MaxNodes}."
            : null;
        return why is not null ? throw new BadInput(why) : names.Length > 0 ? [.. names.Select(name => new NodeId(name))]
            : [.. NodeId.Range(5)];
    }

    private static string ReadFile(string path)
    {
        try
        {
            return TextFile.Read(path, MaxNodesFileBytes);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException or ArgumentException)
        {
            throw new BadInput($"{NodesFile.Name} cannot be read: {e.Message}");
        }
    }

    private static void Print(ProgramCluster cluster, ParseResult parsed, TestView view)
    {
        var (sent, received) = (parsed.GetRequiredValue(LogSent), parsed.GetRequiredValue(LogReceived));
        cluster.Logged = parsed.GetRequiredValue(LogErrors) ? (node, line) => view.Tell($"{node}: {line}", Tone.Dim) : null;
        if (sent || received)
        {
            cluster.Router.Seen += (kind, message) =>
            {
                if (kind == TraceKind.Send ? sent : kind == TraceKind.Deliver && received)
                {
                    view.Tell($"{(kind == TraceKind.Send ? "send" : "recv")} {message.Id} {message.Source} > {message.To} {message.Text}",
                        Tone.Dim);
                }
            };
        }
    }

    [GeneratedRegex(@"^-?[\u2010-\u2015\u2212][-\u2010-\u2015\u2212]?([a-z].*)")]
    private static partial Regex Dashed();

    [GeneratedRegex(@"^(?!c\d+$)[A-Za-z0-9][A-Za-z0-9_.-]{0,39}\z")]
    private static partial Regex NodeName();
}
