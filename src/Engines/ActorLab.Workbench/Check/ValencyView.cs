using System.Globalization;
using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary><c>lab check --valency</c>, as people and programs read it.</summary>
internal sealed class ValencyView(IRenderer renderer)
{
    /// <summary>It holds if the valencies were computed, whatever they are. It is broken if a role failed.</summary>
    public static VerdictKind VerdictOf(ValencyResult result) =>
        result.Complete ? VerdictKind.Holds : result.HasFailed ? VerdictKind.Violated : VerdictKind.Undecided;

    public void Show(string name, ValencyResult result)
    {
        renderer.ShowLines(result.Remarks);
        if (result.Complete)
        {
            renderer.Show(new Output.Table(
                ["valency", "states", "starts"],
                [.. result.KnownWorlds.Select(one => new Cell[]
                {
                    Cell.Strong(one.Name), Number(one.Count),
                    Number(result.KnownStarts.FirstOrDefault(start => start.Name == one.Name)?.Count ?? 0),
                })]));
            ShowLemma2(result.Lemma2!, isExact: result.Open == 0);
            ShowLemma3(result.Lemma3);
            ShowRun(result);
        }

        Line($"{name}: {Number(result.Distinct)} distinct states, {Number(result.Generated)} generated, depth {result.Depth}, "
            + $"{result.Elapsed.TotalSeconds.ToString("F2", CultureInfo.InvariantCulture)} s");
        if (result.StoppedBecause is { } reason)
        {
            renderer.Show(new Output.Line([Cell.Warn($"Valencies were not computed: {reason}.")]));
        }
    }

    public void Saved(string file) => Line($"The undecided run is in {file}; lab replay {DiagramOutputs.Quoted(file)} shows it again.");

    /// <summary>What the result means for the theorem of Fischer, Lynch and Paterson.</summary>
    public void Conclude(string name, ValencyResult result)
    {
        if (!result.Complete)
        {
            return;
        }

        Title("Conclusion: " + result.Undecided switch
        {
            null => $"every fair run of {name} decides, within the faults and bounds that were explored. That does not refute FLP, "
                + "which allows any delay and one crash: then a deterministic protocol either risks disagreement or may never decide.",
            { WayOut: not null } => $"a fair run of {name} never decides, but only if its random choices keep falling the wrong way. "
                + "FLP rules out deterministic consensus that always terminates; chance is a way around it.",
            _ => $"{name} has a fair run that never decides. FLP says that this is no accident: with unbounded delays and one "
                + "possible crash, no deterministic consensus protocol always terminates.",
        });
    }

    /// <summary>The line of JSON.</summary>
    public static void End(string name, ValencyResult result)
    {
        var lemma3 = result.Lemma3;
        System.Console.Out.WriteLine(JsonSerializer.Serialize(
            new
            {
                name,
                result.Distinct,
                result.Generated,
                result.Depth,
                result.Complete,
                Seconds = result.Elapsed.TotalSeconds,
                Decisions = result.Decisions.ToArray(),
                Worlds = Counts(result.Worlds),
                Starts = Counts(result.Starts),
                result.Open,
                BivalentStart = result.Lemma2?.Bivalent is not null,
                AdjacentStartsDifferAt = result.Lemma2?.Adjacent?.Differs.ToString(),
                Lemma3 = lemma3 is null ? null : new { lemma3.Pairs, lemma3.Found, lemma3.None, lemma3.Unknown },
                UndecidedRun = result.Undecided is not { } run ? null : new
                {
                    Steps = run.Story.Steps.Count,
                    run.Story.LoopsTo,
                    Cycle = Counts(run.Cycle),
                    WaysOut = run.WayOut?.Worlds ?? 0,
                },
                result.Choosing,
                result.ChoosingOut,
                result.StoppedBecause,
                Remarks = result.Remarks.ToArray(),
                Verdict = VerdictOf(result),
                Exit = VerdictOf(result).ToExitCode(),
            },
            OutputJson.Options));
    }

    private static Dictionary<string, long> Counts(Seq<ValencyClass> classes) => classes.ToDictionary(one => one.Name, one => one.Count);

