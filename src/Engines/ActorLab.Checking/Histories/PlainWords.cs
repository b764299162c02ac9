using System.Runtime.CompilerServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Takes any function with any value: what they mean is up to the judge. Values are kept as they are, so equal ones are shared.
/// </summary>
public sealed class PlainWords : IWords
{
    private const int LongList = 16;

    /// <summary>The elements of long lists: each read of a set repeats them all.</summary>
    private readonly Dictionary<long, Edn> _elements = [];

    /// <summary>Numbers and short lists by hash, the latest of each: polls repeat what sends have just answered.</summary>
    private readonly Edn?[] _recent = new Edn?[1 << 14];

    public bool AreKeyed { get; set; }

    public object CommandOf(HistoryLine asked) => new PlainCall(asked.F, asked.Key?.Text, ValueOf(asked))
    {
        IsFinal = (asked["final?"] ?? asked["final"] ?? asked["seek-to-beginning?"])?.Text == "true",
    };

    public Answer AnswerOf(object command) => Answer.Ignored;

    public object CommandAfter(object command, HistoryLine heard) =>
        AreKeyed && command is PlainCall { Key: null } call && heard.Key?.Text is { } key ? call with { Key = key } : command;

    public (Outcome Outcome, object? Reply) EndOf(object command, HistoryLine heard) => heard.Type switch
    {
        "ok" => (Outcome.Ok, ValueOf(heard)),
        "fail" => (Outcome.Failed, null),
        _ => (Outcome.Unknown, null),
    };

    private Edn? ValueOf(HistoryLine line) => line.Value is null or Edn.Nil ? null : Shared(line.Value);

    /// <summary>Parts are shared first, so lists are equal if their items are the same objects.</summary>
    private Edn Shared(Edn value)
    {
        switch (value)
        {
            case Edn.Whole whole:
                ref var number = ref Recent(whole.Value.GetHashCode());
                return whole.Equals(number) ? number! : number = whole;
            case Edn.Vector { Items: var items }:
                var hash = default(HashCode);
                for (var i = 0; i < items.Length; i++)
                {
                    items[i] = items is { Length: >= LongList } && items[i] is Edn.Whole element
                        ? _elements.TryAdd(element.Value, element) ? element : _elements[element.Value]
                        : Shared(items[i]);
                    hash.Add(items.Length < LongList ? RuntimeHelpers.GetHashCode(items[i]) : 0);
                }

                ref var list = ref Recent(hash.ToHashCode());
                return list is Edn.Vector known && known.Items.AsSpan().SequenceEqual(items, ReferenceEqualityComparer.Instance)
                    ? known
                    : list = value;
            case Edn.Map { Fields: var fields }:
                for (var i = 0; i < fields.Length; i++)
                {
                    fields[i].Value = Shared(fields[i].Value);
                }

                return value;
            default:
                return value;
        }
    }

    private ref Edn? Recent(int hash) => ref _recent[hash & (_recent.Length - 1)];
}
