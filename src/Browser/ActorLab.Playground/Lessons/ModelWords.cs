namespace ActorLab.Playground;

/// <summary>A steered run as the text that the palette <c>model</c> prints, and that its patterns match.</summary>
public static class ModelWords
{
    public static string Of(ToldTurn turn) =>
        turn.What + (turn.Why == "" ? "" : $" → {turn.Why}") + (turn.Sends == "" ? "" : $"; sends {turn.Sends}");

    /// <summary>How the line of a violated property begins.</summary>
    public static string Broken(string property) => $"{property} is broken";

    /// <summary>What can happen next, in the order of <see cref="SteeredRun.Offers"/>. Each sentence is followed by the move.</summary>
    public static List<string> OfOffers(SteeredRun run) => run.Now.Number == 0
        ? StartWords.FieldsOf([.. run.Offers.Select(offer => offer.Step.Value)])
        : [.. run.Offers.Select(offer => $"{Of(StepWords.Of(run.Subject, offer.Step.Value))} [{offer.Move}]")];

    /// <summary>All that the stage shows: actors, messages and verdicts.</summary>
    public static void ShowState(SteeredRun run, OutputWriter output)
    {
        var scene = run.Now.Scene;
        var scenario = new SceneFrames(run).Now(drawsFigures: false);
        foreach (var part in scenario.Parts.Select(cached => cached.Value))
        {
            foreach (var actor in part.Actors ?? [])
            {
                var status = scene.Down.Contains(new NodeId(part.Node)) ? "down" : actor.IsTraitor ? "traitor" : actor.Status;
                output.Line(Cell.Strong($"{part.Node}/{actor.Role}: "), string.Join(", ", FactsOf(part, actor, status)));
            }
        }

        foreach (var variable in scene.Variables)
        {
            output.Line($"{variable.Name} = {variable.Value}");
        }

        foreach (var group in scenario.Stage?.Groups ?? [])
        {
            output.Line($"{group.Label}: {string.Join(", ", group.Members)}");
        }

        foreach (var message in scenario.Time!.Flights.Select(flight => flight.Value.Message))
        {
            output.Line($"under way: {message.Label ?? message.Name} from {message.Key.From} to {message.To}", Tone.Dim);
        }

        foreach (var finding in scene.Findings.Value.Where(finding => !finding.IsBroken))
        {
            output.Line($"{finding.Name} {(finding.Holds ? "holds" : "is not checked")}", Tone.Dim);
        }

        ShowViolations(run, output);
    }

    public static void ShowViolations(SteeredRun run, OutputWriter output)
    {
        foreach (var finding in run.Now.Scene.Findings.Value.Where(finding => finding.IsBroken))
        {
            output.Line($"{Broken(finding.Name)}: {finding.Sentence}", Tone.Bad);
        }
    }

    private static List<string> FactsOf(PartFrame part, ActorFrame actor, string? status)
    {
        List<string> facts = [status ?? "", .. actor.Fields.Select(field => $"{field.Name} {field.Text}".Trim())];
        if (actor.Tally is { } tally)
        {
            facts.Add($"{tally.What} {tally.Has} of {tally.Needs}");
        }

        if (part.Rows.FirstOrDefault(row => row.Name == actor.Row) is { } log && log.Cells.All(cell => cell.Place is null))
        {
            facts.Add($"log [{string.Join(' ', log.Cells.Select(cell => cell.IsPending ? $"{cell.Text}?" : cell.Text))}]");
        }

        return facts.FindAll(fact => fact != "");
    }
}
