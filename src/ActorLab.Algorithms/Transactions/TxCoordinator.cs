using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using static ActorLab.Algorithms.Transactions.TxMessage;

namespace ActorLab.Algorithms.Transactions;

/// <summary>Runs the transactions that begin on one node. This file executes statements; TxCoordinator.Commit.cs ends transactions.</summary>
/// <param name="ranges">The keys of each range, by its name.</param>
public partial class TxCoordinator(Map<string, KeySpan> ranges) : IRole<TxState, TxDisk, TxMessage>, IServes<TxState, TxCommand, TxMessage>
{
    public const int MaxSessions = 256;
    public const int MaxAccesses = 200;
    public const string CommitWait = "commit-wait";

    /// <summary>Ranges log every decision back to a node's oldest open transaction, so that one may fall only this far behind.</summary>
    public const int MaxOvertaken = 2000;

    /// <summary>For callers that name no limit.</summary>
    public static readonly TimeSpan DefaultLimit = TimeSpan.FromSeconds(2);

    private const int MaxEndedRemembered = 32;

    /// <summary>Ticks run late on a busy node. Giving up early tells the user "aborted" instead of "unknown".</summary>
    private const double ShareOfLimit = 0.9;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan MaxIdle = TimeSpan.FromMinutes(10);

    public TxDisk EmptyDisk { get; } = new(Protocol.EmptyDisk, default);

    public bool KeepsTime => true;

    public TxState Boot(TxDisk disk, Turn<TxMessage> turn) =>
        InProtocol(new TxState(disk) { Latest = disk.Ceiling }, turn, (_, inner) => Protocol.Boot(disk.Log, inner));

    public TxState Serve(TxState state, Invoke invoke, TxCommand command, Turn<TxMessage> turn) =>
        Take(state, new Call(Address.Outside, invoke.Operation, invoke.Limit * ShareOfLimit ?? DefaultLimit, []), command, turn);

    public TxState Receive(TxState state, Address sender, TxMessage message, Turn<TxMessage> turn)
    {
        switch (message)
        {
            case Submit(var number, var run):
                return Take(state, new Call(sender, number, DefaultLimit, []), run, turn);

            case Response response when state.Sessions.Find(response.Transaction) is { Call: { Parts.IsEmpty: false } call } session && session.Step == response.Step:
                return Hear(state, session, call, response, turn);

            case PhaseTwo(CommitMessage.DecisionRequest(var id), _) when state.Sessions.ContainsKey(id):
                return state; // Still open, so it must not be presumed aborted.

            case PhaseTwo(var said, _):
                return InProtocol(state, turn, (log, inner) => Protocol.Receive(log, AsParticipant(sender), said, inner));

            case Poll:
                state = state.Seen(Now(state, turn));
                turn.Tell(sender, new Oldest(OldestOf(state, turn), state.Sessions.Values.Select(open => open.Snapshot).Append(state.Latest).Min()));
                return state;

            default:
                return state; // A late or repeated answer.
        }
    }

    public TxState Expire(TxState state, Timer timer, Turn<TxMessage> turn) =>
        state.Sessions.Values.FirstOrDefault(open => timer.Name.EndsWith($" {open.Id}", StringComparison.Ordinal)) switch
        {
            null => InProtocol(state, turn, (log, inner) => Protocol.Expire(log, timer, inner)),
            var session when timer.Name.StartsWith(CommitWait, StringComparison.Ordinal) => CommitOnceItIsPast(state, session, turn),
            { Call: null } session => Abort(state, session, $"it was idle for {MaxIdle.TotalMinutes} minutes", turn),
            { Call: var call } session when call.TimeLeft <= Tick => Abort(state, session, WhyLate(state, call), turn),
            { Call: var call } session => Ask(state, Timed(session, call with { TimeLeft = call.TimeLeft - Tick }, turn), turn),
        };

    /// <summary>The word with which its users' commands begin.</summary>
    private protected virtual string Palette => "tx";

    /// <summary>What aborts all its sessions, as the subject of a sentence.</summary>
    private protected virtual string CrashOf(NodeId here) => $"a restart of {here}";

    private protected virtual string NoSession(string name, NodeId here) =>
        $"{here} has no session {name}: open it with tx begin {name}, or use --node to ask the node where it began. A restart aborts a node's sessions.";

