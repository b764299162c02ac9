using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>Puts a scenario's actors on the stage, whichever host runs them.</summary>
public static class Staging
{
    private const int MaxFields = 4;
    private const int MaxGuessedFields = 3;
    private const int MaxGroups = 3;
    private const int MaxArrows = 16;
    private const int MaxQueued = 3;
    private const int MaxName = 20;
    private const int MaxText = 48;

    /// <param name="scenario">What runs.</param>
    /// <param name="run">Null if the host does not know all states.</param>
    public static StageFrame Of(Scenario scenario, RunSoFar? run)
    {
        var illustration = scenario.Illustration;
        var placed = scenario.Placements.Select(placement => placement.Address.Role).Distinct().OrderBy(role => role != "client").ToList();
        var stage = new StageFrame($"{illustration.Layout}", [.. illustration.Roles.Intersect(placed).Union(placed)], [])
        {
            NumberName = illustration.NumberName,
        };
        return run is null ? stage : At(stage, illustration, run);
    }

    /// <summary>The stage with the outlines and arrows of a run's last moment.</summary>
    public static StageFrame At(StageFrame stage, Illustration illustration, RunSoFar run)
    {
        var arrows = Illustration.Guarded(() => illustration.Arrows(run).Take(MaxArrows).Select(Of).ToArray(), _ => []);
        return stage with
        {
            Groups = Illustration.Guarded(() => illustration.Groups(run).Take(MaxGroups).Select(Of).ToArray(), _ => []),
            Arrows = arrows.Length == 0 ? null : arrows,
        };
    }

    /// <summary>Cards are users' code: one that throws says so in its own place.</summary>
    public static ActorFrame ActorOf(Illustration illustration, LiveForm form, string role, object state, LiveTally? tally)
    {
        var isTraitor = illustration.Betrays(state) || Illustration.Guarded(() => form.IsTraitor(state), _ => false);
        var own = TurncoatState.Unmask(state);
        return Illustration.Guarded(
            () => FrameOf(illustration.Card(own) ?? GuessedCard(illustration, own)),
            error => FrameOf(new ActorCard(("", $"its card threw {error.GetType().Name}"))));

        ActorFrame FrameOf(ActorCard card)
        {
            var status = card.Status?.Text ?? Illustration.Guarded(() => form.Caption(own), _ => null);
            return new ActorFrame(
                role,
                status is null || status == role ? null : SafeText.Shorten(status, MaxName),
                FigureJson.NameOf(card.Status?.Ink ?? Ink.Plain),
                isTraitor,
                [.. card.Fields.AsEnumerable().Take(MaxFields).Select(field => FieldOf(field.Name, field.Value))],
                card.Row is null ? null : SafeText.Shorten(card.Row, MaxText),
                tally is null ? null : tally with { What = SafeText.Shorten(tally.What ?? "", MaxName) })
            {
                Shape = card.Shape == ActorShape.Automatic ? null : $"{card.Shape}".ToLowerInvariant(),
                Face = card.Face is { } face ? FaceOf(face) : null,
                IsLeader = card.IsLeader ? true : null,
                Queue = card.Queue is { } queue ? QueueOf(queue) : null,
            };
        }
    }

    public static FieldFrame FieldOf(string name, Box value) =>
        new(SafeText.Shorten(name, MaxName), SafeText.Shorten(value.Text, MaxText), FigureJson.NameOf(value.Ink));

    private static FaceFrame FaceOf(Box face) => new(SafeText.Shorten(face.Text, MaxName), FigureJson.NameOf(face.Ink), face.IsDashed);

    private static QueueFrame QueueOf(Seq<Box> queue) => new(
        [.. queue.AsEnumerable().Take(MaxQueued).Select(item => FieldOf("", item with { Text = SafeText.Shorten(item.Text, MaxName) }))],
        queue.Count);

    private static ArrowFrame Of(Arrow arrow) => new(
        SafeText.Shorten(arrow.From, MaxText), SafeText.Shorten(arrow.To, MaxText), SafeText.Shorten(arrow.Label.Text, MaxText),
        FigureJson.NameOf(arrow.Label.Ink));

    private static GroupFrame Of(ActorGroup group) => new(
        SafeText.Shorten(group.Label.Text, MaxText),
        FigureJson.NameOf(group.Label.Ink),
        [.. group.Nodes.Select(node => $"{node}/{group.Role}")]);

    /// <summary>The first facts of its illustration, or else the first fields of its state.</summary>
    private static ActorCard GuessedCard(Illustration illustration, object state)
    {
        var fields = illustration.Facts is not null || TurnWords.IsOfClient(state.GetType())
            ? illustration.FactsOf(state).Select(fact => ("", new Box(fact)))
            : Canonical.ChangesWithoutBefore(null, state).Where(field => !field.After.StartsWith(nameof(NoDisk), StringComparison.Ordinal))
                .Select(field => (field.Path.Split('.')[^1].ToLowerInvariant(), new Box(field.After)));
        return new ActorCard([.. fields.Take(MaxGuessedFields)]);
    }
}
