using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// The transactions of a file, as numbers in arrays. As objects, a million would be millions more for the garbage collector to follow
/// and copy. Only what the judge needs is kept: a reply stands for its command too, and there are no reasons.
/// </summary>
public sealed class PackedTxns : TxnHistory
{
    private const int None = -1;

    /// <summary>Workloads use a few keys and values at a time. One that has been forgotten is only kept once more.</summary>
    private const int RecentWords = 1 << 12;

    private readonly Pages<PackedTxn> _txns = new();
    private readonly Pages<PackedStep> _steps = new();
    private readonly PlainList<Word> _words = new();
    private readonly int[] _recent = new int[RecentWords];
    private readonly List<Address> _clients = [];
    private readonly Dictionary<Address, int> _clientNumbers = [];
    private readonly Dictionary<int, HistoryOperation> _unpacked = [];

    public PackedTxns() => Array.Fill(_recent, None);

    public override int Count => _txns.Count;

    public override HistoryOperation this[int txn] =>
        _unpacked.TryGetValue(txn, out var known) ? known : _unpacked[txn] = Unpack(txn);

    /// <param name="txn">Its place among the invocations. Those before it may come later.</param>
    /// <param name="operation">A transaction whose times are the places of its events.</param>
    public void Set(int txn, HistoryOperation operation)
    {
        var (first, steps) = (_steps.Count, ((Txn)(operation.Reply ?? operation.Command)).Steps);
        if (!_clientNumbers.TryGetValue(operation.Client, out var client))
        {
            _clientNumbers[operation.Client] = client = _clients.Count;
            _clients.Add(operation.Client);
        }

        _txns.GrowTo(txn + 1);
        _txns[txn] = new PackedTxn(
            client, (int)operation.InvokedAt, (int?)operation.CompletedAt ?? None, first, steps.Count, operation.Outcome);
        _steps.GrowTo(first + steps.Count);
        foreach (var step in steps.Span)
        {
            _steps[first++] = step.IsListRead
                ? new PackedStep(Holding(step.Key, step.Elements), None, step.Elements.Count, step.Kind)
                : new PackedStep(Find(step.Key), step.Value is null ? None : Find(step.Value), None, step.Kind);
        }
    }

    public override Outcome OutcomeOf(int txn) => _txns[txn].Outcome;

    public override Address ClientOf(int txn) => _clients[_txns[txn].Client];

    public override long InvokedAt(int txn) => _txns[txn].InvokedAt;

    public override long? CompletedAt(int txn) => _txns[txn].CompletedAt is not None and var at ? at : null;

    public override int LengthOf(int txn) => _txns[txn].Length;

    public override TxnStep Peek(StepPlace place)
    {
        ref var step = ref _steps[_txns[place.Txn].First + place.Index];
        ref var key = ref _words[step.Key];
        return step.Elements == None
            ? new TxnStep(step.Kind, key.Text, step.Value == None ? null : _words[step.Value].Text, default)
            : TxnStep.ReadList(key.Text, key.Longest.Take(step.Elements));
    }

    private HistoryOperation Unpack(int txn)
    {
        var steps = new Txn([.. Enumerable.Range(0, LengthOf(txn)).Select(index => Peek(new StepPlace(txn, index)))]);
        var reply = OutcomeOf(txn) == Outcome.Ok ? steps : null;
        return new HistoryOperation(ClientOf(txn), txn + 1, steps, InvokedAt(txn), CompletedAt(txn), OutcomeOf(txn), reply);
    }

    private ref int SlotOf(string text)
    {
        var hash = 0u;
        foreach (var letter in text)
        {
            hash = (hash * 31) + letter;
        }

        return ref _recent[hash % RecentWords];
    }

    private int Find(string text)
    {
        ref var known = ref SlotOf(text);
        return known != None && _words[known].Text == text ? known : known = Add(new Word(text, default));
    }

    private int Add(Word word)
    {
        _words.Add(word);
        return _words.Count - 1;
    }

    /// <summary>The key, with a list that begins with these elements. A correct read repeats what earlier ones showed.</summary>
    private int Holding(string text, Seq<string> elements)
    {
        var key = Find(text);
        ref var word = ref _words[key];
        var common = ListVersions.CommonLength(elements, word.Longest);
        if (common == elements.Count)
        {
            return key;
        }

        if (common < word.Longest.Count)
        {
            return SlotOf(text) = Add(word with { Longest = elements });
        }

        word.Longest = word.Longest.AddRange(elements.Span[common..]);
        return key;
    }

    /// <summary>A value, or a key with its longest list. That only grows at its end, so a read is the number of its elements.</summary>
    private record struct Word(string Text, Seq<string> Longest);

    private readonly record struct PackedTxn(int Client, int InvokedAt, int CompletedAt, int First, int Length, Outcome Outcome);

    private readonly record struct PackedStep(int Key, int Value, int Elements, TxnStepKind Kind);

    /// <summary>An array that grows without copying.</summary>
    private sealed class Pages<T>
    {
        private const int Bits = 16;

        private T[][] _pages = [];

        public int Count { get; private set; }

        public ref T this[int index] => ref _pages[index >> Bits][index & ((1 << Bits) - 1)];

        public void GrowTo(int count)
        {
            Count = Math.Max(Count, count);
            while (_pages.Length << Bits < Count)
            {
                _pages = [.. _pages, new T[1 << Bits]];
            }
        }
    }
}
