using System.CommandLine;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The switches with which <c>lab up</c>, <c>lab test</c> and <c>lab maelstrom test</c> take a program in any language.</summary>
internal static class ProgramSwitches
{
    public const int MaxClients = 10_000;

    /// <summary>The dot keeps an empty argument, and one that looks like a switch, from being read as anything else.</summary>
    private const string FoldedName = "--bin-argument", FoldedStart = $"{FoldedName}=.";

    public static readonly Option<string> Bin = Text(
        "--bin", "Run your own program, in any language, that speaks Maelstrom's protocol; its arguments follow --", "PATH");

    public static readonly Option<string[]> Arguments = new(FoldedName) { Hidden = true };

    public static readonly Option<bool> Lenient = Switches.Flag("--lenient", "Check only what Maelstrom checks");

    private static readonly Option<string> Workload = Text(
        "--workload", $"What the clients request: {string.Join(", ", ProgramWorkloads.Names)}", "NAME", ProgramWorkloads.Usual, "-w");

    private static readonly Option<string> Concurrency =
        Text("--concurrency", "How many clients: a number, or a multiple of the nodes such as 2n", "N", "1n");

    private static readonly Option<string> Mean = Text("--latency", "The mean time that a message between nodes takes, in ms", "MS", "0");
    private static readonly Option<string> Shape = Text("--latency-dist", "constant, uniform or exponential", "NAME", "constant");
    private static readonly Option<string> Topology = Text(
        "--topology", "For the workload broadcast: grid, line, total, tree2, tree3 or tree4", "NAME", "grid");
    private static readonly Option<string> Availability = Text(
        "--availability", "The share of operations that must succeed, or total", "SHARE");
    private static readonly Option<string> Models =
        Text("--consistency-models", "What transactions must satisfy, separated by commas", "NAMES", "strict-serializable");

    private static readonly Option<string> KeyCount = Text("--key-count", "How many keys are in use at a time", "N");
    private static readonly Option<string> MaxTxnLength = Text("--max-txn-length", "The most steps of a transaction", "N", "4");
    private static readonly Option<string> MaxWrites =
        Text("--max-writes-per-key", "How many writes a key gets before it is retired", "N", "16");

    private static readonly Option<string>[] Valued =
        [Workload, Concurrency, Mean, Shape, Topology, Availability, Models, KeyCount, MaxTxnLength, MaxWrites];

    public static IEnumerable<Option> OfNodes => [Bin, .. Valued, Lenient, Arguments];

    /// <summary>
    /// Turns what follows <c>--</c> into a switch, so that commands need no argument that would swallow their users' typos.
    /// </summary>
    public static IReadOnlyList<string> Fold(IReadOnlyList<string> arguments) =>
        arguments.TakeWhile(word => word != "--").ToList() is var before && before.Exists(word => word.Split('=')[0] == Bin.Name)
            ? [.. before, .. arguments.Skip(before.Count + 1).Select(Folded)]
            : arguments;

    public static string Folded(string argument) => FoldedStart + argument;

    public static IReadOnlyList<string> ArgumentsIn(ParseResult parsed) => [.. (parsed.GetValue(Arguments) ?? []).Select(one => one[1..])];

    /// <summary>A switch of which the last value counts, as in Maelstrom.</summary>
    public static Option<string> Text(string name, string description, string help, string? otherwise = null, params string[] aliases) =>
        new(name, aliases)
        {
            Description = description,
            HelpName = help,
            Arity = ArgumentArity.OneOrMore,
            DefaultValueFactory = otherwise is null ? null : _ => otherwise,
            CustomParser = result => result.Tokens[^1].Value,
        };

    /// <param name="parsed">The command line.</param>
    /// <param name="nodes">Their names.</param>
    /// <param name="others">The command's switches that do not apply to a program.</param>
    /// <returns>Null without <c>--bin</c>.</returns>
    /// <exception cref="BadInput">A switch makes no sense.</exception>
    public static ProgramRequest? Read(ParseResult parsed, Seq<NodeId> nodes, params IEnumerable<Option> others)
    {
        if (parsed.GetValue(Bin) is not { } bin)
        {
            return OfNodes.FirstOrDefault(parsed.IsGiven) is { } stray
                ? throw new BadInput($"{stray.Name} is for a program: add --bin PATH.")
                : null;
        }

        if (others.FirstOrDefault(parsed.IsGiven) is { } other)
        {
            throw new BadInput($"{other.Name} does not apply to a program with --bin: leave it out.");
        }

        var options = new WorkloadOptions(
            parsed.GetRequiredValue(Workload), nodes, ClientsOf(parsed.GetRequiredValue(Concurrency), nodes.Count))
        {
            Latency = TimeSpan.FromMilliseconds(Number(parsed, Mean, 0, 3_600_000)!.Value),
            Topology = parsed.GetRequiredValue(Topology),
            ConsistencyModels = [.. parsed.GetRequiredValue(Models).Split(',', StringSplitOptions.TrimEntries)],
            KeyCount = Whole(parsed, KeyCount, 1, 10_000_000),
            MaxTxnLength = Whole(parsed, MaxTxnLength, 1, 1_000)!.Value,
            MaxWritesPerKey = (int)Math.Min(int.MaxValue, Number(parsed, MaxWrites, 1, long.MaxValue, isWhole: true)!.Value),
            Availability = parsed.GetValue(Availability) == "total" ? 1 : Number(parsed, Availability, 0, 1),
            IsStrict = !parsed.GetRequiredValue(Lenient),
        };
        var request = new ProgramRequest(
            bin, ArgumentsIn(parsed), options, new Latency(options.Latency, ShapeOf(parsed.GetRequiredValue(Shape))))
        {
            Switches =
            [
                .. Valued.Where(parsed.IsGiven)
                    .SelectMany(one => new[] { one.Aliases.FirstOrDefault() ?? one.Name, parsed.GetRequiredValue(one) }),
                .. options.IsStrict ? [] : new[] { Lenient.Name },
            ],
        };
        _ = request.Workload(0); // it refuses what does not fit
        return request;
    }

    /// <returns>Null if the switch has no value.</returns>
    /// <exception cref="BadInput">It is not a number in that range.</exception>
    public static double? Number(ParseResult parsed, Option<string> option, double least, double most, bool isWhole = false) =>
        parsed.GetValue(option) is not { } text ? null
        : double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            && (!isWhole || double.IsInteger(number)) ? number
        : throw new BadInput(FormattableString.Invariant(
            $"{option.Name} needs a {(isWhole ? "whole " : "")}number from {least} to {most}, not \"{SafeText.Shorten(text, 60)}\"."));

    /// <inheritdoc cref="Number"/>
    public static int? Whole(ParseResult parsed, Option<string> option, int least, int most) =>
        (int?)Number(parsed, option, least, most, isWhole: true);

    private static int ClientsOf(string text, int nodes) =>
        int.TryParse(text.EndsWith('n') ? text[..^1] : text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && (long)number * (text.EndsWith('n') ? nodes : 1) is >= 1 and <= MaxClients and var clients
            ? (int)clients
            : throw new BadInput($"--concurrency needs 1 to {MaxClients} clients, such as 10 or 2n, not \"{SafeText.Shorten(text, 60)}\".");

    private static LatencyShape ShapeOf(string text) => text switch
    {
        "constant" => LatencyShape.Constant,
        "uniform" => LatencyShape.Uniform,
        "exponential" => LatencyShape.Exponential,
        _ => throw new BadInput(Suggest.Unknown(Shape.Name, text, ["constant", "uniform", "exponential"])),
    };
}