    private TxState Take(TxState state, Call call, TxCommand command, Turn<TxMessage> turn)
    {
        if (WhyNot(state, command, turn.Self.Node) is { } why)
        {
            Respond(call, null, why, turn);
            return state;
        }

        switch (command)
        {
            case TxCommand.Begin(var name, var level):
                return Open(name, level, []);
            case TxCommand.Run(var level, var statements):
                return Open(null, level, [.. statements, new Statement.Commit()]);
            case TxCommand.Execute(var name, var statement) when state.Named(name) is { } session:
                // Only an abort can interrupt a command. If that is a commit, it is still undecided, and its votes are void.
                Respond(session.Call, null, $"Session {name} was aborted by its user.", turn);
                return Proceed(state, Timed(session with { Stamps = null }, call with { Statements = [statement] }, turn), turn);
            default:
                throw new ArgumentOutOfRangeException(nameof(command));
        }

        TxState Open(string? name, TxLevel level, Seq<Statement> statements)
        {
            var session = new Session(NextId(state, turn), name, level, Now(state, turn));
            if (state.Sessions.Find(session.Id with { Number = session.Id.Number - MaxOvertaken }) is { } overtaken)
            {
                state = Abort(state, overtaken, $"it stayed open while {MaxOvertaken} later transactions began", turn);
            }

            return Proceed(state.Seen(session.Snapshot) with { Begun = state.Begun + 1 }, Timed(session, call with { Statements = statements }, turn), turn);
        }
    }

    private string? WhyNot(TxState state, TxCommand command, NodeId here) => command switch
    {
        TxCommand.Execute(var name, var statement) => state.Named(name) switch
        {
            null when state.Ended.LastOrDefault(ended => ended.Name == name).How is { } how => $"Session {name} has ended: it {how}.",
            null => NoSession(name, here),
            { Call: not null } when statement is not Statement.Abort => $"Session {name} is still busy with its last statement: wait, or use {Palette} abort {name}.",
            _ => null,
        },
        TxCommand.Begin(var name, _) when state.Named(name) is not null => $"Session {name} is already open: commit or abort it first.",
        _ => state.Sessions.Count >= MaxSessions ? $"{here} already has {MaxSessions} open transactions: end one first." : null,
    };

    /// <summary>Goes on with the session's command until it has to wait for a range, or is done.</summary>
    private TxState Proceed(TxState state, Session session, Turn<TxMessage> turn)
    {
        var call = session.Call!;
        if (!call.Parts.IsEmpty)
        {
            return Ask(state, session, turn);
        }

        if (session.Stamps is { } stamps)
        {
            return Judge(state, session, stamps, turn);
        }

        if (call.Started < call.Statements.Count)
        {
            return Start(state, session with { Call = call with { Started = call.Started + 1 } }, call.Statements[call.Started], turn);
        }

        var summary = call.Statements switch
        {
            [] => $"{session.Name} began at {session.Level.Name()}; {CrashOf(turn.Self.Node)} aborts it",
            [Statement.Read] => call.Rows.IsEmpty ? "no keys" : "",
            _ => "done",
        };
        Respond(call, new TxReply(session.Id, summary, call.Rows), "", turn);
        return state.Answered().With(Timed(session, null, turn));
    }

    private TxState Start(TxState state, Session session, Statement statement, Turn<TxMessage> turn) => statement switch
    {
        Statement.Commit => Prepare(state, session, turn),
        Statement.Abort => End(state, session, "was aborted by its user", session.Level == TxLevel.None ? "aborted, but level none undoes nothing" : "aborted", turn),
        _ when session.Writes.Count + session.Reads.Count >= MaxAccesses => Abort(state, session, $"a transaction can have at most {MaxAccesses} reads and writes", turn),
        Statement.Change change => Proceed(
            state, session with { Call = session.Call! with { Parts = [.. Divide(KeySpan.Of(change.Key)).Select(part => part with { Statement = change })] } }, turn),
        Statement.Read(var keys) => Proceed(
            session.Level == TxLevel.ReadCommitted ? state.Seen(Now(state, turn)) : state,
            session with
            {
                Snapshot = session.Level == TxLevel.ReadCommitted ? Math.Max(session.Snapshot, Now(state, turn)) : session.Snapshot,
                Reads = session.Level >= TxLevel.Serializable ? session.Reads.Add(keys) : session.Reads,
                Call = session.Call! with { Parts = [.. Divide(keys)] },
            },
            turn),
        _ => Abort(state, session, $"a user cannot {statement}", turn),
    };

