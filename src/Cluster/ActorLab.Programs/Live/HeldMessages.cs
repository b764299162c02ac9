using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>
/// Keeps the messages between nodes while time is held, and lets each go when the lab's conductor says so. A program has no turns that
/// the lab could see, so a step is a message that arrives, and what its receiver writes in the next moment. Safe for any thread.
/// </summary>
public sealed class HeldMessages
{
    /// <summary>For each receiver. Timers go on, so a node that retries never stops sending.</summary>
    public const int MaxMessages = 500;

    private const long MaxBytes = 8 << 20;
    private const int MaxSteps = 50;
    private const int MaxSendsOfStep = 100;

    /// <summary>How long a step waits for a node to write something, and a client's request for its answer.</summary>
    private static readonly TimeSpan Reaction = TimeSpan.FromMilliseconds(100), Answer = TimeSpan.FromMilliseconds(300);

    /// <summary>A node that has written nothing for so long has done what it does. Slow motion waits no longer than this.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(15);

    private readonly Lock _lock = new();
    private readonly Router _router;
    private readonly Action<Mishap> _note;
    private readonly Dictionary<string, Gate> _gates;
    private long _version;
    private volatile bool _isHeld;

    public HeldMessages(Router router, Action<Mishap> note)
    {
        (_router, _note) = (router, note);
        _gates = router.Parties.Where(party => party.Kind == PartyKind.Node).ToDictionary(node => node.Name, _ => new Gate());
        router.Holds = Keep;
        router.Seen += See;
    }

    /// <summary>Begins to hold messages, or lets all go. An older version of the plan changes nothing.</summary>
    public void Set(long version, bool isHeld)
    {
        lock (_lock)
        {
            if (version <= _version)
            {
                return;
            }

            foreach (var (node, gate) in isHeld ? [] : _gates.ToList())
            {
                gate.Waiting.ForEach(one => _router.Release(one.Message));
                _gates[node] = new Gate();
            }

            (_version, _isHeld) = (version, isHeld);
        }
    }

    /// <summary>What waited for a process is lost with it.</summary>
    public void Lose(string node)
    {
        lock (_lock)
        {
            _gates[node].Waiting.ForEach(one => _router.Drop(one.Message, $"{node} went down"));
            _gates[node] = new Gate();
        }
    }

    /// <summary>Makes a move at a node, if there is one, and says what waits for the node and what it did.</summary>
    public async Task<TimeView> Move(string node, TimeMove? move, bool isPaused, CancellationToken stopped)
    {
        var (began, refusal) = (Stopwatch.GetTimestamp(), move is null ? null : Make(node, move));
        while (true)
        {
            lock (_lock)
            {
                var gate = _gates[node];
                if (gate.Steps is not [.., { IsOver: false }] || Stopwatch.GetElapsedTime(began) > (isPaused ? Answer : Quiet))
                {
                    return ViewOf(gate, refusal);
                }
            }

            await Task.Delay(Quiet / 5, stopped).ConfigureAwait(false);
        }
    }

    private static SlowMessage Shown(Message message) =>
        new(new MessageKey(message.From.Name, message.Id), message.To.Name, Traffic.NameOf(message), Traffic.TextOf(message.Body));

    private TimeView ViewOf(Gate gate, string? refusal)
    {
        var sent = gate.Steps.SelectMany(step => step.Sends).Select(send => send.Id).ToHashSet();
        var view = new TimeView(
            0, refusal, [.. gate.Waiting.Select(one => one.Shown)], [], [.. gate.Steps.Select(step => step.Told)],
            [.. _gates.Values.SelectMany(to => to.Waiting).Where(one => sent.Contains(one.Message.Id)).Select(one => one.Shown)]);
        gate.Steps.Clear();
        return view;
    }

