using System.CommandLine;
using System.Globalization;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using Command = System.CommandLine.Command;

namespace ActorLab.Workbench;

/// <summary><c>lab check</c>.</summary>
public static class CheckCommand
{
    /// <summary>An empty table has about that size.</summary>
    private const long LeastMemory = 1 << 20;

    private static readonly Argument<string> Name = new("name") { Arity = ArgumentArity.ZeroOrOne, Description = "What to check; see --list" };
    private static readonly Option<IReadOnlyDictionary<string, string>> Set = Switches.Pairs("--set", "Parameters, such as acceptors=3");
    private static readonly Option<bool> List = Switches.Flag("--list", "Show all models with their parameters and properties");
    private static readonly Option<bool> Lossy = Switches.Flag("--lossy", "Messages may vanish");
    private static readonly Option<bool> Duplicating = Switches.Flag("--duplicating", "Messages may arrive any number of times");
    private static readonly Option<bool> Fifo = Switches.Flag("--fifo", "Messages of one link arrive in order");
    private static readonly Option<bool> NoOpsStay = Switches.Flag("--no-ops-stay", "A delivery that changes nothing is not a step");
    private static readonly Option<bool> LastDelivered = Switches.Flag("--last-delivered", "The message delivered last is part of a state");
    private static readonly Option<bool> OneCopy = Switches.Flag("--one-copy", "Keep only one copy of a message in flight, so that retries leave the state space finite");
    private static readonly Option<int?> Crashes = Switches.NumberIfGiven("--crashes", "How often nodes may crash", 0, 100);
    private static readonly Option<int?> Drops = Switches.NumberIfGiven("--drops", "How many messages may vanish", 0, 1_000);
    private static readonly Option<int?> Duplicates = Switches.NumberIfGiven("--duplicates", "How many messages may arrive twice", 0, 1_000);
    private static readonly Option<string[]> Property = new("--property") { Description = "Check this property; repeatable", HelpName = "NAME" };
    private static readonly Option<bool> Symmetry = Switches.Flag("--symmetry", "Treat states that differ only in node names as one");
    private static readonly Option<bool> Valency = Switches.Flag("--valency", "For a consensus scenario: which decisions every state can still reach");
    private static readonly Option<bool> Example = Switches.Flag("--example", "If nothing is violated, show one run step by step");
    private static readonly Option<bool> All = Switches.Flag("--all", "Continue after the first violation");
    private static readonly Option<string> MaxStates = Switches.Text("--max-states", "Stop at this many distinct states", "N", "none");
    private static readonly Option<int?> MaxDepth = Switches.NumberIfGiven("--max-depth", "Explore no deeper than this many steps", 0, int.MaxValue);
    private static readonly Option<string> Memory = Switches.Text("--memory", "Memory limit, such as 512m or 8g; four fifths of this machine's memory if not given", "SIZE", "most");
    private static readonly Option<int> Threads = Switches.Number("--threads", "How many threads to use", Math.Min(Environment.ProcessorCount, 16), 1, 64);
    private static readonly Option<string> Out = Switches.Text("--out", "Where to save the counterexample", "FILE", "NAME.replay.json");
    private static readonly Option<bool> Json = Switches.Flag("--json", "End with one line of JSON");

    public static Command Build(AlgorithmSet algorithms, PbmIo? io = null)
    {
        var command = new Command(
            "check",
            "Explore every reachable state of a scenario or model, and every fair behaviour.\n"
            + "Exit code: 0 all properties hold, and every situation that should be reachable was reached; 1 a violation; 2 bad input; 3 a bound was hit, or left nothing to check.\n"
            + "A deadlock is a violation: a state in which nothing can happen any more, and that is not a valid end.\n"
            + "With --valency: 0 when valencies were computed, whatever they are; 1 when a step failed; 2 and 3 as above.");
        command.Subcommands.Add(LocksCommand.Build(algorithms));
        command.Arguments.Add(Name);
        command.AddAll([
            Set, List, Lossy, Duplicating, Fifo, NoOpsStay, LastDelivered, OneCopy, Crashes, Drops, Duplicates, Property, Symmetry, Valency,
            All, Example, MaxStates, MaxDepth, Memory, Threads, Out, Json]);
        command.SetAction(parsed => Run(algorithms, parsed, io ?? PbmIo.OfProcess()));
        return command;
    }

