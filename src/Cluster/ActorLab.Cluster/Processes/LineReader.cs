namespace ActorLab.Cluster;

/// <summary>Splits a program's output into lines, without their ends and without byte-order marks.</summary>
public sealed class LineReader(Stream pipe, int maxBytes)
{
    private const int UsualBytes = 16 << 10;

    private byte[] _buffer = new byte[Math.Min(UsualBytes, maxBytes)];
    private int _filled;

    /// <summary>What has been read of a line that has not ended.</summary>
    public int Unfinished => Volatile.Read(ref _filled);

    /// <summary>Called when all lines so far have been given.</summary>
    public Action? BeforeRead { get; init; }

    /// <summary>Blocks until the output ends.</summary>
    /// <param name="line">Gets each line that is not empty, a last one without an end too.</param>
    /// <param name="tooLong">Gets the start of a line beyond the limit. The rest of that line is skipped.</param>
    /// <param name="read">Gets the bytes as they come.</param>
    public void ReadAll(Action<ReadOnlySpan<byte>> line, Action<ReadOnlySpan<byte>> tooLong, Action<ReadOnlySpan<byte>>? read = null)
    {
        var isSkipping = false;
        while (Fill() is > 0 and var count)
        {
            read?.Invoke(_buffer.AsSpan(_filled, count));
            var start = 0;
            var searched = _filled;
            var end = _filled + count;
            while (_buffer.AsSpan(searched, end - searched).IndexOf((byte)'\n') is >= 0 and var offset)
            {
                Give(isSkipping ? [] : _buffer.AsSpan(start, searched + offset - start), line);
                start = searched + offset + 1;
                searched = start;
                isSkipping = false;
            }

            if (end - start >= maxBytes && !isSkipping)
            {
                tooLong(_buffer.AsSpan(start, end - start));
                isSkipping = true;
            }

            _filled = isSkipping ? 0 : end - start;
            if (start > 0)
            {
                _buffer.AsSpan(start, _filled).CopyTo(_buffer);
            }
        }

        Give(_buffer.AsSpan(0, _filled), line);
    }

    private static void Give(ReadOnlySpan<byte> text, Action<ReadOnlySpan<byte>> line)
    {
        text = (text.StartsWith("\uFEFF"u8) ? text[3..] : text).TrimEnd(" \t\r"u8);
        if (!text.IsEmpty)
        {
            line(text);
        }
    }

    private int Fill()
    {
        BeforeRead?.Invoke();
        if (_filled == _buffer.Length)
        {
            Array.Resize(ref _buffer, Math.Min(2 * _buffer.Length, maxBytes));
        }

        try
        {
            return pipe.Read(_buffer.AsSpan(_filled));
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            return 0;
        }
    }
}
