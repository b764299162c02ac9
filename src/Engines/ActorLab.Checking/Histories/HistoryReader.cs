using System.Runtime.InteropServices;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Makes a history of recorded events: whose completion belongs to which invocation, and what both mean.</summary>
/// <param name="words">What the functions mean.</param>
/// <param name="keepsTimes">
/// Whether the history's times are microseconds, not the places of the events. Either way they keep the file's order.
/// </param>
/// <param name="packed">Where transactions go instead of into the history.</param>
internal sealed class HistoryReader(IWords words, bool keepsTimes = false, PackedTxns? packed = null)
{
    public const int MostOperations = 1_000_000;

    private const int MostLetters = 40;

    /// <summary>Null while an operation is open.</summary>
    private readonly List<HistoryOperation?> _operations = [];
    private readonly List<int> _lines = [];
    private readonly List<long> _times = [];
    private readonly Dictionary<string, Client> _clients = [];
    private readonly List<string> _remarks = [];
    private int _invoked;
    private long _timeBefore = long.MinValue;
    private int _backwards;
    private (ulong By, int Line) _farthest;

    /// <summary>The history.</summary>
    /// <param name="events">In the order in which they happened.</param>
    /// <param name="keyed">Whether keys are beside the values: see <see cref="KeyedValues"/>.</param>
    /// <exception cref="FormatException">A sentence with the line.</exception>
    public FileHistory Read(IEnumerable<HistoryLine> events, string keyed = KeyedValues.No)
    {
        foreach (var read in KeyedValues.Split(events, keyed, areKeyed => Found(areKeyed, keyed)))
        {
            if (!read.IsAside)
            {
                Watch(read);
                var at = TimeOf(read);
                _lines.Add(read.Line);
                if (read.Type == "invoke")
                {
                    Ask(read, at);
                }
                else
                {
                    Hear(read, at);
                }
            }
        }

        foreach (var client in _clients.Values)
        {
            foreach (var call in client.Unanswered)
            {
                Keep(call, new HistoryOperation(client.Address, call.Number, call.Command, call.At, null, Outcome.Unknown, null));
            }
        }

        if (_backwards > 0)
        {
            _remarks.Add(
                $"Times run backwards in {Counted.Of(_backwards, "place")}, by {_farthest.By} at most (line {_farthest.Line}). "
                + "The order of the events in the file counts, not their times.");
        }

        return new FileHistory(new History(Seq.ToSeq<HistoryOperation>(_operations!)), _lines)
        {
            Packed = packed,
            Remarks = _remarks,
            Times = keepsTimes ? _times : null,
            HasTimes = _timeBefore != long.MinValue,
        };
    }

    public static FormatException TooMany(int line) => new($"Line {line}: there are more than {MostOperations:N0} operations.");

    private void Found(bool areKeyed, string choice)
    {
        words.AreKeyed = areKeyed;
        if (areKeyed && choice == KeyedValues.Auto)
        {
            _remarks.Add("All values are pairs and were read as [key value], and each key is checked on its own. "
                + "Use --keyed no to read them as plain values.");
        }
    }

    /// <summary>Jepsen counts nanoseconds. The lab, whose events have numbers, counts microseconds.</summary>
    private long TimeOf(HistoryLine read)
    {
        if (!keepsTimes)
        {
            return _lines.Count;
        }

        var micros = Math.Min((read.Time ?? 0) / (read.Op.Length > 0 ? 1 : 1000), long.MaxValue / 2);
        _times.Add(Math.Max(micros, _times.Count == 0 ? 0 : _times[^1] + 1));
        return _times[^1];
    }

    /// <summary>Where times say another order than the file, files may have been joined, or clocks differ.</summary>
    private void Watch(HistoryLine read)
    {
        if (read.Time is not { } time)
        {
            return;
        }

        if (time < _timeBefore)
        {
            _backwards++;
            var by = (ulong)_timeBefore - (ulong)time;
            _farthest = by > _farthest.By ? (by, read.Line) : _farthest;
        }

        _timeBefore = time;
    }

    private void Ask(HistoryLine read, long at)
    {
        if (!_clients.TryGetValue(read.Process, out var client))
        {
            _clients[read.Process] = client = new Client(AddressOf(read.Process));
        }

        if (client.Find(read.Op) is { } open)
        {
            throw new FormatException(
                $"Line {read.Line}: process {read.Process} invokes an operation while the one from line {open.Asked.Line} is still open.");
        }

        if (_invoked == MostOperations)
        {
            throw TooMany(read.Line);
        }

        client.Open(read.Op, new Call(_invoked++, at, read, words.CommandOf(read)));
    }

