using System.Runtime.CompilerServices;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// Applies a series of commands with the same result as <see cref="KvStore.Instance"/>. It holds back the writes to the last few keys, so
/// a key that is written many times changes the store's maps only once.
/// </summary>
public ref struct KvDraft(KvState state)
{
    private const int MaxKeys = 8;

    private KvState _state = state;
    private long _revision = state.Revision;
    private InlineArray8<Item> _items;
    private int _count;

    public KvReply Apply(KvCommand command)
    {
        if (KvStore.KeyOf(command) is not { } key || KvLimits.Refusal(command) is not null)
        {
            (_state, var other) = KvStore.Instance.Apply(ToState(), command);
            _revision = _state.Revision;
            return other;
        }

        ref var item = ref _items[PlaceOf(key)];
        var (reply, writes, value) = KvStore.ApplyToValue(item.Value, command);
        if (writes)
        {
            item.Write(value, ++_revision);
        }

        return reply;
    }

    public KvState ToState()
    {
        for (var i = 0; i < _count; i++)
        {
            ref var item = ref _items[i];
            _state = item.Modified == 0 ? _state
                : item.Value is null ? _state.Without(item.Key, _revision)
                : _state.With(item.Key, item.Value, new KvVersion(item.Created, item.Modified, item.Writes), _revision);
        }

        _count = 0;
        return _state;
    }

    private int PlaceOf(string key)
    {
        for (var i = 0; i < _count; i++)
        {
            if (_items[i].Key == key)
            {
                return i;
            }
        }

        var stored = _count == MaxKeys ? ToState() : _state;
        _items[_count] = new Item(key, stored.Values.Find(key), stored.Versions.Find(key));
        return _count++;
    }

    /// <summary>A key with its value, null if it is missing, and its <see cref="KvVersion"/>.</summary>
    private struct Item(string key, string? value, KvVersion? version)
    {
        public string Key { get; } = key;

        public string? Value { get; private set; } = value;

        public long Created { get; private set; } = version?.Created ?? 0;

        /// <summary>0 until the draft writes the key.</summary>
        public long Modified { get; private set; }

        public long Writes { get; private set; } = version?.Writes ?? 0;

        public void Write(string? written, long revision)
        {
            (Value, Modified) = (written, revision);
            Created = Writes == 0 ? revision : Created;
            Writes = written is null ? 0 : Writes + 1;
        }
    }
}