    private void ShowLemma2(Lemma2 lemma, bool isExact)
    {
        var fails = isExact ? "Lemma 2 fails" : "Lemma 2 fails within the bounds";
        if (lemma.Bivalent is { } bivalent)
        {
            Title("Lemma 2: a bivalent initial state.");
            ShowStart(bivalent);
        }
        else if (lemma.Adjacent is { } adjacent)
        {
            Title($"{fails}: no initial state is bivalent. Two that differ in {adjacent.Differs} only:");
            Line($"  {adjacent.OneValency}:");
            ShowStart(adjacent.One);
            Line($"  {adjacent.OtherValency}:");
            ShowStart(adjacent.Other);
        }
        else
        {
            Title($"{fails}: no initial state is bivalent, and no two that differ in one process decide differently.");
        }
    }

    private void ShowLemma3(Lemma3? lemma)
    {
        if (lemma is null)
        {
            return;
        }

        Title($"Lemma 3: {Number(lemma.Pairs)} pairs of a bivalent state and an event e applicable there; with e last a bivalent state is "
            + $"reached for {Number(lemma.Found)}, for {Number(lemma.None)} there is none"
            + (lemma.Unknown > 0 ? $", {Number(lemma.Unknown)} are unknown." : "."));
        if (lemma.Example is { } example)
        {
            Line($"  The nearest where e at once {(example.IsOpen ? "might" : "would")} end bivalence, e being: {example.Event}");
            ShowSteps(example.Story, example.From, "the state is bivalent; others first, then e:");
        }

        if (lemma.Missing is { } missing)
        {
            Line($"  The nearest counterexample, where e is: {missing.Event}");
            ShowSteps(missing.Story, missing.From, "the state is bivalent");
            if (missing.Neighbour != "")
            {
                Line($"  Here e leads to a state that is {missing.OneValency}; after \"{missing.Neighbour}\" e leads to one that is "
                    + $"{missing.OtherValency}.");
                Line(missing.SameProcess
                    ? "  Both are steps of one process: everything depends on it, and if it stops nobody can decide (case 2)."
                    : "  They are steps of two processes.");
            }
        }
    }

    private void ShowRun(ValencyResult result)
    {
        if (result.Undecided is not { } run)
        {
            Title("There is no fair run that never decides.");
            return;
        }

        Title($"A fair run that never decides: {run.Story.LoopsTo} steps, then a cycle of {run.Story.Steps.Count - run.Story.LoopsTo}. The "
            + $"states of the cycle: {string.Join(", ", run.Cycle.Select(one => $"{one.Count} {one.Name}"))}.");
        ShowStart(run.Story);
        var steps = $"{run.Story}".Split('\n').SkipWhile(line => line.TrimStart().StartsWith('-') || line.StartsWith("      "));
        renderer.ShowLines(steps.Where(line => line.Length > 0));
        if (run.WayOut is { } way)
        {
            var end = result.Open == 0 ? "a univalent state" : "a state that is univalent within the bounds";
            Title($"Choices lead out: from {way.Worlds} of these states the same events with other outcomes reach {end}. "
                + $"In all, {Number(result.ChoosingOut)} of {Number(result.Choosing)} bivalent states with a choice have an outcome that does so alone.");
            ShowSteps(way.Story, way.From, "the cycle is left:");
            Line($"  The state is {way.Valency}.");
        }
        else if (result.Choosing == 0)
        {
            Line("  Every event has only one outcome, so no random choice can end this run.");
        }
    }

    private void ShowStart(Story story) => renderer.ShowLines(story.Boots.Select(boot => $"    {boot.Where}: {boot.AfterText}"));

    private void ShowSteps(Story story, int from, string what)
    {
        ShowStart(story);
        for (var i = 0; i < story.Steps.Count; i++)
        {
            if (i == from)
            {
                Line($"    {what}");
            }

            Line($"{i + 1,3} {story.Steps[i].Text}");
        }

        if (from == story.Steps.Count)
        {
            Line($"    {what}");
        }
    }

    private void Title(string text) => renderer.Show(new Output.Line([Cell.Strong(text)]));

    private void Line(string text) => renderer.Show(new Output.Line([text]));

    private static string Number(long number) => number.ToString("N0", CultureInfo.InvariantCulture);
}
