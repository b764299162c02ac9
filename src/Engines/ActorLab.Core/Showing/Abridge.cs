namespace ActorLab.Core;

/// <summary>Shortens evidence without losing the part that a sentence is about.</summary>
public static class Abridge
{
    private const string Gap = "...";

    /// <summary>The beginning and the end: long keys, and values that grew by appends, differ there.</summary>
    public static string Middle(string text, int max) => Around(text, text.Length, max);

    /// <summary>The beginning, and the characters around a position.</summary>
    public static string Around(string text, int position, int max)
    {
        var (head, window) = ((max / 2) - Gap.Length, (max / 2) - Gap.Length);
        if (text.Length <= max || position - (window / 2) <= head + Gap.Length)
        {
            return SafeText.Shorten(text, max);
        }

        var from = Math.Min(position - (window / 2), text.Length - window);
        from += char.IsLowSurrogate(text[from]) ? 1 : 0;
        return SafeText.Shorten(text, head + Gap.Length) + SafeText.Shorten(text[from..], window + Gap.Length);
    }

    /// <summary>The items at some positions, with "..." for each run of others.</summary>
    public static IEnumerable<string> Keeping(int count, IEnumerable<int> positions, Func<int, string> describe)
    {
        var next = 0;
        foreach (var position in positions.Where(position => position >= 0 && position < count).Distinct().Order())
        {
            if (position > next)
            {
                yield return Gap;
            }

            yield return describe(position);
            next = position + 1;
        }

        if (next < count)
        {
            yield return Gap;
        }
    }
}
