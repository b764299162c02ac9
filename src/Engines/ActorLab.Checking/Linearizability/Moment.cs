namespace ActorLab.Checking;

/// <summary>When the operation at a place in a history was invoked, or returned.</summary>
internal readonly record struct Moment(long At, int Place)
{
    /// <summary>Sorts by time and keeps the order of equal times. This merge sort takes linear time on the usual, nearly sorted input.</summary>
    public static void Sort(PlainList<Moment> moments) => Sort(moments, 0, moments.Count, new PlainList<Moment>());

    private static void Sort(PlainList<Moment> moments, int from, int to, PlainList<Moment> early)
    {
        if (to - from < 2)
        {
            return;
        }

        var middle = from + ((to - from) / 2);
        Sort(moments, from, middle, early);
        Sort(moments, middle, to, early);

        // Only the overlap of the two halves moves. It is merged from the back.
        early.Truncate(0);
        for (var i = middle; i < to && moments[i].At < moments[middle - 1].At; i++)
        {
            early.Add(moments[i]);
        }

        for (int left = middle - 1, right = early.Count - 1; right >= 0;)
        {
            var target = left + right + 1;
            moments[target] = left >= from && moments[left].At > early[right].At ? moments[left--] : early[right--];
        }
    }
}