    private static int Run(AlgorithmSet algorithms, ParseResult parsed, PbmIo io)
    {
        var renderer = Renderers.For(io, json: false);
        if (parsed.GetRequiredValue(List))
        {
            CheckView.ShowList(algorithms, renderer, parsed.GetRequiredValue(Json));
            return ExitCode.Success;
        }

        var name = parsed.GetValue(Name) ?? throw new BadInput(
            $"lab check needs the name of a model. Known: {string.Join(", ", algorithms.CheckNames)}.");
        var family = CheckFamily.Find(algorithms, name);
        var request = new CheckRequest(name, Values(name, family.Parameters, parsed.GetRequiredValue(Set)), new CheckWorld
        {
            Lossy = parsed.GetRequiredValue(Lossy),
            Duplicating = parsed.GetRequiredValue(Duplicating),
            Fifo = parsed.GetRequiredValue(Fifo),
            NoOpsStay = parsed.GetRequiredValue(NoOpsStay),
            LastDelivered = parsed.GetRequiredValue(LastDelivered),
            OneCopy = parsed.GetRequiredValue(OneCopy),
            Crashes = parsed.GetValue(Crashes),
            Drops = parsed.GetValue(Drops),
            Duplicates = parsed.GetValue(Duplicates),
        });
        var target = family.With(request.Values, request.World);
        using var signals = new StopSignals();
        var view = new CheckView(renderer, parsed.GetRequiredValue(Json));
        var options = OptionsOf(parsed, target, name) with { Progress = view.Progress, Cancellation = signals.Token };
        var file = parsed.GetRequiredValue(Out) is not "NAME.replay.json" and var given ? given : $"{name.Replace(':', '-')}.replay.json";
        if (parsed.IsGiven(Out))
        {
            WholeFile.Try(file, "The counterexample");
        }

        if (parsed.GetRequiredValue(Valency))
        {
            return parsed.GetRequiredValue(Example)
                ? throw new BadInput("--valency tells runs of its own: leave --example out.")
                : ShowValency(algorithms, target, options, request, file, parsed.GetRequiredValue(Json), renderer, view);
        }

        var result = Refused(() => target.Check(options));
        var (saved, trouble) = Save(algorithms, file, request, result); // First, for whoever reads on may stop early.
        var words = StoryWords.For(algorithms, name, target);
        view.Show(name, result, words);
        if (parsed.GetRequiredValue(Example))
        {
            ExampleRun.Show(renderer, words, target, result);
        }

        saved.ForEach(view.Saved);
        view.End(name, result);
        return trouble is null ? VerdictOf(result).ToExitCode() : throw trouble;
    }

    /// <summary>Keeps a story for each violation: the first in the file, the others beside it.</summary>
    private static (List<string> Files, CommandFailed? Trouble) Save(
        AlgorithmSet algorithms, string file, CheckRequest request, CheckResult result)
    {
        var files = new List<string>();
        try
        {
            foreach (var (story, property) in result.Verdicts.Where(verdict => verdict is { Kind: VerdictKind.Violated, Story: not null })
                .Select(verdict => (verdict.Story!, (string?)verdict.Property.Name)).Concat(result.Failure?.Story is { } failed ? [(failed, null)] : []))
            {
                var path = files.Count == 0 ? file : Path.ChangeExtension(file, $"{files.Count + 1}{Path.GetExtension(file)}");
                files.Add(ReplayFile.Save(algorithms, path, request, story, property, VerdictOf(result).ToExitCode()));
            }

            return (files, null);
        }
        catch (CommandFailed trouble)
        {
            return (files, trouble);
        }
    }