    private IEnumerable<Part> Divide(KeySpan keys) =>
        from range in ranges let there = keys.Within(range.Value) where there is not null select new Part(range.Key, new Statement.Read(there));

    private static TxState Ask(TxState state, Session session, Turn<TxMessage> turn)
    {
        if (session.Call!.Parts is not [var (range, statement), ..])
        {
            return state.With(session); // In its commit-wait.
        }

        turn.Tell(KeyRange.Kind.At(range), new Request(session.Id, session.Step, session.Level, session.Snapshot, statement));
        return state.With(statement is Statement.Read ? session : session with { Touched = session.Touched.Add(range) });
    }

    /// <summary>Why these rows cannot be given to the caller; null if they can.</summary>
    private protected virtual string? WhyTooLarge(IEnumerable<Row> rows) => null;

    private TxState Hear(TxState state, Session session, Call call, Response response, Turn<TxMessage> turn)
    {
        var rest = call with { Parts = call.Parts.Skip(1), BlockedBy = null };
        var next = session with { Step = session.Step + 1, Call = rest };
        return response switch
        {
            Found found when WhyTooLarge(call.Rows.Concat(found.Rows)) is { } why => Abort(state, session, why, turn),
            Found found => Proceed(state, next with { Call = rest with { Rows = call.Rows.AddRange(found.Rows) } }, turn),
            Written { Row: var (key, value) } => Proceed(state, next with { Writes = session.Writes.Set(key, value) }, turn),
            Voted vote => Proceed(state, next with { Stamps = session.Stamps!.And(vote.Stamps) }, turn),
            Refused refused => Abort(state.Seen(refused.Latest), session, WhyRefused(state, call, refused), turn),
            _ => state.With(session with { Call = call with { BlockedBy = ((Blocked)response).By } }),
        };
    }

    /// <summary>A range's reason may begin with the id of the transaction that won. A user gets the name of its session instead.</summary>
    private static string WhyRefused(TxState state, Call call, Refused refused)
    {
        if (call.Caller != Address.Outside || refused.Why.Split(' ', 2) is not [var subject, var rest])
        {
            return refused.Why;
        }

        var sessions = state.Sessions.Values.Where(open => open.Name is not null).Select(open => (open.Id, Name: open.Name!));
        var name = sessions.Concat(state.EndedIds).FirstOrDefault(known => $"{known.Id}" == subject).Name;
        return name is null ? refused.Why : $"session {name} {rest}";
    }

    private static string WhyLate(TxState state, Call call) => call switch
    {
        { BlockedBy: { } other } => $"its {call.Parts[0].Statement} was still waiting for {state.Sessions.Find(other)?.Name ?? other.ToString()} when time ran out",
        { Parts: [var part, ..] } => $"the range {part.Range} did not answer in time",
        _ => "its commit-wait outlasted the timeout, so the clock bound is too wide or some clock is far ahead",
    };

    /// <summary>A session has one timer: it repeats requests while there is a command, and limits the idle time otherwise.</summary>
    private static Session Timed(Session session, Call? call, Turn<TxMessage> turn)
    {
        turn.Start(TimerOf(session, call is null ? MaxIdle : call.TimeLeft < Tick ? call.TimeLeft : Tick));
        return session with { Call = call };
    }

    private static Timer TimerOf(Session session, TimeSpan wait = default) => Timer.Fixed($"session {session.Id}", wait);

    private static TransactionId NextId(TxState state, Turn<TxMessage> turn) => new(turn.Self.Node, state.Disk.Log.Incarnation, state.Begun + 1);

    /// <summary>The latest that the time can be. A checker without clocks gives no upper bound; timestamps are then purely logical.</summary>
    private static long Now(TxState state, Turn<TxMessage> turn) => turn.Clock.Latest == long.MaxValue ? state.Latest : Math.Max(state.Latest, turn.Clock.Latest);

    private static void Respond(Call? call, TxReply? reply, string why, Turn<TxMessage> turn)
    {
        if (call?.Caller == Address.Outside)
        {
            turn.End(call.Operation, reply is null ? Outcome.Failed : Outcome.Ok, reply, why);
        }
        else if (call is not null)
        {
            turn.Tell(call.Caller, new Done(call.Operation, reply, why));
        }
    }
}
