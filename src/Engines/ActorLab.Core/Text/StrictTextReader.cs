using System.IO.Compression;
using System.Text;

namespace ActorLab.Core;

/// <summary>
/// Reads the text of a user's file or pipe, which may be packed with gzip. It is UTF-8, unless a byte order mark says UTF-16.
/// Anything else is refused with its line, because a guess or a replacement character could make two names or two values one.
/// </summary>
/// <remarks>
/// Reading throws a <see cref="FormatException"/> with a sentence. <see cref="StreamReader"/> cannot do this job: it stops being strict
/// when it finds a mark of UTF-16, and it has no limits.
/// </remarks>
/// <param name="bytes">The file or pipe. It is closed with this reader.</param>
/// <param name="maxBytes">The longest text, unpacked and as UTF-8. It is counted while it is read, because a pipe has no length.</param>
public sealed class StrictTextReader(Stream bytes, long maxBytes = long.MaxValue) : TextReader
{
    private const int BlockBytes = 16 << 10;
    private const int MarkBytes = 3;
    private const int MaxPackedPipeBytes = 512 << 20;

    private readonly byte[] _block = new byte[BlockBytes];
    private readonly char[] _chars = new char[BlockBytes + 1];
    private Stream _bytes = bytes;
    private Encoding _encoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);
    private Decoder? _decoder;
    private ReadOnlyMemory<char> _unread;
    private long _byteCount;
    private long _lineLength;
    private int _line = 1;

    /// <summary>The longest line in characters, for callers that read whole lines: a line may never end.</summary>
    public long MaxLineLength { get; init; } = long.MaxValue;

    public override int Peek() => Fill() ? _unread.Span[0] : -1;

    public override int Read()
    {
        Span<char> next = stackalloc char[1];
        return Read(next) > 0 ? next[0] : -1;
    }

    public override int Read(char[] buffer, int index, int count) => Read(buffer.AsSpan(index, count));

    public override int Read(Span<char> buffer)
    {
        var count = Fill() ? Math.Min(buffer.Length, _unread.Length) : 0;
        _unread.Span[..count].CopyTo(buffer);
        _unread = _unread[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        _bytes.Dispose();
        base.Dispose(disposing);
    }

    /// <returns>False at the end of the text.</returns>
    private bool Fill()
    {
        for (var isLast = false; _unread.IsEmpty && !isLast;)
        {
            var block = _decoder is null ? FirstBlock() : NextBlock(1);
            isLast = block.IsEmpty;
            if (_decoder is null)
            {
                _decoder = _encoding.GetDecoder();
                block = block[(block.StartsWith(_encoding.Preamble) ? _encoding.Preamble.Length : 0)..];
            }

            try
            {
                _unread = Checked(_chars.AsMemory(0, _decoder.GetChars(block, _chars, flush: isLast)));
            }
            catch (DecoderFallbackException error)
            {
                throw Undecodable(block[..Math.Clamp(error.Index, 0, block.Length)]);
            }
        }

        return !_unread.IsEmpty;
    }

    /// <summary>Its first bytes say whether the text is packed, and whether it has a mark of UTF-16.</summary>
    private ReadOnlySpan<byte> FirstBlock()
    {
        var block = NextBlock(MarkBytes);
        if (block is [0x1F, 0x8B, ..])
        {
            _bytes = new GZipStream(Rewound(block), CompressionMode.Decompress);
            block = NextBlock(MarkBytes);
        }

        if (block is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..])
        {
            _encoding = new UnicodeEncoding(bigEndian: block[0] == 0xFE, byteOrderMark: true, throwOnInvalidBytes: true);
        }

        return block;
    }

    private ReadOnlySpan<byte> NextBlock(int minBytes)
    {
        try
        {
            return _block.AsSpan(0, _bytes.ReadAtLeast(_block, minBytes, throwOnEndOfStream: false));
        }
        catch (InvalidDataException)
        {
            throw new FormatException("This gzip file is damaged.");
        }
    }

    /// <summary>The stream from its first block again. A pipe cannot go back, so it is copied.</summary>
    private Stream Rewound(ReadOnlySpan<byte> block)
    {
        if (_bytes.CanSeek)
        {
            _bytes.Position -= block.Length;
            return _bytes;
        }

        var copy = new MemoryStream();
        for (; !block.IsEmpty; block = NextBlock(1))
        {
            copy.Write(block);
            if (copy.Length > Math.Min(maxBytes, MaxPackedPipeBytes))
            {
                throw new FormatException("This gzip stream is too long to be read from a pipe: unpack it first.");
            }
        }

        _bytes.Dispose();
        copy.Position = 0;
        return copy;
    }

    private ReadOnlyMemory<char> Checked(ReadOnlyMemory<char> block)
    {
        var text = block.Span;
        if (text.IndexOf('\0') is var nul and >= 0)
        {
            // UTF-16 without a mark often passes for UTF-8, with a NUL beside each letter.
            throw Refusal(text[..nul], "this is not UTF-8 text: it contains a NUL character");
        }

        _byteCount += Encoding.UTF8.GetByteCount(text);
        if (_byteCount > maxBytes)
        {
            throw new FormatException($"The text is longer than {(maxBytes < 1 << 20 ? $"{maxBytes} bytes" : $"{maxBytes >> 20} MiB")}.");
        }

        _lineLength = text.LastIndexOf('\n') is var end and >= 0 ? text.Length - end - 1 : _lineLength + text.Length;
        if (_lineLength > MaxLineLength)
        {
            throw Refusal(text, $"it is longer than {MaxLineLength >> 20} MiB");
        }

        _line += text.Count('\n');
        return block;
    }

    /// <param name="before">The bytes of the block before the wrong one. They may begin within a character.</param>
    private FormatException Undecodable(ReadOnlySpan<byte> before)
    {
        var lenient = (Encoding)_encoding.Clone();
        lenient.DecoderFallback = DecoderFallback.ReplacementFallback;
        return Refusal(lenient.GetString(before), _encoding is UTF8Encoding
            ? "this is not valid UTF-8, so save the file as UTF-8"
            : "this is not valid UTF-16, despite its byte order mark");
    }

    private FormatException Refusal(ReadOnlySpan<char> before, string cause) => new($"Line {_line + before.Count('\n')}: {cause}.");
}
