using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;
using static ActorLab.Algorithms.Termination.WorkCommand;

namespace ActorLab.Algorithms.Termination;

/// <summary>
/// A process of a computation that spreads and ends: it is active while it has tasks and passive without, does them one by
/// one, and hands on half of what is left. What it has and what is on its way is recorded as the money of a bank is. Whoever
/// is asked detects the end: it takes snapshots until one has no task, in no process and no channel. That is stable, so what
/// was true of the recorded state is true now (Chandy and Lamport 1985, section 5).
/// </summary>
public class Worker(AccountOptions options)
    : IRole<WorkerState, WorkerDisk, BankMessage>, IServes<WorkerState, BankCommand, BankMessage>, IServes<WorkerState, WorkCommand, BankMessage>
{
    public const long MostTasks = 1_000_000;

    private const string TaskTimer = "task";
    private const string LookTimer = "look";

    /// <summary>What one task takes.</summary>
    private static readonly Timer Task = Timer.Between(
        TaskTimer, TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(60));

    /// <summary>From a snapshot that found work to the next.</summary>
    private static readonly Timer Look = Timer.Fixed(LookTimer, TimeSpan.FromMilliseconds(100));

    private readonly ChandyLamportProcess _process = new(options);

    public WorkerDisk EmptyDisk => new(_process.EmptyDisk, null);

    /// <summary>The account's commands have the default tag.</summary>
    byte IServes<WorkerState, WorkCommand, BankMessage>.OperationTag => 8;

    public WorkerState Boot(WorkerDisk disk, Turn<BankMessage> turn)
    {
        if (disk.Account.Balance > 0)
        {
            turn.Start(Task);
        }

        if (disk.Watch is { Found: null })
        {
            turn.Start(Look); // the snapshot that was under way may be complete, with nobody told
        }

        return new WorkerState(disk, default, default);
    }

    public WorkerState Receive(WorkerState state, Address sender, BankMessage message, Turn<BankMessage> turn) =>
        Adopt(state, _process.Receive(state.ToAccount(), sender, message, turn), turn);

    public WorkerState Serve(WorkerState state, Invoke invoke, BankCommand command, Turn<BankMessage> turn) =>
        Adopt(state, _process.Serve(state.ToAccount(), invoke, command, turn), turn);

    public WorkerState Serve(WorkerState state, Invoke invoke, WorkCommand command, Turn<BankMessage> turn) => command is Work work
        ? Accept(state, invoke.Operation, work, turn)
        : WatchFor(state with { Watchers = state.Watchers.Set(invoke.Operation, FirstFor(state)) }, turn);

    public WorkerState Expire(WorkerState state, Timer timer, Turn<BankMessage> turn) => timer.Name switch
    {
        TaskTimer => state.With(DoOne(state.ToAccount(), turn)),
        LookTimer => TakeSnapshot(state, turn),
        _ => state.With(_process.Expire(state.ToAccount(), timer, turn)),
    };

    /// <summary>Reacts to a change of the account: tasks make a passive worker active, and a newly complete snapshot may show the end.</summary>
    private WorkerState Adopt(WorkerState state, AccountState account, Turn<BankMessage> turn)
    {
        var before = state.Disk.Account;
        if (before.Balance == 0 && account.Disk.Balance > 0)
        {
            turn.Start(Task);
        }

        var completed = _process.Collector.Complete(account.Disk).FirstOrDefault(one => one != before.Collected.Find(one.Id));
        return completed is null ? state.With(account) : Examine(state.With(account), completed, turn);
    }

    /// <summary>
    /// A snapshot that was begun before somebody asked tells nothing of the work that came since: it answers only those who
    /// had asked by then, and for the others the watch goes on.
    /// </summary>
    private WorkerState Examine(WorkerState state, GlobalSnapshot snapshot, Turn<BankMessage> turn)
    {
        if (state.Disk.Watch is not { Found: null } watch || snapshot.Id.Number < watch.From)
        {
            return state;
        }

        if (!IsOver(snapshot))
        {
            LookAgain(turn);
            return state;
        }

        turn.Note($"detects the end of the work by {snapshot.Id}");
        var answered = state.Watchers.Where(watcher => watcher.Value <= snapshot.Id.Number).ToList();
        foreach (var (operation, first) in answered)
        {
            var end = new WorkDone(snapshot.Id, snapshot.Id.Number - first + 1);
            turn.Answer(operation, end);
        }

        var left = state with { Watchers = state.Watchers.RemoveAll(answered.Select(watcher => watcher.Key)) };
        if (!left.Watchers.IsEmpty)
        {
            LookAgain(turn);
            return left;
        }

        return left with { Disk = left.Disk with { Watch = watch with { Found = snapshot.Id } } };
    }

    /// <summary>The number of the first snapshot that can tell somebody who asks now.</summary>
    protected virtual int FirstFor(WorkerState state) => state.Disk.Account.Taken + 1;

    /// <summary>All processes are passive, and all channels empty.</summary>
    protected virtual bool IsOver(GlobalSnapshot snapshot) => snapshot.Total == 0;

    protected virtual void LookAgain(Turn<BankMessage> turn) => turn.Start(Look);

    private WorkerState Accept(WorkerState state, long operation, Work work, Turn<BankMessage> turn)
    {
        var tasks = state.Disk.Account.Balance;
        if (work.Tasks < 1 || work.Tasks > MostTasks - tasks)
        {
            turn.Refuse(operation, $"{turn.Self.Node} has {tasks} tasks and holds 0 to {MostTasks}: it cannot take {work.Tasks} more.");
            return state;
        }

        turn.Answer(operation, new AccountStatement(tasks + work.Tasks, default));
        return Adopt(state, state.ToAccount().Credit(work.Tasks), turn);
    }

    /// <summary>The first request starts a watch, and later ones join it.</summary>
    private WorkerState WatchFor(WorkerState state, Turn<BankMessage> turn) => state.Disk.Watch is { Found: null }
        ? state
        : TakeSnapshot(state with { Disk = state.Disk with { Watch = new Watch(state.Disk.Account.Taken + 1, null) } }, turn);

    private WorkerState TakeSnapshot(WorkerState state, Turn<BankMessage> turn) => Adopt(state, _process.Initiate(state.ToAccount(), null, turn), turn);

    private AccountState DoOne(AccountState state, Turn<BankMessage> turn)
    {
        Invariant.Require(state.Disk.Balance > 0, "a process works only while it is active");
        var done = state.Credit(-1);
        var (left, others) = (done.Disk.Balance, options.Outgoing);
        if (left > 0 && !others.IsEmpty)
        {
            done = Account.Pay(done, turn.Choose(others.ToList()), (left + 1) / 2, turn);
        }

        if (done.Disk.Balance > 0)
        {
            turn.Start(Task);
        }

        return done;
    }
}
