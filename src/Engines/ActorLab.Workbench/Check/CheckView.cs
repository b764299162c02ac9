using System.Globalization;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A check as people and programs read it.</summary>
internal sealed class CheckView(IRenderer renderer, bool json)
{
    private readonly bool _isLive = !System.Console.IsErrorRedirected;
    private bool _hasLine;
    private TimeSpan _lastLine;

    /// <summary>All that can be checked.</summary>
    /// <param name="algorithms">Those of the program.</param>
    /// <param name="renderer">Where to.</param>
    /// <param name="json">A line of JSON for each.</param>
    public static void ShowList(AlgorithmSet algorithms, IRenderer renderer, bool json)
    {
        foreach (var family in CheckFamily.All(algorithms))
        {
            if (json)
            {
                ListAsJson(family);
                continue;
            }

            var shown = algorithms.FullName(family.Name);
            renderer.Show(new Output.Line([Cell.Strong(shown), $"  {family.Summary}"]));
            if (algorithms.All.SelectMany(one => one.Aliases).Where(alias => alias != shown && algorithms.FamilyName(alias) == family.Name)
                .ToList() is { Count: > 0 } aliases)
            {
                renderer.Show(new Output.Line([$"    also called: {string.Join(", ", aliases)}"]));
            }

            renderer.Show(new Output.Line([$"    source: {family.Source}"]));
            renderer.ShowLines(family.Parameters.Select(GivenValues.HelpOf));
            foreach (var property in OwnPropertiesOf(family))
            {
                renderer.Show(new Output.Line([$"    {KindOf(property)} {property.Name}: {property.Claim}"]));
                if (property.TestedBy is { } coverage)
                {
                    var premises = string.Concat(property.Assumes.Select(premise => $"; {premise.Claim}"));
                    renderer.Show(new Output.Line([Cell.Dim($"        needs: at least one {coverage.Noun}{premises}")]));
                }
            }
        }

        if (!json)
        {
            var (name, claim) = (ModelChecker.DeadlockFreedom.Name, ModelChecker.DeadlockFreedom.Claim);
            renderer.Show(new Output.Line([Cell.Strong(name), $"  In every check: {char.ToLowerInvariant(claim[0])}{claim[1..]}"]));
            renderer.Show(new Output.Line([Cell.Strong("locks"), "  All models called lock-... against the same conditions, in a table."]));
        }
    }

    private static IEnumerable<Property> OwnPropertiesOf(CheckFamily family) =>
        family.With(new Dictionary<string, int>(), new CheckWorld()).Properties.Where(property => property != ModelChecker.DeadlockFreedom);

    private static void ListAsJson(CheckFamily family) => System.Console.Out.WriteLine(JsonSerializer.Serialize(
        new
        {
            family.Name,
            family.Summary,
            family.Source,
            Parameters = family.Parameters.ToArray(),
            Properties = OwnPropertiesOf(family)
                .Select(property => new { property.Name, Kind = KindOf(property), property.Claim }).ToArray(),
        },
        OutputJson.Options));

    /// <summary>Rewrites one line on a terminal; elsewhere writes one every ten seconds. On the error stream.</summary>
    public void Progress(CheckProgress progress)
    {
        var line = $"{Number(progress.Distinct)} distinct, {Number(progress.Generated)} generated, depth {progress.Depth}, "
            + $"queue {Number(progress.Queue)}, {Rate(progress.Generated, progress.Elapsed)}, {progress.MemoryBytes >> 20} MiB";
        if (_isLive)
        {
            _hasLine = true;
            System.Console.Error.Write($"\r{line}\u001b[K");
        }
        else if (progress.Elapsed - _lastLine >= TimeSpan.FromSeconds(10))
        {
            _lastLine = progress.Elapsed;
            System.Console.Error.WriteLine(line);
        }
    }

    /// <summary>Takes the line of progress away.</summary>
    public void Clear()
    {
        if (_hasLine)
        {
            System.Console.Error.Write("\r\u001b[K");
        }
    }

