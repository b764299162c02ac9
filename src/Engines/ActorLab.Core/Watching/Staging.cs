using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>Puts a scenario's actors on the stage, whichever host runs them.</summary>
internal static class Staging
{
    private const int MaxFields = 4;
    private const int MaxGuessedFields = 3;
    private const int MaxGroups = 3;
    private const int MaxName = 20;
    private const int MaxText = 48;

    /// <param name="scenario">What runs.</param>
    /// <param name="run">Null if the host does not know all states.</param>
    public static StageFrame Of(Scenario scenario, RunSoFar? run)
    {
        var illustration = scenario.Illustration;
        var placed = scenario.Placements.Select(placement => placement.Address.Role).Distinct().OrderBy(role => role != "client").ToList();
        var groups = run is null ? [] : GroupsOf(illustration, run);
        return new($"{illustration.Layout}", [.. illustration.Roles.Intersect(placed).Union(placed)], groups);
    }

    public static GroupFrame[] GroupsOf(Illustration illustration, RunSoFar run) =>
        Illustration.Guarded(() => illustration.Groups(run).Take(MaxGroups).Select(Of).ToArray(), _ => []);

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
                tally is null ? null : tally with { What = SafeText.Shorten(tally.What ?? "", MaxName) });
        }
    }

    public static FieldFrame FieldOf(string name, Box value) =>
        new(SafeText.Shorten(name, MaxName), SafeText.Shorten(value.Text, MaxText), FigureJson.NameOf(value.Ink));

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
