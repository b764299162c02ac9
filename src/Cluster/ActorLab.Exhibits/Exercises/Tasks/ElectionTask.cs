using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, section 5.2, without logs.</summary>
internal sealed class ElectionTask() : ExerciseTask<ElectionTask.Facts>(
    "raft-election", "Elect at most one leader in a term, and another when it fails.", [Role, Role, Role], new Facts(default, default))
{
    private const string Safety = "Election Safety";
    private const string Majority = "Elected By A Majority";
    private const string Terms = "Terms Only Grow";
    private const string Named = "Names A Leader";
    private const string Elected = "a leader is elected";
    private const string Replaced = "a second node becomes leader";

    public override Seq<Rule> Rules =>
    [
        new(Safety, "At most one leader is elected in a term.", RuleEvidence.Elected),
        new(Majority, "A server leads a term only after a majority has reached that term.", RuleEvidence.Elected),
        new(Terms, "A server's term never decreases, not even in a crash.", RuleEvidence.NewTerm),
        new(Named, "An answer names a server that has been leader.", RuleEvidence.Answer),
    ];

    public override Seq<Property> Promises(Func<IWorld, object> facts) =>
    [
        new Property.Temporal(
            "A Stable Leader", "Once the faults have ended, exactly one server leads, in the highest term, and goes on leading.",
            Formula.EventuallyAlways(new Formula.Now("one server leads", HasOneLeader)))
        {
            Covers = Coverage.Waiting,
            Assumes = Premises,
        },
        new Property.Temporal(
            "A Known Leader", "Once the faults have ended, every server comes to name the one that leads.",
            Formula.EventuallyAlways(new Formula.Now("all name the leader", world => ((Facts)facts(world)).Unaware.IsEmpty)))
        {
            Covers = RuleEvidence.Answer,
            Assumes = Premises,
        },
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1) with { Goals = [Elected] },
        new Part.Checked("rivals", "any three timeouts, in every order", 25, [])
        {
            Timeouts = 3, Goals = [Replaced], Further = MoreElections,
        },
        new Part.Checked("crash", "any two timeouts; any node crashes and restarts", 25, [])
        {
            Timeouts = 2, Faults = new(Crashes: 1), Goals = [Elected],
        },
        new Part.Simulated("faults", "crashes, partitions; messages are lost, repeated and late", 20, Storm)
        {
            Goals = [Replaced], Further = [Late(500, $"{LateMessages},crash=1s")],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations => [new("who-leads", "Names the leader.", [], Role, _ => new WhoLeads())];

    public override Part.Checked PairAlone => OnlyTwo(Elected) with { Timeouts = 3 };

    private static Seq<Part> MoreElections =>
    [
        new Part.Checked("majority", "n1 and n2 elect a leader without n3", [])
        {
            Timeouts = 3, Apart = [(1, 3), (2, 3)], Goals = [Elected],
        },
        new Part.Checked("echoes", "any two timeouts; old messages return", [])
        {
            Timeouts = 2, Network = Part.Checked.Echoing,
        },

        // Among three servers, any one vote elects a candidate. Only among more can it count a vote twice, or keep one for its next term.
        Split("four", 3, 4) with { Timeouts = 1, Network = Part.Checked.Echoing },
        Split("five", 3, 5) with { Timeouts = 3, Goals = [Elected] },
    ];

    public override Type StateAt(Address address) => typeof(IElectionState);

    public override object Next(IChoices dice, Address node, long number) => new WhoLeads();

    public override bool MayRefuse(object command, IEnumerable<object> open) => true;

    protected override Facts Judge(Facts facts, Move move)
    {
        var server = (IElectionState)move.Turn.After;
        if (facts.Terms.TryGetValue(move.Node, out var before) && server.Term < before)
        {
            move.Break(Terms, $"{move.Node} was in term {before}, and now it is in term {server.Term}");
        }

        facts = facts with { Terms = facts.Terms.Set(move.Node, server.Term) };
        if (server.IsLeader && facts.Leaders.FindOr(server.Term, move.Node) is var other && other != move.Node)
        {
            move.Break(Safety, $"{other} and {move.Node} were both elected in term {server.Term}");
        }
        else if (server.IsLeader && !facts.Leaders.ContainsKey(server.Term))
        {
            if (facts.Terms.Values.Count(term => term >= server.Term) <= Nodes.Count / 2)
            {
                move.Break(Majority, $"{move.Node} leads term {server.Term}, but the terms of the servers are {facts.Terms}");
            }

            move.Reach(facts.Leaders.Values.Any(earlier => earlier != move.Node) ? Replaced : Elected);
            facts = facts with { Leaders = facts.Leaders.Set(server.Term, move.Node) };
        }

        return JudgeAnswers(facts, move);
    }

    private static Facts JudgeAnswers(Facts facts, Move move)
    {
        var hasRefused = move is { Turn.Received: Invoke, Asked: null };
        var unaware = hasRefused ? facts.Unaware.Add(move.Node) : facts.Unaware;
        foreach (var named in move.RepliesTo<WhoLeads, Address>())
        {
            if (!facts.Leaders.Values.Contains(named.Node))
            {
                move.Break(Named, $"{move.Node} named {named.Node}, which has never been leader");
                return facts;
            }

            unaware = named.Node == facts.Leaders[facts.Leaders.Keys.Max()] ? unaware.Remove(move.Node) : unaware.Add(move.Node);
        }

        return facts with { Unaware = unaware };
    }

    private static bool HasOneLeader(IWorld world)
    {
        var servers = world.Running<IElectionState>().Select(server => server.State).ToList();
        return servers.FindAll(server => server.IsLeader) is [var leader] && servers.TrueForAll(server => server.Term <= leader.Term);
    }

    internal sealed record Facts(Map<NodeId, long> Terms, Map<long, NodeId> Leaders)
    {
        /// <summary>The servers that did not name the latest leader when they were last asked.</summary>
        public Set<NodeId> Unaware { get; init; }
    }
}