    /// <returns>Why it was not made; null if it was.</returns>
    private string? Make(string node, TimeMove move)
    {
        lock (_lock)
        {
            var gate = _gates[node];
            var place = gate.Waiting.FindIndex(one => one.Shown.Key == move.Message);
            if (place < 0)
            {
                return "That message no longer waits.";
            }

            var message = gate.Waiting[place].Message;
            if (move.Kind == MoveKind.Duplicate)
            {
                _ = Keep(message);
                return null;
            }

            gate.Waiting.RemoveAt(place);
            gate.Bytes -= message.Weight;
            if (move.Kind == MoveKind.Deliver)
            {
                gate.Begin(new Step(node, message));
                _router.Release(message);
            }
            else
            {
                _router.Drop(message, "dropped while time was held");
            }

            return null;
        }
    }

    private bool Keep(Message message)
    {
        if (!_isHeld)
        {
            return false;
        }

        lock (_lock)
        {
            var gate = _gates[message.To.Name];
            if (_isHeld && gate.Waiting.Count < MaxMessages && gate.Bytes < MaxBytes)
            {
                gate.Waiting.Add((message, Shown(message)));
                gate.Bytes += message.Weight;
            }
            else if (_isHeld)
            {
                Overflow(gate, message);
            }

            return _isHeld;
        }
    }

    private void Overflow(Gate gate, Message message)
    {
        _router.Drop(message, $"too many messages wait for {message.To} while time is held");
        if (!gate.HasOverflowed)
        {
            gate.HasOverflowed = true;
            _note(new Mishap(
                MishapKind.Warning, message.To.Name,
                $"{Counted.Of(gate.Waiting.Count, "message")} wait for {message.To}, so further ones are lost: "
                + "the programs' timers go on while time is held."));
        }
    }

    /// <summary>Clients are never held, but what they ask and are told is part of the story.</summary>
    private void See(TraceKind kind, Message message)
    {
        if (!_isHeld)
        {
            return;
        }

        lock (_lock)
        {
            if (kind == TraceKind.Deliver && message.From.Kind == PartyKind.Client && _gates.TryGetValue(message.To.Name, out var asked))
            {
                asked.Begin(new Step(message.To.Name, message));
            }
            else if (kind == TraceKind.Send && _gates.TryGetValue(message.From.Name, out var gate))
            {
                if (gate.Steps is [] && message.To.Kind == PartyKind.Client)
                {
                    gate.Begin(new Step(message.From.Name, null));
                }

                gate.Steps.LastOrDefault()?.Add(message);
            }
        }
    }

    /// <summary>What waits for one node, and its steps that the conductor has not heard of.</summary>
    private sealed class Gate
    {
        public List<(Message Message, SlowMessage Shown)> Waiting { get; } = [];

        public List<Step> Steps { get; } = [];

        public long Bytes { get; set; }

        public bool HasOverflowed { get; set; }

        public void Begin(Step step)
        {
            Steps.RemoveRange(0, Steps.Count == MaxSteps ? 1 : 0);
            Steps.Add(step);
        }
    }

    /// <param name="node">Whose it is.</param>
    /// <param name="cause">Null for an answer to a client that came long after any message.</param>
    private sealed class Step(string node, Message? cause)
    {
        private readonly string _what = cause is null ? $"{node} answers" : $"{node} gets {Traffic.NameOf(cause)} from {cause.From}";
        private readonly bool _isAsked = cause?.From.Kind == PartyKind.Client;
        private long _lastAt = Stopwatch.GetTimestamp();

        public List<(long Id, string Name, Party To)> Sends { get; } = [];

        public bool IsOver => Stopwatch.GetElapsedTime(_lastAt) > (_isAsked && !Answers ? Answer : Sends.Count == 0 ? Reaction : Quiet);

        public ToldTurn Told => new(node, _what, "", SafeText.Shorten(string.Join("; ", SendsInWords), 300), null)
        {
            IsAsked = _isAsked,
            Answers = Answers,
        };

        private bool Answers => Sends.Exists(send => send.To.Kind == PartyKind.Client);

        private IEnumerable<string> SendsInWords =>
            Sends.GroupBy(send => send.Name, send => send.To).Select(same => $"{same.Key} to {string.Join(", ", same.Distinct())}");

        public void Add(Message message)
        {
            if (Sends.Count < MaxSendsOfStep)
            {
                Sends.Add((message.Id, Traffic.NameOf(message), message.To));
                _lastAt = Stopwatch.GetTimestamp();
            }
        }
    }
}
