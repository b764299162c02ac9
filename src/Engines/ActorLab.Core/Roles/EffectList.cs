using System.Collections;
using System.Runtime.CompilerServices;

namespace ActorLab.Core;

/// <summary>The effects of one turn. Nearly all turns have only a few, which fit into this one object.</summary>
internal sealed class EffectList : IReadOnlyList<Effect>
{
    /// <summary>Shared by all turns without effects: nothing may be added to it.</summary>
    public static readonly EffectList None = [];

    private const int Inline = 5;

    private InlineArray5<Effect> _first;
    private List<Effect>? _rest;

    public int Count { get; private set; }

    public Effect this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
            return index < Inline ? _first[index] : _rest![index - Inline];
        }
    }

    public void Add(Effect effect)
    {
        if (Count < Inline)
        {
            _first[Count] = effect;
        }
        else
        {
            (_rest ??= []).Add(effect);
        }

        Count++;
    }

    public IEnumerator<Effect> GetEnumerator()
    {
        for (var i = 0; i < Count; i++)
        {
            yield return this[i];
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
