using System.Buffers.Binary;

namespace ActorLab.Cluster;

/// <summary>
/// Tells a write-ahead log of SQLite that was damaged from one whose end was torn by a power failure. SQLite reads up to
/// the first frame whose checksum is wrong and forgets the rest without a word: right for a torn end, but after damage in
/// the middle acknowledged transactions would be gone, and a role would come back having forgotten its promises.
/// Every commit of the lab is synced before the next begins, so a power failure tears one transaction. The next start writes
/// over it from its first frame on, and may be torn in turn: each piece that is left belongs to one transaction and has one
/// commit at most. Frames of one piece follow from each other by their checksums, so two commits in a piece are damage.
/// </summary>
/// <remarks>
/// What it cannot tell from a torn end: damage in the very last transaction of the log, and in the last two if both are hit.
/// The format: sqlite.org/fileformat2.html, section 4, "The Write-Ahead Log". Numbers are big-endian.
/// </remarks>
internal static class WriteAheadLog
{
    private const int HeaderBytes = 32;
    private const int FrameHeaderBytes = 24;
    private const uint Magic = 0x377f0682; // the lowest bit says that checksums read big-endian words
    private const int LeastPage = 512;
    private const int LargestPage = 65_536;

    /// <summary>What is wrong with a log; null when it is whole, torn at its end only, or not there.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static string? DamageOf(string path)
    {
        try
        {
            // Other nodes may be writing the log of the shared journal, and the last to close it deletes it.
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            return DamageOf(file);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    private static string? DamageOf(FileStream file)
    {
        var header = new byte[HeaderBytes];
        if (file.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false) < HeaderBytes)
        {
            return null; // nothing was ever committed to it
        }

        var bigEndian = (Word(header, 0) & 1) == 1;
        var page = (int)Word(header, 8);
        if ((Word(header, 0) & ~1u) != Magic || page is < LeastPage or > LargestPage
            || Sum(default, header.AsSpan(0, 24), bigEndian) != Stored(header, 24))
        {
            return "the header of its write-ahead log is damaged";
        }

        return CommitsBehindABadFrame(file, header, page, bigEndian) is var lost and > 1
            ? $"its write-ahead log is broken in the middle: {lost} commits follow a damaged frame"
            : null;
    }

    /// <summary>From the first bad frame on, the most commits in one piece: frames that follow from each other.</summary>
    private static int CommitsBehindABadFrame(FileStream file, byte[] header, int page, bool bigEndian)
    {
        var frame = new byte[FrameHeaderBytes + page];
        var before = Stored(header, 24);
        var computed = before;
        var (bad, ours, commits, most) = (false, true, 0, 0);
        while (file.ReadAtLeast(frame, frame.Length, throwOnEndOfStream: false) == frame.Length)
        {
            var stored = Stored(frame, 16);
            var sum = SumOf(before);

            // Where the sum of the frame before is what was damaged, this one follows from what that sum should have been.
            var follows = sum == stored || (computed != before && SumOf(computed) == stored);
            var ofThisLog = frame.AsSpan(8, 8).SequenceEqual(header.AsSpan(16, 8)); // older frames have other salts
            var wasWhole = !bad;
            bad |= !ofThisLog || sum != stored;

            // Wrong salts may be the damage itself. But after a frame that was torn just before its sum, an earlier round follows too.
            var sharesASalt = Word(frame, 8) == Word(header, 16) || Word(frame, 12) == Word(header, 20);
            ours = ofThisLog || (ours && follows && (sharesASalt || wasWhole));
            commits = follows ? commits : 0;
            commits += bad && ours && Word(frame, 4) != 0 ? 1 : 0;
            most = Math.Max(most, commits);
            (before, computed) = (stored, sum);
        }

        return most;

        (uint, uint) SumOf((uint, uint) start) => Sum(Sum(start, frame.AsSpan(0, 8), bigEndian), frame.AsSpan(FrameHeaderBytes), bigEndian);
    }

    private static uint Word(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadUInt32BigEndian(bytes[at..]);

    private static (uint, uint) Stored(ReadOnlySpan<byte> bytes, int at) => (Word(bytes, at), Word(bytes, at + 4));

    private static (uint, uint) Sum((uint First, uint Second) sum, ReadOnlySpan<byte> bytes, bool bigEndian)
    {
        for (var i = 0; i < bytes.Length; i += 8)
        {
            sum.First += Read(bytes[i..]) + sum.Second;
            sum.Second += Read(bytes[(i + 4)..]) + sum.First;
        }

        return sum;

        uint Read(ReadOnlySpan<byte> word) =>
            bigEndian ? BinaryPrimitives.ReadUInt32BigEndian(word) : BinaryPrimitives.ReadUInt32LittleEndian(word);
    }
}
