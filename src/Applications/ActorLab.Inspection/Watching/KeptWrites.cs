using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// Judges that counters and sets keep their acknowledged writes. A node that was paused and downed still answers from its old memory for
/// a moment. So, like the final reads of a test, only a read in a calm cluster can break the claim. Any other only raises a doubt.
/// </summary>
public sealed class KeptWrites(bool startsEmpty, TimeSpan staleFor, bool hasOtherClients)
{
    public const string Name = "No Lost Writes";

    private const string Claim = "No acknowledged write is lost.";

    private readonly Dictionary<string, KeyLedger> _ledgers = [];
    private readonly OrderedDictionary<string, string> _doubts = [];
    private RunFinding? _broken;
    private string? _excess;
    private long _writes;
    private long _goodReads;

    /// <summary>Whether the key's last read was wrong, but may only have been stale.</summary>
    public bool IsInDoubt(string key) => _doubts.ContainsKey(key) && _broken is null;

    public PendingRequest Begin(WatchedRequest request, long now)
    {
        if (request.Key is not { } key)
        {
            return new(request, now, 0);
        }

        if (!_ledgers.TryGetValue(key, out var ledger))
        {
            ledger = _ledgers[key] = request.IsOfSet ? new SetLedger() : new CounterLedger(startsEmpty, hasOtherClients);
        }

        if (request.Adds is { } value)
        {
            ledger.Attempt(value);
        }

        return new(request, now, ledger.Acknowledged);
    }

    public void Answered(PendingRequest pending, long now, object? reply, long? calmSince)
    {
        if (pending.Request.Key is not { } key || _broken is not null || !_ledgers.TryGetValue(key, out var ledger))
        {
            return;
        }

        if (pending.Request.Adds is { } value)
        {
            ledger.Acknowledge(value);
            ledger.WrittenAt = now;
            _writes++;
            return;
        }

        var verdict = ledger.Judge(pending, reply);
        _excess ??= ledger.ExcessIn(pending, reply);
        var settledBy = pending.Began - (long)staleFor.TotalMicroseconds;
        if (verdict.Kind != VerdictKind.Violated)
        {
            _doubts.Remove(key);
            _goodReads += pending.Acknowledged > 0 ? 1 : 0;
        }
        else if (calmSince <= settledBy && ledger.WrittenAt <= settledBy)
        {
            _broken = Finding(VerdictKind.Violated, verdict.Sentence, now);
        }
        else
        {
            _doubts[key] = $"{verdict.Sentence} That read may be stale: one in a settled cluster will decide.";
        }
    }

    public RunFinding Verdict(long now)
    {
        if (_broken is not null)
        {
            return _broken;
        }

        if ((_excess ?? _doubts.Values.FirstOrDefault()) is { } doubt)
        {
            return Finding(VerdictKind.Undecided, doubt);
        }

        return _goodReads == 0
            ? Finding(VerdictKind.NotJudged, "No read of the steady load has followed an acknowledged write.")
            : Finding(VerdictKind.Holds,
                $"{Counted.Of(_writes, "acknowledged write")}, and {Counted.Of(_goodReads, "read")} that missed no earlier one.", now);
    }

    private static RunFinding Finding(VerdictKind verdict, string sentence, long? at = null) =>
        new(Name, Basis.Clients, verdict, sentence) { Claim = Claim, At = at };
}
