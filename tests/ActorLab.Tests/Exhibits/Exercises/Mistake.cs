namespace ActorLab.Tests.Lab;

/// <summary>A wrong solution: the reference solution in <c>tests/fixtures/solutions</c>, with one piece of its text replaced.</summary>
/// <param name="Task">Whose solution.</param>
/// <param name="Name">What is wrong.</param>
/// <param name="Breaks">The property that must catch it.</param>
/// <param name="Right">Occurs once in the solution.</param>
/// <param name="Wrong">Takes its place.</param>
internal sealed record Mistake(string Task, string Name, string? Breaks, string Right, string Wrong)
{
    /// <summary>The name of the switch that ends the endless loop, once its test has seen it.</summary>
    public const string Released = "grade.released";

    private const string Delivery = "reliable-delivery", Clocks = "logical-clocks", Mutex = "mutex", Snapshot = "snapshot";
    private const string Register = "quorum-register", Commit = "two-phase-commit", Paxos = "single-decree-paxos", Raft = "raft-election";
    private const string Log = "raft-log", Broadcast = "causal-broadcast", Generals = "generals";

    public static IReadOnlyList<Mistake> Plausible { get; } =
    [
        new(Delivery, "delivers repeats", "Once And In Order", "data.Number == state.Delivered.Count", "true"),
        new(Delivery, "takes any acknowledgement for the latest", "Answered Means Delivered", " || ack.Number != state.Acknowledged", ""),
        new(Delivery, "does not acknowledge repeats", "Termination", "turn.Tell(sender, new Ack", "if (isNew) turn.Tell(sender, new Ack"),
        new(Clocks, "adopts the timestamp even if it is lower", "C1",
            "Math.Max(state.Time, ((Hello)message).Timestamp) + 1", "((Hello)message).Timestamp + 1"),
        new(Clocks, "does not tick if its clock is ahead", "C1", "((Hello)message).Timestamp) + 1", "((Hello)message).Timestamp + 1)"),
        new(Clocks, "writes its clock to disk only when it sends", "C1", "new(new Disk(later), later)", "new(state.Disk, later)"),
        new(Mutex, "does not break ties", "Mutual Exclusion",
            "(own.Number, turn.Self).CompareTo((number, sender)) < 0", "own.Number < number"),
        new(Mutex, "ignores the numbers of others' requests", "Mutual Exclusion", "Math.Max(state.Highest, number)", "state.Highest"),
        new(Mutex, "forgets the deferred replies", "Termination", "turn.Tell(state.Deferred, new Reply());", ""),
        new(Snapshot, "records no channels", "Every Coin Once", "open.InTransit.Add(coin)", "open.InTransit"),
        new(Snapshot, "records a channel after its marker", "Every Coin Once", " && !open.Closed.Contains(sender)", ""),
        new(Snapshot, "reports its purse as of the last marker", "Every Coin Once",
            "new Report(recording.Purse,", "new Report(state.Coins,"),
        new(Register, "reads without writing back", "Linearizability",
            "var best =", "if (job.Writes is null) return Finish(state, job, turn); var best ="),
        new(Register, "writes without asking for the highest tag", "Linearizability", "return Ask(state with { Job = job }, turn);",
            "return Ask(state with { Job = job.Writes is not { } value ? job : job with { IsStoring = true, "
            + "Best = new(state.Disk.Counter + 1, turn.Self.Node.Name, job.Operation, value) } }, turn);"),
        new(Register, "does not restore its copy after a crash", "Linearizability", "=> new(disk, null)", "=> new(EmptyDisk, null)"),
        new(Commit, "counts votes instead of voters", "Unanimity", "state.Prepared.Contains(sender) ? state : ", ""),
        new(Commit, "a prepared participant aborts on a timeout", "Agreement", "Turn<Message> turn) => Ask(state, turn);",
            "Turn<Message> turn) => Receive(state, coordinator, new Decided(false), turn);"),
        new(Commit, "the coordinator does not log its decision", "Agreement", "new(new Log(commit), commit", "new(state.Disk, commit"),
        new(Paxos, "accepts despite a higher promise", "Agreement", " when proposal.Ballot >= state.Disk.Promised", ""),
        new(Paxos, "adopts the first reported value, not the highest", "Agreement",
            "last?.Ballot > (attempt.Best?.Ballot ?? 0) ? last : attempt.Best", "attempt.Best ?? last"),
        new(Paxos, "forgets its promise in a crash", "Agreement", "=> new(disk, null", "=> new(disk with { Promised = 0 }, null"),
        new(Paxos, "accepts without raising its promise", "Agreement", "Promised = proposal.Ballot, ", ""),
        new(Raft, "counts votes of an earlier term", "Elected By A Majority",
            "VoteGranted when message.Term == state.Term &&", "VoteGranted when"),
        new(Raft, "counts a repeated vote twice", "Elected By A Majority", "Set<Address> Votes", "Seq<Address> Votes"),
        new(Raft, "takes half of the votes for a majority", "Elected By A Majority", "> (others.Count + 1) / 2", "> others.Count / 2"),
        new(Raft, "keeps its votes for its next election", "Elected By A Majority",
            "[turn.Self], null", "state.Votes.Add(turn.Self), null"),
        new(Raft, "a heartbeat clears the vote", "Election Safety", "Follow(state.Disk, sender,", "Follow(new(state.Term, null), sender,"),
        new(Raft, "forgets its vote in a crash", "Election Safety",
            "=> Follow(disk, null,", "=> Follow(disk with { VotedFor = null }, null,"),
        new(Log, "commits an entry of an earlier term by counting", "Leader Completeness",
            "state.TermAt(onMajority) == state.Term", "true"),
        new(Log, "lets a late message cut its log short", "Leader Completeness", "state.Log.Take(sent.Count).Equals(sent)", "false"),
        new(Log, "votes for a candidate whose log is behind", "Leader Completeness", " && IsUpToDate(request, state)", ""),
        new(Broadcast, "keeps only each sender's own order", "Causal Order", "message.Clock[node] <= clock[node]", "true"),
        new(Broadcast, "lets a sender's values overtake each other", "Causal Order", "message.Clock[node] == clock[node] + 1", "true"),
        new(Broadcast, "releases at most one held message", "Termination", "var _ in state.Held", "var _ in state.Held.Take(2)"),
        new(Generals, "obeys the commander without asking the others", "IC1", "var attacks =",
            "if (heard.Count > 0) return sender == commander ? Decide(state, message.Battle, message.Attack) : state; var attacks ="),
        new(Generals, "lets a general take back his word", "IC1", "heard.ContainsKey(sender)", "false"),
        new(Generals, "waits for the word of every general", "Termination", "var attacks =",
            "if (heard.Count < lieutenants.Count) return state; var attacks ="),
    ];

