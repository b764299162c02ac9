namespace ActorLab.Checking;

/// <summary>
/// What Jepsen prints of an operation, in <c>history.txt</c>, in <c>jepsen.log</c> and on the screen: process, type, function and value,
/// with tabs between, and the error as a fifth where there is one. In logs a logger's name stands before it, whose look changed
/// over the years. All other lines say other things.
/// </summary>
internal sealed class JepsenLog(TextWindow text, Atoms atoms)
{
    private static readonly Edn.Map NoFields = new([]);

    private readonly EdnReader _values = new(text, atoms);

    /// <summary>Takes lines up to the next operation; null at the end.</summary>
    /// <exception cref="FormatException">An operation is cut short.</exception>
    public HistoryLine? Next()
    {
        while (text.LineLength() is var length and >= 0)
        {
            text.EndAfter(length);
            var read = OperationAt(text.Bytes) is var from and >= 0 ? Operation(from) : null;
            text.EndAfter(null);
            text.Skip(Math.Min(text.LineLength() + 1, text.Length));
            if (read is not null)
            {
                return read;
            }
        }

        return null;
    }

    /// <summary>Where in a line an operation begins; -1 where none does. What a nemesis does is none.</summary>
    private static int OperationAt(ReadOnlySpan<byte> line)
    {
        if (AfterStamp(line) is var bare && IsOperation(bare))
        {
            return line.Length - bare.Length;
        }

        var mark = line.IndexOf("jepsen.util"u8);
        mark = mark >= 0 ? mark : line.IndexOf("jepsen.print"u8);
        if (mark < 0)
        {
            return -1;
        }

        var rest = AfterStamp(line[mark..].TrimStart("jepsen.utilr"u8).TrimStart(": -"u8));
        return IsOperation(rest) ? line.Length - rest.Length : -1;
    }

    /// <summary>Some versions of Jepsen put the time in brackets before the process.</summary>
    private static ReadOnlySpan<byte> AfterStamp(ReadOnlySpan<byte> line) =>
        line is [(byte)'[', ..] && line.IndexOf((byte)']') is var end and > 0 ? line[(end + 1)..].TrimStart("\t "u8) : line;

    /// <summary>The number of a process, blanks, and a keyword.</summary>
    private static bool IsOperation(ReadOnlySpan<byte> line)
    {
        var rest = line.TrimStart("0123456789"u8);
        var keyword = rest.TrimStart("\t "u8);
        return rest.Length < line.Length && keyword.Length < rest.Length && keyword is [(byte)':', ..];
    }

    private HistoryLine Operation(int from)
    {
        var line = text.Line;
        text.Skip(from);
        var process = _values.Next()?.Text ?? "";
        if (_values.Next() is not Edn.Atom { IsKeyword: true } type || _values.Next() is not Edn.Atom { IsKeyword: true } function
            || _values.Next() is not { } value)
        {
            throw new FormatException($"Line {line}: expected a process, :type, :f and a value, separated by tabs.");
        }

        var error = text.Bytes.Trim("\t \r"u8);
        return new HistoryLine(line, process, type.Value, function.Value, error.IsEmpty ? NoFields : new Edn.Map([("error", atoms.Of(error))]))
        {
            Value = value,
        };
    }
}
