namespace ActorLab.Core;

/// <summary>What a scenario's illustration says of a run's messages and roles. A saved picture keeps it.</summary>
/// <param name="Labels">The algorithm's label for each text of a message.</param>
/// <param name="Traitors">Their addresses.</param>
/// <param name="Lies">The messages that are lies.</param>
public sealed record PictureWords(KeyValuePair<string, string>[] Labels, string[] Traitors, PictureWords.Lie[] Lies)
{
    private const int MaxLabelledText = 4_000;

    /// <summary>Null if there is nothing to say.</summary>
    public static PictureWords? Of(Picture picture)
    {
        if (picture.Reel is not { } reel)
        {
            return picture.SavedWords;
        }

        var turns = reel.Turns.ToList();
        var sends = (from one in turns from send in one.Turn.Effects.OfType<Effect.Send>() select (one.Event, one.Turn, Send: send))
            .ToList();
        var messages = sends.Select(one => one.Send.Message).Distinct(ReferenceEqualityComparer.Instance).OfType<object>();
        var operations = turns.Select(one => one.Turn.Input).OfType<Input.Deliver>().Where(asked => asked.Sender == Address.Outside);
        var labels = from message in messages.Concat(operations.Select(asked => asked.Message))
                     let label = reel.Illustration.LabelOf(message)
                     where label is not null
                     let text = Canonical.Text(message)
                     where text.Length <= MaxLabelledText
                     select KeyValuePair.Create(text, label);
        var words = new PictureWords(
            [.. labels.DistinctBy(one => one.Key)],
            [.. turns.Where(one => reel.Illustration.Betrays(one.Turn.After)).Select(one => $"{one.Turn.Where}").Distinct()],
            [.. sends.Where(one => TraitorNotes.IsLie(one.Turn.Effects, one.Send)).Select(one => new Lie(one.Event, $"{one.Send.To}"))]);
        return words is { Labels: [], Traitors: [], Lies: [] } ? null : words;
    }

    /// <summary>A file may lack any part.</summary>
    public bool IsWhole() => this is { Labels: not null, Traitors: not null, Lies: not null }
        && Labels.SelectMany(label => new[] { label.Key, label.Value }).Concat(Traitors).Concat(Lies.Select(lie => lie?.To))
            .All(text => text is not null);

    /// <summary>The turn at this event lied to this address.</summary>
    public sealed record Lie(int Event, string To);
}
