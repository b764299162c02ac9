using ActorLab.Core;
using static ActorLab.Exercises.RaftCommand;

namespace ActorLab.Exercises;

/// <summary>
/// Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, sections 5.3 and 5.4. Users start the elections,
/// so that a scenario can stage the changes of leader that Figure 8 needs.
/// </summary>
internal sealed class LogTask() : ExerciseTask<LogTask.Facts>(
    "raft-log", "Replicate a log, and commit only what no later leader can replace.", [Role, Role, Role], new Facts(default, default, []))
{
    private const string Election = "Election Safety";
    private const string Terms = "Terms Only Grow";
    private const string Appends = "Leader Append-Only";
    private const string Completeness = "Leader Completeness";
    private const string Safety = "State Machine Safety";
    private const string Commits = "an entry is committed";
    private const string Elected = "a leader is elected";
    private const string Replaced = "a second server becomes leader";
    private const string Returns = "a server leads again after another has";
    private const string Lossy = "drop=0.4,duplicate=0.3,reorder=1,delay=300ms,crash=1s";

    private static readonly Coverage NewEntry = RuleEvidence.Change<IRaftLog>("new entry", (was, now) => now.Log.Count > was.Log.Count);

    private static readonly Coverage Commitment = RuleEvidence.Change<IRaftLog>("commit", (was, now) => now.CommitIndex > was.CommitIndex);

    public override Seq<Rule> Rules =>
    [
        new(Election, "At most one leader is elected in a term.", RuleEvidence.Elected),
        new(Terms, "A server's term never decreases, not even in a crash.", RuleEvidence.NewTerm),
        new(Appends, "A leader appends each value that it is given, with its term, and removes nothing. No other server takes a value.",
            NewEntry),
        new(Completeness, "A server whose log is up to date enough to win an election has every committed entry.", Commitment),
        new(Safety, "No two servers commit different entries at the same index, and only a crash lowers a commit index.", Commitment),
    ];

    public override Func<object, string?> Owed => facts => Uncommitted((Facts)facts);

    public override Seq<Property> Promises(Func<IWorld, object> facts) =>
    [
        new Property.Temporal(
            "All Catch Up", "Once the faults have ended, there are moments at which every server has committed all of the leader's log.",
            Formula.AlwaysEventually(new Formula.Now("all have caught up", world => facts(world) is Facts known
                && LeaderOf(known) is not null && Uncommitted(known) is null)))
        {
            Covers = Commitment,
            Assumes = Premises,
        },
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1) with { Goals = [Commits] },
        Staged("replicate", "n1 leads, and commits two values without n3", 25, Stands(1), Takes(1, 10), Takes(1, 20)) with
        {
            Timeouts = 1, Apart = [(1, 3)], Goals = [Commits], Further = WithOneLeader,
        },
        Staged("change", "n1 leads and appends; then n3 does", 25, Stands(1), Takes(1, 10), Stands(3), Takes(3, 30)) with
        {
            Goals = [Replaced], Further = [FigureEight, SettledFigureEight, SecondTerm],
        },
        new Part.Simulated("faults", "crashes, partitions; messages are lost, repeated and late", 20, Storm)
        {
            Runs = 10,
            Goals = [Commits],
            Further =
            [
                Late(300, Lossy), Late(100, Lossy) with { Name = "four", Size = 4 }, Late(50, Lossy) with { Name = "five", Size = 5 },
            ],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
    [
        new("campaign", "Makes a server stand for election.", [], Role, _ => new Campaign()),
        WithNumber("append", "Appends a value to the leader's log.", "value", 999, value => new Append(value)),
    ];

    private static Seq<Part> WithOneLeader =>
    [
        Staged("losses", "one of two servers appends a value, and a message is lost", 0, Stands(1), Takes(1, 10)) with
        {
            Size = 2, Timeouts = null, Faults = new(Drops: 1), MustFinish = true, Goals = [Commits],
        },
        Split("four-votes", 2, 4, Stands(1), Takes(1, 10)) with { MaxOpen = 1, Timeouts = 1, Network = Part.Checked.Echoing },
        Staged("crash", "n1 and n3 stand; any node crashes and restarts", 0, Stands(1), Stands(3)) with
        {
            Apart = [(1, 3)], Faults = new(Crashes: 1), Goals = [Elected],
        },
    ];

    /// <summary>Each of n1 and n3 appends an entry that stays with it. Then n1 leads again, and copies its old entry to n2.</summary>
    private static Part.Checked FigureEight =>
        Staged("figure-8", "n1, n3 and n1 lead in turn", 0, Stands(1), Takes(1, 10), Stands(3), Takes(3, 30), Stands(1)) with
        {
            Timeouts = 1,
            TimeoutsAt = 5,
            Deaf = [(2, 2), (3, 2), (1, 4), (2, 4), (3, 5)],
            Goals = [Replaced],
        };

    /// <summary>The same in fewer orders. A solution may have too many worlds for the other to get as far as the third leader.</summary>
    private static Part.Checked SettledFigureEight => FigureEight with
    {
        Name = "figure-8-settled",
        Settles = true,
        Network = Part.Checked.Echoing,
        Goals = [Returns],
    };

    /// <summary>
    /// In its first term, n1 learns that n2 has four entries. In its second, it has others there, which n2 lacks. So neither an old
    /// match index nor an old reply may count. Four are needed to outlast the no-ops that leaders may append.
    /// </summary>
    private static Part.Checked SecondTerm => Staged(
        "second-term", "of five servers, n1, n3 and n1 lead in turn", 0,
        Stands(1), Takes(1, 10), Takes(1, 11), Takes(1, 12), Takes(1, 13), Stands(3), Takes(3, 30), Stands(1), Takes(1, 14)) with
    {
        Size = 5,
        Settles = true,
        Network = Part.Checked.Echoing,
        Deaf = DeafInTurn([4, 5], [2, 3, 4, 5], [2, 3, 4, 5], [2, 3, 4, 5], [3, 4, 5], [2], [2, 4, 5], [2, 3], [2, 3, 5]),
        Goals = [Returns],
    };

    public override Type StateAt(Address address) => typeof(IRaftLog);

    public override object Next(IChoices dice, Address node, long number) =>
        dice.Next(5) == 0 ? new Campaign() : new Append(1 + dice.Next(999));

    public override bool MayRefuse(object command, IEnumerable<object> open) => command is Append;

    protected override Facts Judge(Facts facts, Move move)
    {
        var state = (IRaftLog)move.Turn.After;
        var after = new Server(state.Term, state.IsLeader, state.Log, state.CommitIndex);
        var before = facts.Servers.Find(move.Node) ?? new Server(long.MinValue, false, [], 0);
        JudgeAppends(before, after, move);
        if (after == before)
        {
            return facts;
        }

        if (after.Term < before.Term)
        {
            move.Break(Terms, $"{move.Node} was in term {before.Term}, and now it is in term {after.Term}");
        }

        if (after.IsLeader)
        {
            var first = facts.Leaders.FindOr(after.Term, move.Node);
            facts = facts with { Leaders = facts.Leaders.Set(after.Term, first) };
            if (first != move.Node)
            {
                move.Break(Election, $"{first} and {move.Node} were both elected in term {after.Term}");
            }

            ReachLeaders(facts, move);
        }

        facts = JudgeCommits(facts with { Servers = facts.Servers.Set(move.Node, after) }, before, after, move);
        JudgeCompleteness(facts, move);
        return facts;
    }

    private static (int, object) Stands(int node) => (node, new Campaign());

    private static (int, object) Takes(int node, int value) => (node, new Append(value));

    /// <summary>For each operation, the nodes that hear nothing of it.</summary>
    private static Seq<(int, int)> DeafInTurn(params int[][] deaf) =>
        [.. deaf.SelectMany((nodes, i) => nodes.Select(node => (node, i + 1)))];

    private static Part.Checked Staged(string name, string summary, int points, params Seq<(int, object)> operations) =>
        new(name, summary, points, operations) { Timeouts = 0, MaxOpen = 1 };

    /// <summary>A staged change of leader tests nothing unless it takes place.</summary>
    private static void ReachLeaders(Facts facts, Move move)
    {
        var leaders = facts.Leaders.Values.ToList();
        var changes = leaders.Zip(leaders.Skip(1)).Count(pair => pair.First != pair.Second);
        move.Reach(Elected);
        if (changes > 0)
        {
            move.Reach(Replaced);
        }

        if (changes >= leaders.Distinct().Count())
        {
            move.Reach(Returns);
        }
    }

    private static void JudgeAppends(Server before, Server after, Move move)
    {
        if (move.Turn.Received is Invoke { Command: Append(var value) })
        {
            var isTaken = move.Asked is not null;
            if (isTaken != before.IsLeader)
            {
                move.Break(Appends, $"{move.Node} {(isTaken ? "is not the leader, but took" : "is the leader, but refused")} {value}");
            }
            else if (after.Log != (isTaken ? before.Log.Add(new RaftEntry(before.Term, value)) : before.Log))
            {
                move.Break(Appends, $"{move.Node} {(isTaken ? "took" : "refused")} {value} in term {before.Term}, and has {after.Log}");
            }
        }
        else if (before.IsLeader && after.IsLeader && before.Term == after.Term && after.Log.Take(before.Log.Count) != before.Log)
        {
            move.Break(Appends, $"the leader {move.Node} changed its log from {before.Log} to {after.Log}");
        }
    }

    private static Facts JudgeCommits(Facts facts, Server before, Server after, Move move)
    {
        if (after.CommitIndex < (move.Turn.Input is Input.Boot ? 0 : before.CommitIndex) || after.CommitIndex > after.Log.Count)
        {
            move.Break(
                Safety,
                $"the commit index of {move.Node} was {before.CommitIndex}, and is {after.CommitIndex} in a log of {after.Log.Count}");
            return facts;
        }

        var own = after.Log.Take(after.CommitIndex);
        if (own.Take(facts.Committed.Count) != facts.Committed.Take(own.Count))
        {
            move.Break(Safety, $"{move.Node} has committed {own}, but {facts.Committed} was committed before");
        }
        else if (own.Count > facts.Committed.Count)
        {
            move.Reach(Commits);
            return facts with { Committed = own };
        }

        return facts;
    }

    /// <summary>This is broken as soon as a commit could be undone, many steps before a later leader undoes it.</summary>
    private void JudgeCompleteness(Facts facts, Move move)
    {
        foreach (var (node, server) in facts.Servers.Where(one => one.Value.Log.Take(facts.Committed.Count) != facts.Committed))
        {
            var voters = facts.Servers.Where(other => other.Value.End.CompareTo(server.End) <= 0).Select(other => other.Key).ToList();
            if (voters.Count > Nodes.Count / 2)
            {
                move.Break(
                    Completeness,
                    $"{facts.Committed} is committed, but {node} has {server.Log}, and {string.Join(" and ", voters)} could elect it");
            }
        }
    }

    /// <summary>The leader of the highest term, if its last entry is of that term. Only then can it commit all of its log.</summary>
    private static Server? LeaderOf(Facts facts) => facts.Servers.Values.FirstOrDefault(server => server is { IsLeader: true, Log: [.., _] }
        && server.End.Term == server.Term && facts.Servers.Values.All(other => other.Term <= server.Term));

    private static string? Uncommitted(Facts facts) => LeaderOf(facts) is not { Log.Count: var last } ? null
        : facts.Servers.Where(one => one.Value.CommitIndex < last).Select(one => $"{one.Key} never commits entry {last}").FirstOrDefault();

    /// <summary>What a server showed after its last turn.</summary>
    internal sealed record Server(long Term, bool IsLeader, Seq<RaftEntry> Log, int CommitIndex)
    {
        /// <summary>Section 5.4.1: the log with the greater end is more up to date.</summary>
        public (long Term, int Index) End => (Log.IsEmpty ? long.MinValue : Log.Last.Term, Log.Count);
    }

    internal sealed record Facts(Map<NodeId, Server> Servers, Map<long, NodeId> Leaders, Seq<RaftEntry> Committed);
}
