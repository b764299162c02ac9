using System.Buffers.Binary;

namespace ActorLab.Applications;

/// <summary>Finds the messages in one direction of a connection, however it is cut up. Only the start of a long one is kept.</summary>
/// <param name="types">The letters of the messages that may come; null for any.</param>
internal sealed class MessageScanner(string? types = null)
{
    private const int HeadBytes = 5, MaxKept = 4_096;

    private readonly byte[] _kept = new byte[MaxKept];
    private long _seen;
    private long _length = HeadBytes;

    /// <returns>The messages that these bytes complete.</returns>
    /// <exception cref="InvalidDataException">They are not PostgreSQL's protocol.</exception>
    public List<MessageReader> Scan(ReadOnlySpan<byte> bytes)
    {
        var messages = new List<MessageReader>();
        while (!bytes.IsEmpty)
        {
            var count = (int)Math.Min(bytes.Length, _length - _seen);
            var room = _kept.AsSpan((int)Math.Min(_seen, MaxKept));
            bytes[..Math.Min(count, room.Length)].CopyTo(room);
            bytes = bytes[count..];
            _seen += count;
            if (_seen == HeadBytes)
            {
                _length = 1L + BinaryPrimitives.ReadInt32BigEndian(_kept.AsSpan(1));
                if (_length < HeadBytes || types?.Contains((char)_kept[0]) == false)
                {
                    throw new InvalidDataException($"a message of type 0x{_kept[0]:X2} and length {_length - 1}");
                }
            }

            if (_seen == _length)
            {
                messages.Add(new MessageReader((char)_kept[0], _kept[HeadBytes..(int)Math.Min(_seen, MaxKept)]));
                _seen = 0;
                _length = HeadBytes;
            }
        }

        return messages;
    }
}
