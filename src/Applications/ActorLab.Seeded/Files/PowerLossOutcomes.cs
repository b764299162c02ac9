namespace ActorLab.Seeded;

/// <summary>
/// What a loss of power may leave of a file on ext4 or XFS. Both journal a truncation apart from the data that follows it, write data back
/// page by page, and make a file longer only when its new pages are on the disk.
/// </summary>
internal static class PowerLossOutcomes
{
    public const int PageBytes = 4096;

    /// <summary>Low, because a file that has lost nothing tests no more than a kill does.</summary>
    public const double ChanceOfNoLoss = 0.125;

    /// <param name="synced">The contents at the last sync.</param>
    /// <param name="written">The contents now.</param>
    /// <param name="minLength">The shortest that the file has been since that sync.</param>
    /// <param name="dice">Picks the outcome.</param>
    public static byte[] Draw(byte[] synced, byte[] written, int minLength, ref Dice dice)
    {
        if (dice.Chance(ChanceOfNoLoss))
        {
            return written;
        }

        List<byte[]> outcomes = [synced];
        if (minLength < synced.Length)
        {
            outcomes.Add(synced[..minLength]);
        }

        var firstBoundary = (minLength / PageBytes) + 1;
        var lastBoundary = (written.Length - 1) / PageBytes;
        if (firstBoundary <= lastBoundary)
        {
            var pages = firstBoundary + (int)dice.Below(lastBoundary - firstBoundary + 1);
            outcomes.Add(written[..(pages * PageBytes)]);
        }

        if (!written.AsSpan().StartsWith(synced.AsSpan(0, minLength)))
        {
            outcomes.Add(MixPages(synced[..minLength], written, ref dice));
        }

        return outcomes[(int)dice.Below(outcomes.Count)];
    }

    private static byte[] MixPages(byte[] contents, byte[] written, ref Dice dice)
    {
        for (var start = 0; start < contents.Length; start += PageBytes)
        {
            if (dice.Chance(0.5))
            {
                Array.Copy(written, start, contents, start, Math.Min(PageBytes, contents.Length - start));
            }
        }

        return contents;
    }
}
