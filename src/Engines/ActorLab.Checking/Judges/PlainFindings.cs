using System.Runtime.InteropServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>What a <see cref="PlainJudge"/> has found so far, over all keys.</summary>
internal sealed class PlainFindings(PlainOptions options)
{
    private readonly Dictionary<string, double> _figures = [];
    private readonly List<PlainCase> _cases = [];
    private (long At, string Sentence, Seq<int> Proof)? _first;
    private (long At, string Sentence, Seq<int> Proof)? _unconfirmed;
    private string? _doubt;
    private string? _key;
    private long _judged;
    private int _keys;
    private int _keysJudged;
    private bool _isKeyJudged;

    public PlainOptions Options => options;

    /// <summary>Microseconds, for a judge that reports latencies.</summary>
    public List<long> Latencies { get; } = [];

    public List<string> Remarks { get; } = [];

    public long this[string figure] => (long)_figures.GetValueOrDefault(figure);

    public void Begin(string? key) => (_key, _keys, _isKeyJudged) = (key, _keys + 1, false);

    public void Count(string figure, double amount = 1) => CollectionsMarshal.GetValueRefOrAddDefault(_figures, figure, out _) += amount;

    public void Count(string figure, Edn value, long amount = 0)
    {
        Count(figure);
        Keep(figure, value, amount);
    }

    /// <summary>See <see cref="HistoryVerdict.Cases"/>.</summary>
    public void Keep(string kind, Edn value, long amount = 0)
    {
        if (options.KeepsCases)
        {
            _cases.Add(new PlainCase(kind, value, amount));
        }
    }

    /// <summary>Whether this kind of violation breaks the history.</summary>
    public bool Minds(string kind, bool usually = true) => options.Only?.Contains(kind) ?? usually;

    /// <summary>Makes figures appear in this order, even if they stay 0.</summary>
    public void Declare(params ReadOnlySpan<string> figures)
    {
        foreach (var figure in figures)
        {
            Count(figure, 0);
        }
    }

    /// <summary>Counts answers that could have been wrong.</summary>
    public void Judged(long answers)
    {
        _judged += answers;
        _keysJudged += answers > 0 && !_isKeyJudged ? 1 : 0;
        _isKeyJudged |= answers > 0;
    }

    /// <summary>Keeps the verdict from being "holds".</summary>
    public void Doubt(string sentence) => _doubt ??= OfKey(sentence);

    /// <summary>Whether a fault in this answer would be the first. Only then is it worth a sentence.</summary>
    public bool IsFirst(PlainOperation culprit) => _first is not { } first || TimeOf(culprit) < first.At;

    /// <summary>Records an impossible answer, unless an earlier one is known.</summary>
    /// <param name="culprit">The operation that got it.</param>
    /// <param name="sentence">Why it is impossible.</param>
    /// <param name="witnesses">The other operations that prove it.</param>
    public void Fault(PlainOperation culprit, string sentence, params IEnumerable<PlainOperation?> witnesses)
    {
        if (IsFirst(culprit))
        {
            var others = witnesses.OfType<PlainOperation>().OrderBy(one => one.Start).Select(one => one.Place).Except([culprit.Place]);
            _first = (TimeOf(culprit), OfKey(sentence), [.. others, culprit.Place]);
        }
    }

    /// <summary>Records that something was not seen, because the final read that should have shown it did not succeed.</summary>
    /// <param name="read">That read.</param>
    /// <param name="what">Such as <c>element 4</c>.</param>
    public void Unconfirmed(PlainOperation read, string what)
    {
        var ending = read.HasFailed || read.Operation.Reply is not null ? "failed" : "had no answer";
        var sentence = $"The final {read.F} by {read.Who} {ending}, so {what} could not be confirmed. {read.Operation.Reason}".TrimEnd();
        Doubt(sentence);
        if (options.UnconfirmedBreaks)
        {
            _unconfirmed ??= (TimeOf(read), OfKey($"{sentence} Maelstrom counts that as invalid."), [read.Place]);
        }
    }

    public HistoryVerdict VerdictOf(string judge, (string Holds, string Lacks) sentences)
    {
        _first ??= _unconfirmed;
        if (_keys > 1)
        {
            Count("keys", _keys);
        }

        if (_keysJudged > 0 && _keysJudged < _keys)
        {
            Remarks.Add($"{_keys - _keysJudged:N0} of {_keys:N0} keys had nothing to check.");
        }

        var (standing, sentence) = _first is { } first ? (VerdictKind.Violated, first.Sentence)
            : _doubt is not null ? (VerdictKind.Undecided, _doubt)
            : _judged == 0 ? (VerdictKind.Undecided, $"{sentences.Lacks}, so there is nothing to check.")
            : (VerdictKind.Holds, sentences.Holds);
        return new HistoryVerdict(judge, standing, sentence, _judged)
        {
            At = _first?.At,
            Proof = _first?.Proof ?? [],
            Figures = _figures,
            Remarks = [.. Remarks],
            Cases = [.. _cases],
        };
    }

    private static long TimeOf(PlainOperation culprit) => culprit.Operation.CompletedAt ?? culprit.Start;

    private string OfKey(string sentence) =>
        _key is null ? sentence : $"For key {SafeText.Shorten(_key, 60)}, {char.ToLowerInvariant(sentence[0])}{sentence[1..]}";
}