    private static int ShowValency(
        AlgorithmSet algorithms, CheckTarget target, CheckOptions options, CheckRequest request, string file, bool json, IRenderer renderer,
        CheckView progress)
    {
        if (target.Valency is null)
        {
            var known = CheckFamily.All(algorithms)
                .Where(one => one.With(new Dictionary<string, int>(), new CheckWorld()).Valency is not null);
            throw new BadInput(
                $"{request.Name} does not define what a state has decided, so it has no valency. "
                + $"Consensus scenarios are: {string.Join(", ", known.Select(one => one.Name))}.");
        }

        var result = Refused(() => target.Valency(options));
        progress.Clear();
        var view = new ValencyView(renderer);
        view.Show(request.Name, result);
        if (result.Undecided is { } run)
        {
            view.Saved(ReplayFile.Save(algorithms, file, request, run.Story, target.Undecided!.Value.Claim.Name, ExitCode.Success));
        }

        view.Conclude(request.Name, result);
        if (json)
        {
            ValencyView.End(request.Name, result);
        }

        return ValencyView.VerdictOf(result).ToExitCode();
    }

    public static VerdictKind VerdictOf(CheckResult result)
    {
        var ofSearch = result.Failure is not null ? VerdictKind.Violated
            : result.Complete && !result.TestedNothing ? VerdictKind.Holds
            : VerdictKind.Undecided;
        return result.Verdicts.Select(verdict => verdict.CountsAs).Append(ofSearch).Worst();
    }

    private static T Refused<T>(Func<T> check) => BadInputs.From(check, error => error is ArgumentException or NotSupportedException);

    private static CheckOptions OptionsOf(ParseResult parsed, CheckTarget target, string name)
    {
        var properties = parsed.GetValue(Property) ?? [];
        var known = target.Properties.Select(property => property.Name).ToList();
        if (properties.FirstOrDefault(property => !known.Contains(property)) is { } unknown)
        {
            throw new BadInput(Suggest.Unknown($"property of {name}", unknown, known));
        }

        return new CheckOptions
        {
            Properties = properties.ToSet(),
            Symmetry = parsed.GetRequiredValue(Symmetry),
            StopAtViolation = !parsed.GetRequiredValue(All),
            MaxStates = Count("--max-states", parsed.GetRequiredValue(MaxStates)),
            MaxDepth = parsed.GetValue(MaxDepth) ?? int.MaxValue,
            MemoryBytes = Size(parsed.GetRequiredValue(Memory)),
            Threads = parsed.GetRequiredValue(Threads),
        };
    }

    internal static long Count(string name, string text) =>
        text == "none" ? long.MaxValue
        : long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0 ? count
        : throw new BadInput($"{name} needs a number from 1, not \"{SafeText.Shorten(text, 60)}\".");

    internal static long Size(string text)
    {
        var shift = text.Length == 0 ? 0 : char.ToLowerInvariant(text[^1]) switch { 'k' => 10, 'm' => 20, 'g' => 30, _ => 0 };
        return text == "most" ? GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 5 * 4
            : long.TryParse(shift > 0 ? text[..^1] : text, NumberStyles.None, CultureInfo.InvariantCulture, out var size)
                && size <= long.MaxValue >> shift && size << shift >= LeastMemory ? size << shift
            : throw new BadInput($"--memory needs a size such as 512m or 8g, {LeastMemory >> 20}m or more, not \"{SafeText.Shorten(text, 60)}\".");
    }

    /// <summary>The values of <c>--set</c>, as the parameters read them.</summary>
    /// <exception cref="BadInput">There is no such parameter, or one is out of range.</exception>
    public static Dictionary<string, int> Values(string name, Seq<ScenarioParameter> known, IReadOnlyDictionary<string, string> given)
    {
        var values = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (key, text) in given)
        {
            var parameter = known.FirstOrDefault(one => one.Name == key)
                ?? throw new BadInput(Suggest.Unknown($"parameter of {name}", key, known.Select(one => one.Name)));
            try
            {
                values.Add(key, parameter.Read(text));
            }
            catch (FormatException error)
            {
                throw new BadInput($"--set {error.Message}");
            }
        }

        return values;
    }
}

/// <summary>What was asked to be checked.</summary>
/// <param name="Name">Of the model.</param>
/// <param name="Values">Its parameters.</param>
/// <param name="World">Network and faults.</param>
public sealed record CheckRequest(string Name, IReadOnlyDictionary<string, int> Values, CheckWorld World);