    /// <summary>Solutions that are not so much wrong as out of order. Their names are the sentences that they get.</summary>
    public static IReadOnlyList<Mistake> Accidents { get; } =
    [
        new(Clocks, "n1 does not return from Serve for Notify", null, "var time =",
            $"while (AppContext.GetData(\"{Released}\") is null) System.Threading.Thread.Yield(); var time ="),
        new(Clocks, "NotImplementedException: later", null, "var later =",
            "if (state.Time >= 0) throw new NotImplementedException(\"later\"); var later ="),
        new(Clocks, "DivideByZeroException", null, "var later =",
            "if (turn.Self.Node.Name == \"n1\") _ = 1 / (state.Time * 0); var later ="),
        new(Clocks, "The solution threw FormatException", null, "=> RoleBinding.Of(new Process())", "=> throw new FormatException()"),
        new(Clocks, "State, the state of n1, must implement ILogicalClock.", null, ", ILogicalClock;", ";"),
        new(Clocks, "messages or timers that cause each other without end", null, "return new(new Disk(later)",
            "turn.Tell([sender, sender], new Hello(later)); return new(new Disk(later)"),
        new(Mutex, "n1 gave up on Enter", Exercises.Referee.ProperAnswers, "state.Wish is not null)", "state.Highest >= 0)"),
        new(Paxos, "n1 answered Propose with String, not with Int32", Exercises.Referee.ProperAnswers,
            "attempt.Best!.Value);", "\"done\");"),
    ];

    /// <summary>Changes that leave a solution right. A task must not mistake the reference solution for the only one.</summary>
    public static IReadOnlyList<Mistake> Harmless { get; } =
    [
        new(Clocks, "ticks by ten", null, "state.Time + 1", "state.Time + 10"),
        new(Mutex, "the higher node wins a tie", null, "(own.Number, turn.Self).CompareTo((number, sender))",
            "(own.Number, sender).CompareTo((number, turn.Self))"),
        new(Commit, "leaves a veto to the timeout", null, "return Decide(state, false, turn);\n        }",
            "turn.Start(Timer.Fixed(GiveUp.Name, TimeSpan.FromMilliseconds(50))); return state; }"),
        new(Paxos, "never remembers the chosen value", null, ", Chosen = attempt.Best.Value", ""),
    ];

    public string ApplyTo(string solution) => solution.Split(Right) is [var before, var after]
        ? before + Wrong + after
        : throw new InvalidOperationException($"The solution of {Task} does not contain \"{Right}\" exactly once.");
}
