namespace ActorLab.Controller;

/// <summary>
/// A text file that is written at its end and does not grow without limit: where a line ends beyond the limit, the file is renamed,
/// from <c>n1.log</c> to <c>n1.1.log</c> in the place of the one before, and begun anew.
/// </summary>
public sealed class RotatingFile : Stream
{
    private readonly string _path;
    private readonly long _limit;
    private FileStream? _file;
    private bool _atLineStart = true;

    /// <param name="path">It is made if it is not there.</param>
    /// <param name="limit">In bytes; a file gets longer than this by one line at most.</param>
    /// <exception cref="IOException">It cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The same.</exception>
    public RotatingFile(string path, long limit)
    {
        _path = path;
        _limit = limit;
        _file = Open();
    }

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Where the file before this one is.</summary>
    public static string OlderOf(string path) => Path.ChangeExtension(path, $"1{Path.GetExtension(path)}");

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (buffer.IsEmpty)
        {
            return;
        }

        if (_atLineStart && _file?.Length >= _limit)
        {
            Rotate();
        }

        _file ??= Open();
        _file.Write(buffer);
        _atLineStart = buffer[^1] == (byte)'\n';
    }

    public override void Flush() => _file?.Flush();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _file?.Dispose();
        }

        base.Dispose(disposing);
    }

    private void Rotate()
    {
        _file?.Dispose();
        _file = null; // what cannot be opened now is tried again at the next line
        try
        {
            File.Move(_path, OlderOf(_path), overwrite: true);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // It grows on: better than to lose lines.
        }
    }

    private FileStream Open() => new(_path, FileMode.Append, FileAccess.Write, FileShare.Read);
}
