using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Saves the way to the moment that is shown as a spec.</summary>
public static class RunSpec
{
    /// <param name="run">A watched or a steered run.</param>
    /// <param name="algorithms">Its algorithm.</param>
    /// <param name="holders">By scenario, the type that holds the lab's version of the algorithm.</param>
    /// <param name="request">Has the reader's code, if that is what runs.</param>
    /// <exception cref="BadInput">No spec can run this, or assert anything about it.</exception>
    public static JsonObject Answer(Run run, AlgorithmSet algorithms, Dictionary<string, string> holders, PageRequest.Spec request)
    {
        var kind = request.Kind;
        var name = run.Setup.Cluster?.Form ?? AlgorithmSet.AsChecked + algorithms.FamilyName(run.Setup.Name);
        var algorithm = algorithms.All.FirstOrDefault(known => SpecSubject.NamesIn(known).Contains(name));
        if (algorithm is null || run.Subject.Scenario is not { } scenario || kind == CodeKind.Exercise)
        {
            throw new BadInput("Only an algorithm's run can be saved as a spec, not that of a textbook model or an exercise.");
        }

        var subject = SpecSubject.Of(algorithm, name, run.Setup.Values.ToMap(pair => pair.Key, pair => pair.Value));
        var verdicts = run.Now.Scene.Findings.Value.ToMap(finding => finding.Name, finding => finding.Verdict);
        var played =
            new PlayedRoles(algorithm, subject, scenario, StepsOf(run, subject), verdicts) { Nodes = run.Setup.Cluster?.Nodes ?? 0 };
        var files = RunSources.Masked(request.Files, request.Originals);
        var xunit = XunitVersion.Of(request.Xunit);
        if (kind == CodeKind.Own)
        {
            played = played with { Catalogue = SpecSources.OwnAlgorithms, Namespace = "Specs", SeesInternals = true };
            return ToJson(played.ToSpec(xunit), SpecSources.OfProgram(files, xunit));
        }

        var holder = Type.GetType(holders[run.Setup.Name.Split(':')[0]], throwOnError: true)!;
        played = played with { Holder = Holders.PropertyOf(holder) };
        if (kind is null)
        {
            return ToJson(played.ToSpec(xunit), []);
        }

        played = played with { Catalogue = SpecSources.EditedAlgorithms, Namespace = holder.Namespace + SpecSources.Edited };
        return ToJson(played.ToSpec(xunit), SpecSources.OfClassic(files, request.Changed, holder));
    }

    public static JsonObject ToJson(SavedSpec spec, Dictionary<string, string> sources) => new()
    {
        ["name"] = spec.Name,
        ["text"] = spec.Text,
        ["project"] = new JsonObject(spec.ToProject(sources).Select(file => KeyValuePair.Create(file.Key, (JsonNode?)file.Value))),
    };

    /// <summary>Steered runs have no time, so moments are counted instead. A moment's faults come before its turns.</summary>
    private static List<PlayedStep> StepsOf(Run run, SpecSubject subject)
    {
        var turns = new TurnSteps(subject.Form);
        var steps = new List<PlayedStep>();
        if (run.Setup.IsSteered)
        {
            steps.Add(new PlayedStep.LeftOut(0, "the order in which you delivered messages and fired timers, and any repeated message"));
        }
        else if (run.Setup.Faults != "none" || run.Setup.File is not null)
        {
            steps.Add(new PlayedStep.LeftOut(0, "the simulator's random faults of single messages, disks and clocks"));
        }

        var isCalm = true;
        foreach (var moment in run.Now.Path())
        {
            var at = 2L * moment.Number;
            var line = run is WatchedRun ? WatchedRun.CommandOf(moment.Move) : null;
            var faults = moment.Before is null ? [] : FaultsAt(at, moment.Scene);
            if (isCalm && faults.Count > 0)
            {
                isCalm = false;
                var held = moment.Before!.Scene.Findings.Value.Where(finding => finding.Holds);
                steps.Add(new PlayedStep.Reached(at, [.. held.Select(finding => finding.Name)]));
            }

            if (line is not null && Commands.WordsOf(line) is [var palette, var command, ..]
                && PlayedStep.OfCommand(at, palette, command) is { } typed)
            {
                steps.Add(typed);
            }

            steps.AddRange(faults);
            foreach (var turn in moment.Scene.Turns)
            {
                turns.See(moment.Scene.Down.Contains(turn.Where.Node) ? at - 1 : at, turn, isTyped: line is not null);
            }
        }

        return [.. steps.Concat(turns.SoFar()).OrderBy(step => step.At)];
    }

    private static List<PlayedStep> FaultsAt(long at, Scene scene)
    {
        List<PlayedStep> steps = [.. scene.Faults.Select(fault => new PlayedStep.Fault(at, fault))];
        if (scene.HasLostMessage)
        {
            steps.Add(new PlayedStep.LeftOut(at, "the loss of a single message"));
        }

        return steps;
    }
}
