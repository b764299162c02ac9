using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text.Unicode;

namespace ActorLab.Console;

/// <summary>
/// Text that people saved, as UTF-8 without a byte-order mark, however they saved it: UTF-8 or UTF-16, with a mark or without,
/// packed with gzip or not. Whatever reads such text reads it through this. What is no text is refused with its line: replaced in
/// silence, it would make two names or two values one.
/// </summary>
/// <param name="bytes">What was saved; closed with this.</param>
/// <param name="mostBytes">How much text there may be, unpacked. It is counted while it is read, since a pipe has no length.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Utf8Stream(Stream bytes, long mostBytes = long.MaxValue) : ForwardStream
{
    private const int BufferBytes = 1 << 16;

    private readonly byte[] _raw = new byte[BufferBytes];
    private Stream _bytes = bytes;
    private Form? _form;
    private int _kept;
    private ReadOnlyMemory<byte> _ready;
    private string? _mistake;
    private long _count;
    private int _line = 1;
    private long _ofLine;
    private bool _isEnd;

    private enum Form
    {
        Utf8,
        Utf16,
        Utf16BigEndian,
    }

    /// <summary>How long a line may be, for readers that take whole lines: one without an end would be read for ever.</summary>
    public long MostBytesOfLine { get; init; } = long.MaxValue;

    /// <exception cref="FormatException">What comes next is no text, or is more than there may be.</exception>
    public override int Read(Span<byte> buffer)
    {
        while (_ready.IsEmpty && !_isEnd && _mistake is null)
        {
            Fill();
        }

        if (_ready.IsEmpty && _mistake is not null)
        {
            throw new FormatException(_mistake);
        }

        var count = Math.Min(buffer.Length, _ready.Length);
        _ready.Span[..count].CopyTo(buffer);
        _ready = _ready[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        _bytes.Dispose();
        base.Dispose(disposing);
    }

    /// <summary>Makes the next bytes ready, up to what is wrong with them.</summary>
    private void Fill()
    {
        _form ??= Begin();
        var length = _kept + ReadRaw(_raw.AsSpan(_kept));
        _isEnd = length == _kept;
        var (text, read, status) = _form == Form.Utf8 ? Checked(length) : Converted(length);
        if (text.Span.IndexOf((byte)0) is var zero and >= 0)
        {
            text = Stop(text[..zero], "this is not text: it contains a NUL character.");
        }
        else if (status == OperationStatus.InvalidData || (_isEnd && read < length))
        {
            text = Stop(text, $"this is not valid {(_form == Form.Utf8 ? "UTF-8, the expected encoding" : "UTF-16, despite its byte order mark")}.");
        }

        _count += text.Length;
        if (_count > mostBytes)
        {
            text = Stop(text[..^(int)(_count - mostBytes)], $"the text is longer than {(mostBytes < 1 << 20 ? $"{mostBytes} bytes" : $"{mostBytes >> 20} MiB")}.");
        }

        _ofLine = text.Span.LastIndexOf((byte)'\n') is var end and >= 0 ? text.Length - end - 1 : _ofLine + text.Length;
        if (_ofLine > MostBytesOfLine)
        {
            text = Stop(text, $"it is longer than {MostBytesOfLine >> 20} MiB.");
        }

        _line += text.Span.Count((byte)'\n');
        _ready = text;
        _kept = length - read;
        if (_kept > 0)
        {
            // Text that is ready may lie in the same buffer.
            _ready = text.ToArray();
            _raw.AsSpan(read, _kept).CopyTo(_raw);
        }
    }

    private ReadOnlyMemory<byte> Stop(ReadOnlyMemory<byte> text, string what)
    {
        _mistake = $"Line {_line + text.Span.Count((byte)'\n')}: {what}";
        return text;
    }

    /// <summary>Unpacks, and finds the encoding; the bytes it needed for that, without the mark, are kept.</summary>
    private Form Begin()
    {
        var head = _raw.AsSpan(0, 2);
        var length = _bytes.ReadAtLeast(head, 2, throwOnEndOfStream: false);
        if (length == 2 && head is [0x1F, 0x8B])
        {
            _bytes = new GZipStream(new JoinedStream(head.ToArray(), _bytes), CompressionMode.Decompress);
            length = ReadRaw(head[..1]);
            length += length == 0 ? 0 : ReadRaw(head[1..]);
        }

        if (length == 2 && head is [0xEF, 0xBB])
        {
            length += ReadRaw(_raw.AsSpan(2, 1));
        }

        var (form, mark) = _raw.AsSpan(0, length) switch
        {
            [0xEF, 0xBB, 0xBF] => (Form.Utf8, 3),
            [0xFF, 0xFE] => (Form.Utf16, 2),
            [0xFE, 0xFF] => (Form.Utf16BigEndian, 2),
            [not 0, 0] => (Form.Utf16, 0),
            [0, not 0] => (Form.Utf16BigEndian, 0),
            _ => (Form.Utf8, 0),
        };
        _raw.AsSpan(mark, length - mark).CopyTo(_raw);
        _kept = length - mark;
        return form;
    }

    private int ReadRaw(Span<byte> buffer)
    {
        try
        {
            return _bytes.Read(buffer);
        }
        catch (InvalidDataException)
        {
            throw new FormatException("This gzip file is damaged.");
        }
    }

    private (ReadOnlyMemory<byte> Text, int Read, OperationStatus Status) Checked(int length)
    {
        var raw = _raw.AsMemory(0, length);
        if (Utf8.IsValid(raw.Span))
        {
            return (raw, length, OperationStatus.Done);
        }

        var status = Utf8.ToUtf16(raw.Span, new char[length], out var read, out _, replaceInvalidSequences: false, isFinalBlock: false);
        return (raw[..read], read, status);
    }

    private (ReadOnlyMemory<byte> Text, int Read, OperationStatus Status) Converted(int length)
    {
        var characters = MemoryMarshal.Cast<byte, ushort>(_raw.AsSpan(0, length)).ToArray();
        if (_form == Form.Utf16BigEndian == BitConverter.IsLittleEndian)
        {
            BinaryPrimitives.ReverseEndianness(characters, characters);
        }

        var text = new byte[characters.Length * 3];
        var status = Utf8.FromUtf16(
            MemoryMarshal.Cast<ushort, char>(characters), text, out var read, out var written, replaceInvalidSequences: false, isFinalBlock: false);
        return (text.AsMemory(0, written), read * 2, status);
    }
}
