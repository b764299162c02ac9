using System.Buffers;
using System.Reflection;
using System.Runtime.CompilerServices;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>The number of a record's fields, then each of them: the same layout as MemoryPack generates.</summary>
internal sealed class RecordFormatter<T> : MemoryPackFormatter<T>
{
    private readonly FieldInfo[] _fields = [.. ShapeRules.FieldsOf(typeof(T))];

    // Lazy, because a record may contain itself.
    private readonly Lazy<PartCodec[]> _parts = new(() => PartCodec.Of(typeof(T), DerivedCodec.MembersOf(typeof(T)).Select(member => member.Type)));

    public override void Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref T? value)
    {
        var parts = _parts.Value;
        if (value is not object record)
        {
            writer.WriteNullObjectHeader();
            return;
        }

        if (record.GetType() != typeof(T))
        {
            throw PartCodec.UnknownCase(record.GetType(), typeof(T));
        }

        using var level = Nesting.Enter();
        writer.WriteObjectHeader((byte)parts.Length);
        for (var i = 0; i < parts.Length; i++)
        {
            parts[i].Write(ref writer, _fields[i].GetValue(record));
        }
    }

    public override void Deserialize(ref MemoryPackReader reader, scoped ref T? value)
    {
        var parts = _parts.Value;
        if (!reader.TryReadObjectHeader(out var count))
        {
            value = default;
            return;
        }

        // Fewer are fine: fields that were added at the end keep their defaults, which EarlierForm.ReadAs relies on.
        if (count > parts.Length)
        {
            throw new MemoryPackSerializationException($"The bytes hold {count} fields, but {typeof(T).Name} has {parts.Length}.");
        }

        using var level = Nesting.Enter();
        var record = RuntimeHelpers.GetUninitializedObject(typeof(T));
        for (var i = 0; i < count; i++)
        {
            _fields[i].SetValue(record, parts[i].Read(ref reader));
        }

        value = (T)record;
    }
}

/// <summary>The tag of a case, then that record.</summary>
internal sealed class UnionFormatter<T> : MemoryPackFormatter<T>
{
    private readonly Lazy<(int FirstTag, Type[] Types, PartCodec[] Parts)> _cases = new(() =>
    {
        var cases = DerivedCodec.CasesOf(typeof(T)).ToList();
        var types = cases.Select(one => one.Type).ToArray();
        var parts = PartCodec.Of(typeof(T), types);
        return (cases[0].Tag, types, parts);
    });

    public override void Serialize<TBufferWriter>(ref MemoryPackWriter<TBufferWriter> writer, scoped ref T? value)
    {
        var (firstTag, types, parts) = _cases.Value;
        if (value is null)
        {
            writer.WriteNullUnionHeader();
            return;
        }

        var index = Array.IndexOf(types, value.GetType());
        if (index < 0)
        {
            throw PartCodec.UnknownCase(value.GetType(), typeof(T));
        }

        writer.WriteUnionHeader((ushort)(firstTag + index));
        parts[index].Write(ref writer, value);
    }

    public override void Deserialize(ref MemoryPackReader reader, scoped ref T? value)
    {
        var (firstTag, _, parts) = _cases.Value;
        value = !reader.TryReadUnionHeader(out var tag) ? default
            : tag >= firstTag && tag < firstTag + parts.Length ? (T?)parts[tag - firstTag].Read(ref reader)
            : throw new MemoryPackSerializationException($"{typeof(T).Name} has no case with the tag {tag}.");
    }
}

/// <summary>Writes and reads a field or a case, always as its declared type.</summary>
internal abstract class PartCodec
{
    /// <exception cref="NoCodecException">The whole holds something that cannot be written.</exception>
    public static PartCodec[] Of(Type whole, IEnumerable<Type> parts)
    {
        if (DerivedCodec.WhyNot(whole) is { } sentence)
        {
            throw new NoCodecException(sentence);
        }

        var types = parts.ToArray();
        PackedTypes.Prepare(types);
        return [.. types.Select(type => (PartCodec)Activator.CreateInstance(typeof(Typed<>).MakeGenericType(type))!)];
    }

    public static NoCodecException UnknownCase(Type actual, Type declared) => new(
        $"No codec can be derived: {actual} is not a known case of {declared}. Declare it in the same assembly, without type parameters of its own.");

    public abstract void Write<TBuffer>(ref MemoryPackWriter<TBuffer> writer, object? value)
        where TBuffer : IBufferWriter<byte>;

    public abstract object? Read(ref MemoryPackReader reader);

    private sealed class Typed<T> : PartCodec
    {
        public override void Write<TBuffer>(ref MemoryPackWriter<TBuffer> writer, object? value) => writer.WriteValue((T?)value);

        public override object? Read(ref MemoryPackReader reader) => reader.ReadValue<T>();
    }
}

/// <summary>Counts the records that this thread is inside. Writers obey the limit too, so all that was stored can be read back.</summary>
internal readonly ref struct Nesting
{
    [ThreadStatic]
    private static int _depth;

    public static Nesting Enter()
    {
        if (_depth == DerivedCodec.MaxDepth)
        {
            throw new MemoryPackSerializationException($"Records are nested more than {DerivedCodec.MaxDepth} deep: use a Seq for long chains.");
        }

        _depth++;
        return default;
    }

    public void Dispose() => _depth--;
}
