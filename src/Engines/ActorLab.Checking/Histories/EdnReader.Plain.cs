using System.Runtime.CompilerServices;

namespace ActorLab.Checking;

/// <content>
/// A shortcut for the fields that programs usually write: the name that the last event had in this place, then a word or a string
/// without escapes. Anything else, including every syntax error, is left to the general code. A property test holds the two equal.
/// </content>
internal sealed partial class EdnReader
{
    /// <summary>Reads fields for as long as they are plain and lie within the window.</summary>
    /// <param name="field">How many fields of the event were read.</param>
    /// <returns>How many there are now.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int PlainFields(int field)
    {
        var bytes = text.Bytes;
        for (; field < _names.Count; field++)
        {
            var (known, at) = (_names[field], _place);
            while (at < bytes.Length && bytes[at] is (byte)' ' or (byte)',')
            {
                at++;
            }

            if (!bytes[at..].StartsWith(known.Bytes))
            {
                break;
            }

            at += known.Bytes.Length;
            var token = bytes.Slice(at, PlainLength(bytes[at..]));
            if (token is [] or [(byte)':'] or [(byte)'#', ..] or [.., (byte)'N'])
            {
                break;
            }

            _place = at + token.Length;
            if (known.Field != EventField.Index)
            {
                _event.Add(known.Field, known.Name, token switch
                {
                    [(byte)'"', .. var content, _] => atoms.Of(content),
                    [(byte)':', .. var keyword] => atoms.Of(keyword, isKeyword: true),
                    [(byte)'n', (byte)'i', (byte)'l'] => Edn.None,
                    _ => atoms.OfNumber(token),
                });
            }
        }

        return field;
    }

    /// <summary>The length of the plain word or string at the front; 0 if there is none, or its end is not in sight.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int PlainLength(ReadOnlySpan<byte> bytes)
    {
        if (bytes is [(byte)'"', ..])
        {
            var end = bytes[1..].IndexOfAny((byte)'"', (byte)'\\') + 1;
            return end > 0 && bytes[end] == '"' ? end + 1 : 0;
        }

        var kinds = Kinds;
        for (var i = 0; i < bytes.Length; i++)
        {
            if (kinds[bytes[i]] is var kind and not 1)
            {
                return kind == 2 ? i : 0;
            }
        }

        return 0;
    }
}
