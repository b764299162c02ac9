using System.Runtime.CompilerServices;
using System.Text;

namespace ActorLab.Checking;

/// <summary>
/// The part of a long text that is looked at, as UTF-8: readers take one event after the other from its front, so that a file of
/// any length needs as much memory as its longest event.
/// </summary>
/// <param name="text">The text.</param>
/// <param name="maxBytes">The limit of an event.</param>
public sealed class TextWindow(TextReader text, int maxBytes = 16 << 20)
{
    private const int FirstBytes = 1 << 16;
    private const int BlockChars = 4 << 10;

    private readonly char[] _block = new char[BlockChars];
    private readonly Encoder _encoder = Encoding.UTF8.GetEncoder();
    private byte[] _buffer = new byte[FirstBytes];
    private int _from;
    private int _to;
    private int _end;
    private bool _isCut;

    /// <summary>The line of the first byte, from 1.</summary>
    public int Line { get; private set; } = 1;

    /// <summary>Whether nothing comes after what is here.</summary>
    public bool IsLast { get; private set; }

    public int Length => _end - _from;

    public ReadOnlySpan<byte> Bytes => _buffer.AsSpan(_from, Length);

    /// <summary>The byte at a place; -1 where the text has ended.</summary>
    public int this[int place]
    {
        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        get => _from + place < _end || More(place) ? _buffer[_from + place] : -1;
    }

    public int LineAt(int place) => Line + Bytes[..Math.Min(place, Length)].Count((byte)'\n');

    /// <summary>Makes the window longer; false where the text has ended.</summary>
    /// <exception cref="FormatException">An event is too long, or what comes is no text.</exception>
    public bool More()
    {
        if (_isCut || IsLast)
        {
            return false;
        }

        if (_buffer.Length - _to < Encoding.UTF8.GetMaxByteCount(BlockChars))
        {
            var length = _to - _from;
            if (length > maxBytes)
            {
                throw new FormatException($"Line {Line}: this event exceeds the limit of {maxBytes >> 20} MiB.");
            }

            var buffer = length > _buffer.Length / 2 ? new byte[_buffer.Length * 2] : _buffer;
            _buffer.AsSpan(_from, length).CopyTo(buffer);
            (_buffer, _from, _to, _end) = (buffer, 0, length, length);
        }

        var read = text.Read(_block.AsSpan());
        _to += _encoder.GetBytes(_block.AsSpan(0, read), _buffer.AsSpan(_to), flush: false);
        _end = _to;
        IsLast = read == 0;
        return !IsLast;
    }

    /// <summary>
    /// For a reader that starts over when an event is cut off: a long one is then read a few times, not once for each 64 KiB.
    /// </summary>
    /// <exception cref="FormatException">An event is too long, or what comes is no text.</exception>
    public void Double()
    {
        var wanted = Length < FirstBytes ? 0 : Math.Min(2 * Length, maxBytes);
        while (More() && Length < wanted)
        {
        }
    }

    /// <summary>Passes what is done with.</summary>
    public void Skip(int count)
    {
        Line += _buffer.AsSpan(_from, count).Count((byte)'\n');
        _from += count;
    }

    /// <summary>The length of the first line, without its end; -1 where the text has ended.</summary>
    public int LineLength()
    {
        for (var known = 0; ;)
        {
            if (Bytes[known..].IndexOf((byte)'\n') is var end and >= 0)
            {
                return known + end;
            }

            known = Length;
            if (!More())
            {
                return known == 0 ? -1 : known;
            }
        }
    }

    /// <summary>Lets the text end after so many bytes, until that is lifted with null.</summary>
    public void EndAfter(int? length) => (_isCut, _end) = (length is not null, length is { } cut ? _from + cut : _to);

    private bool More(int place)
    {
        while (place >= Length)
        {
            if (!More())
            {
                return false;
            }
        }

        return true;
    }
}