    private void Hear(HistoryLine read, long at)
    {
        if (!_clients.TryGetValue(read.Process, out var client) || client.Close(read.Op) is not { Asked: var asked, Command: var command } call)
        {
            throw new FormatException(
                $"Line {read.Line}: process {read.Process} has no open operation that could be {read.Type}."
                + (_lines.Count == 1 ? " The verdict depends on when operations began, so completions alone cannot be checked." : ""));
        }

        if (asked.F != read.F)
        {
            throw new FormatException($"Line {read.Line}: process {read.Process} invoked {asked.F} in line {asked.Line}, but this completes {read.F}.");
        }

        Compare(asked, read, words.AnswerOf(command));
        var (outcome, reply) = words.EndOf(command, read);
        var reason = outcome == Outcome.Ok ? "" : read["error"]?.Text ?? read["reason"]?.Text ?? read.Type;
        command = words.CommandAfter(command, read);
        Keep(call, new HistoryOperation(client.Address, call.Number, command, call.At, at, outcome, reply, reason));
    }

    private void Keep(Call call, HistoryOperation operation)
    {
        if (packed is not null)
        {
            packed.Set(call.Place, operation);
            return;
        }

        CollectionsMarshal.SetCount(_operations, _invoked);
        _operations[call.Place] = operation;
    }

    /// <summary>
    /// What a completion says again of its call is the same: its key, and its value, unless that is an answer. A keyword,
    /// such as <c>:timed-out</c>, is why it did not succeed, and nil says nothing.
    /// </summary>
    /// <exception cref="FormatException">It is not the same.</exception>
    private void Compare(HistoryLine asked, HistoryLine heard, Answer answer)
    {
        if (heard.Key is { } key && !Edn.AreSame(key, asked.Key ?? Edn.None) && !(words.AreKeyed && asked.Key is null))
        {
            throw Differs(asked, heard, "key", asked.Key, key);
        }

        if (heard.Value is not { } value || value is Edn.Nil || (heard.Type != "ok" && value is Edn.Atom { IsKeyword: true }))
        {
            return;
        }

        var before = asked.Value ?? Edn.None;
        var mustRepeat = answer switch
        {
            Answer.None => true,
            Answer.Value => heard.Type == "ok" && before is not Edn.Nil,
            _ => false,
        };
        if (mustRepeat && !Edn.AreSame(value, before))
        {
            throw Differs(asked, heard, "value", asked.Value, value);
        }
    }

    private static FormatException Differs(HistoryLine asked, HistoryLine heard, string what, Edn? asking, Edn value)
    {
        var before = asking is { } known and not Edn.Nil ? $"{what} {Shown(known)}" : $"no {what}";
        return new FormatException(
            $"Line {heard.Line}: process {heard.Process} asked for {asked.F} with {before} in line {asked.Line}, "
            + $"and this has {what} {Shown(value)}.");

        static string Shown(Edn value) => SafeText.Shorten(value.Text is "" ? "\"\"" : value.Text ?? "nil", MostLetters);
    }

    private static Address AddressOf(string process) => process.Split('/') is [{ Length: > 0 } node, { Length: > 0 } role]
        ? new Address(new NodeId(node), role)
        : new Address(new NodeId(process), "");

    /// <summary>An operation that is open.</summary>
    private sealed record Call(int Place, long At, HistoryLine Asked, object Command)
    {
        public long Number => Asked.Op.Length > 0 && long.TryParse(Asked.Op, out var number) ? number : Place + 1;
    }

    /// <summary>A process, and what it has open: one operation, or several with numbers.</summary>
    private sealed class Client(Address address)
    {
        private readonly Dictionary<string, Call> _numbered = [];
        private Call? _only;

        public Address Address => address;

        public IEnumerable<Call> Unanswered => _only is null ? _numbered.Values : _numbered.Values.Append(_only);

        public Call? Find(string number) => number.Length == 0 ? _only : _numbered.GetValueOrDefault(number);

        public void Open(string number, Call call)
        {
            if (number.Length == 0)
            {
                _only = call;
            }
            else
            {
                _numbered.Add(number, call);
            }
        }

        public Call? Close(string number)
        {
            if (number.Length > 0)
            {
                return _numbered.Remove(number, out var call) ? call : null;
            }

            var only = _only;
            _only = null;
            return only;
        }
    }
}