    public void Show(string name, CheckResult result, StoryWords words)
    {
        Clear();
        renderer.Show(new Output.Table(
            ["property", "verdict", "meaning"],
            [.. result.Verdicts.Select(verdict => new Cell[] { Cell.Strong(verdict.Property.Name), CellOf(verdict), verdict.Property.Claim })]));
        foreach (var (title, story, error, violated) in Stories(result))
        {
            if (words.Headline(story, violated) is { } headline)
            {
                renderer.Show(new Output.Line([Cell.Bad(headline)]));
            }

            renderer.Show(new Output.Line([Cell.Bad(title)]));
            StoryWords.Show(renderer, $"{error}".Split('\n', StringSplitOptions.RemoveEmptyEntries));
            StoryWords.Show(
                renderer, error is null && violated is not null ? words.Brief(story, violated) : words.Counterexample(story, null));
        }

        renderer.Show(new Output.Line(
            [$"{name}: {Number(result.Distinct)} distinct states, {Number(result.Generated)} generated, depth {result.Depth}, "
                + $"{Seconds(result.Elapsed)} s{(result.TemporalElapsed > TimeSpan.Zero ? $" and {Seconds(result.TemporalElapsed)} s for temporal properties" : "")}, "
                + $"{Rate(result.Generated, result.Elapsed)}, {result.MemoryBytes >> 20} MiB, "
                + $"{Number(result.Turns)} calls of its code"]));
        renderer.ShowLines(result.Remarks);
        if (result.StoppedBecause is { } reason)
        {
            renderer.Show(new Output.Line([Cell.Warn($"The search is incomplete: {reason}. It reached depth {result.Depth}, with {Number(result.Waiting)} states still queued.")]));
        }

        if (result.StoppedAtViolation && result.Verdicts.Any(verdict => verdict.Kind == VerdictKind.Undecided))
        {
            renderer.Show(new Output.Line(["The search stopped at the first violation; --all continues and decides the remaining properties."]));
        }
    }

    public void Saved(string file) => renderer.Show(new Output.Line([$"The counterexample is in {file}; lab replay {DiagramOutputs.Quoted(file)} shows it again."]));

    /// <summary>The line of JSON, where it is asked for.</summary>
    public void End(string name, CheckResult result)
    {
        if (!json)
        {
            return;
        }

        System.Console.Out.WriteLine(JsonSerializer.Serialize(
            new
            {
                name,
                result.Distinct,
                result.Generated,
                result.Depth,
                result.Complete,
                Seconds = result.Elapsed.TotalSeconds,
                TemporalSeconds = result.TemporalElapsed.TotalSeconds,
                PerSecond = result.Generated / Math.Max(result.Elapsed.TotalSeconds, 1e-9),
                result.MemoryBytes,
                result.Waiting,
                Calls = result.Turns,
                result.StoppedBecause,
                Remarks = result.Remarks.ToArray(),
                Failure = result.Failure?.Message,
                Properties = result.Verdicts.Select(verdict => new
                {
                    verdict.Property.Name,
                    Kind = KindOf(verdict.Property),
                    Verdict = WordOf(verdict),
                    Steps = verdict.Story?.Steps.Count,
                    verdict.Error,
                }).ToArray(),
                Verdict = CheckCommand.VerdictOf(result),
                Exit = CheckCommand.VerdictOf(result).ToExitCode(),
            },
            OutputJson.Options));
    }

    private static IEnumerable<(string Title, Story Story, string? Error, Property? Violated)> Stories(CheckResult result)
    {
        foreach (var verdict in result.Verdicts.Where(verdict => verdict is { Kind: VerdictKind.Violated, Story: not null }))
        {
            yield return verdict.Property == ModelChecker.DeadlockFreedom ? (
                $"Deadlock: no step is possible, and this is not a valid end; the shortest trace has {verdict.Story!.Steps.Count} steps.",
                verdict.Story, null, verdict.Property) : (
                $"{verdict.Property.Name} is violated: {(verdict.Story!.LoopsTo is null ? "a shortest trace" : "a fair behaviour")} "
                + $"of {verdict.Story.Steps.Count} steps.", verdict.Story, verdict.Error, verdict.Property);
        }

        if (result.Failure is { } failure)
        {
            yield return (
                failure.Story is null ? failure.Message : $"{failure.Where} failed: {failure.Message}",
                failure.Story ?? new Story([], []), null, null);
        }
    }

    private static string KindOf(Property property) => property switch
    {
        Property.Always => "always",
        Property.Sometimes => "sometimes",
        Property.Frequency => "frequency",
        Property.Mean => "mean",
        _ => "temporal",
    };

    /// <summary>The verdict in a word or two.</summary>
    public static string WordOf(VerdictKind kind) => kind switch
    {
        VerdictKind.Holds => "holds",
        VerdictKind.Violated => "violated",
        VerdictKind.Reached => "reached",
        VerdictKind.NeverReached => "never reached",
        VerdictKind.Skipped => "not asked for",
        VerdictKind.NotJudged => "not checked",
        _ => "undecided",
    };

    private static string WordOf(Verdict verdict) => WordOf(verdict.Property is Property.OfRuns ? VerdictKind.NotJudged : verdict.Kind);

    private static Cell CellOf(Verdict verdict) => new(WordOf(verdict), verdict.CountsAs.ToTone());

    private static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);

    private static string Seconds(TimeSpan elapsed) => elapsed.TotalSeconds.ToString("F2", CultureInfo.InvariantCulture);

    private static string Rate(long generated, TimeSpan elapsed) =>
        $"{Number((long)(generated / Math.Max(elapsed.TotalSeconds, 1e-3)))}/s";
}
