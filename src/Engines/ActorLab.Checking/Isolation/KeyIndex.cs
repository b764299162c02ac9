using System.Runtime.InteropServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Finds the steps on each key. Keys are numbered in the order of their first steps.</summary>
internal sealed class KeyIndex
{
    private const int None = -1;

    private readonly TxnHistory _history;
    private readonly PlainList<Link> _links;
    private readonly PlainList<Chain> _chains = new();

    /// <exception cref="UnjudgeableHistory">A key is used as a list and as a register.</exception>
    public KeyIndex(TxnHistory history)
    {
        _history = history;
        for (var txn = 0; txn < history.Count; txn++)
        {
            Steps += history.LengthOf(txn);
        }

        _links = new PlainList<Link>(Steps);
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        for (var txn = 0; txn < history.Count; txn++)
        {
            Add(txn, numbers);
        }

        for (var key = 0; key < Count; key++)
        {
            if (_chains[key] is { List: not None and var list, Register: not None and var register })
            {
                var (one, other) = (_links[list].Place, _links[register].Place);
                throw new UnjudgeableHistory(
                    Math.Max(one.Txn, other.Txn),
                    $"{history.Cite(one)} and {history.Cite(other)}, but a key must be either a list or a register.");
            }
        }
    }

    public int Count => _chains.Count;

    /// <summary>Of all transactions.</summary>
    public int Steps { get; }

    public bool IsList(int key) => _chains[key] is { List: not None } or { Register: None, HasListRead: true };

    /// <summary>The writes, and the reads that were answered, in the order of the history.</summary>
    public List<KeyAccess> AccessesOf(int key)
    {
        var accesses = new List<KeyAccess>(_chains[key].Length);
        KeyAccess? last = null;
        for (var link = _chains[key].First; link != None; link = _links[link].Next)
        {
            var place = _links[link].Place;
            accesses.Add(last = new KeyAccess(_history, place, last?.Txn == place.Txn ? last : null));
        }

        return accesses;
    }

    /// <summary>The transactions of unknown outcome whose writes to a key were read.</summary>
    public IEnumerable<int> ObservedAt(int key)
    {
        if (!_chains[key].HasUnknownWrite)
        {
            return [];
        }

        var (values, unknown) = (new HashSet<string?>(StringComparer.Ordinal), new List<StepPlace>());
        Seq<string> longest = [];
        for (var link = _chains[key].First; link != None; link = _links[link].Next)
        {
            var place = _links[link].Place;
            if (_history.Peek(place) is { Kind: TxnStepKind.Read } read)
            {
                values.Add(read.Value);
                foreach (var element in read.Elements.Span[ListVersions.CommonLength(read.Elements, longest)..])
                {
                    values.Add(element);
                }

                longest = read.Elements.Count > longest.Count ? read.Elements : longest;
            }
            else if (_history.OutcomeOf(place.Txn) == Outcome.Unknown)
            {
                unknown.Add(place);
            }
        }

        return unknown.Where(write => values.Contains(_history.Peek(write).Value)).Select(write => write.Txn);
    }

    private void Add(int txn, Dictionary<string, int> numbers)
    {
        var outcome = _history.OutcomeOf(txn);
        var length = _history.LengthOf(txn);
        for (var i = 0; i < length; i++)
        {
            var (step, link) = (_history.Peek(new StepPlace(txn, i)), _links.Count);
            if (step.Kind == TxnStepKind.Read && outcome != Outcome.Ok)
            {
                continue;
            }

            _links.Add(new Link(new StepPlace(txn, i), None));
            ref var number = ref CollectionsMarshal.GetValueRefOrAddDefault(numbers, step.Key, out var isKnown);
            if (isKnown)
            {
                _links[_chains[number].Last].Next = link;
            }
            else
            {
                number = _chains.Count;
                _chains.Add(new Chain { First = link, List = None, Register = None });
            }

            ref var chain = ref _chains[number];
            (chain.Last, chain.Length) = (link, chain.Length + 1);
            chain.List = chain.List == None && (step.Kind == TxnStepKind.Append || !step.Elements.IsEmpty) ? link : chain.List;
            chain.Register = chain.Register == None && step is { Kind: TxnStepKind.Write } or { Kind: TxnStepKind.Read, Value: not null }
                ? link
                : chain.Register;
            chain.HasListRead |= step.IsListRead;
            chain.HasUnknownWrite |= outcome == Outcome.Unknown;
        }
    }

    private record struct Link(StepPlace Place, int Next);

    /// <summary>The links of one key, with the first that shows it to be a list and the first that shows it to be a register.</summary>
    private record struct Chain(int First, int Last, int Length, int List, int Register, bool HasListRead, bool HasUnknownWrite);
}
