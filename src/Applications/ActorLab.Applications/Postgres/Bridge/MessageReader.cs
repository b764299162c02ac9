using System.Buffers.Binary;
using System.Text;

namespace ActorLab.Applications;

/// <summary>Reads the fields of one message. It may have been cut short, so beyond its end there are zeros and empty texts.</summary>
internal sealed class MessageReader(char type, byte[] body)
{
    private int _at;

    public char Type => type;

    public int Int16() => Take(2) is { Length: 2 } bytes ? BinaryPrimitives.ReadUInt16BigEndian(bytes) : 0;

    public int Int32() => Take(4) is { Length: 4 } bytes ? BinaryPrimitives.ReadInt32BigEndian(bytes) : 0;

    public string Text()
    {
        var length = body.AsSpan(_at).IndexOf((byte)0);
        return Encoding.UTF8.GetString(Take(length < 0 ? body.Length : length + 1)).TrimEnd('\0');
    }

    /// <summary>The texts up to the first empty one.</summary>
    public List<string> Texts()
    {
        var texts = new List<string>();
        while (Text() is { Length: > 0 } text)
        {
            texts.Add(text);
        }

        return texts;
    }

    /// <summary>A parameter or a column; null for SQL's null.</summary>
    public byte[]? Value() => Int32() is >= 0 and var length ? Take(length).ToArray() : null;

    /// <summary>A count, and so many items.</summary>
    public List<T> List<T>(Func<T> item)
    {
        var items = new List<T>();
        for (var count = Int16(); items.Count < count && _at < body.Length;)
        {
            items.Add(item());
        }

        return items;
    }

    /// <summary>The SQLSTATE and the message of an ErrorResponse.</summary>
    public (string Code, string Text) Error()
    {
        var fields = Texts();
        return (fields.Find(one => one[0] == 'C')?[1..] ?? "", fields.Find(one => one[0] == 'M')?[1..] ?? "");
    }

    public ReadOnlySpan<byte> Take(int count)
    {
        var bytes = body.AsSpan(_at, Math.Min(count, body.Length - _at));
        _at += bytes.Length;
        return bytes;
    }
}
