using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>
/// Lamport, Shostak and Pease, "The Byzantine Generals Problem", 1982, section 3: OM(1). n1 commands. It gives every lieutenant some
/// order even as a traitor, so that a solution needs no timeouts.
/// </summary>
internal sealed class GeneralsTask() : ExerciseTask<GeneralsTask.Facts>(
    "generals", "Make loyal lieutenants agree on an order, although one general lies.", ["commander", Lieutenant, Lieutenant, Lieutenant],
    new Facts(null, default, default, default))
{
    private const string Lieutenant = "lieutenant";
    private const string IC1 = "IC1";
    private const string IC2 = "IC2";
    private const string Overtaking = "reorder,delay=100ms";

    private static readonly Seq<(int, object)> Attack = [(1, new GiveOrder(true))];
    private static readonly Seq<(int, object)> Retreat = [(1, new GiveOrder(false))];

    private static readonly Coverage Decision =
        RuleEvidence.Change<ILieutenant>("decision", (was, now) => now.Decisions.Count > was.Decisions.Count);

    private static readonly Coverage DecisionUnderLoyalCommander = Coverage.When(
        "decision under a loyal commander",
        world => world.Running<Treason>().All(traitor => traitor.Address.Role == Lieutenant)
            && world.Running<ILieutenant>().Any(lieutenant => lieutenant.State.Decisions.Count > 0));

    public override Seq<int> Users => [1];

    public override bool HasReliableLinks => true;

    public override Type Message => typeof(OralMessage);

    public override Seq<Rule> Rules =>
    [
        new(IC1, "All loyal lieutenants obey the same order, and none changes his mind.", Decision),
        new(IC2, "If the commander is loyal, every loyal lieutenant obeys his order.", DecisionUnderLoyalCommander),
    ];

    public override Func<object, string?> Owed => facts =>
        ((Facts)facts).Undecided.Select(one => $"{one.Node} never decides battle {one.Battle}").FirstOrDefault();

    public override Seq<Part> Parts =>
    [
        Calm(1),
        Betrayed("lieutenant", "the order is to attack, and n4 is a traitor", 25, 4, Attack) with
        {
            Further = [Betrayed("retreat", "the order is to retreat, and n2 is a traitor", 0, 2, Retreat)],
        },
        Betrayed("commander", "the commander is a traitor", 25, 1, Attack),
        new Part.Simulated("faults", "many battles at once; n3 is a traitor, and messages are late", 20, Overtaking)
        {
            Runs = 5,
            Traitor = 3,

            // Four lieutenants can hear a tie, and two equal words are no longer a majority.
            Further = [AmongFive("five", 5), AmongFive("tie", 1)],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
    [
        new("attack", "Orders an attack.", [], At(1).Role, _ => new GiveOrder(true)),
        new("retreat", "Orders a retreat.", [], At(1).Role, _ => new GiveOrder(false)),
    ];

    public override Type? StateAt(Address address) => address == At(1) ? null : typeof(ILieutenant);

    public override RoleBinding TraitorAt(Address address) =>
        RoleBinding.Of(new Traitor(At(1), [.. Nodes.Skip(1).Where(at => at != address)]));

    public override object Next(IChoices dice, Address node, long number) => new GiveOrder(dice.Next(2) == 0);

    public override bool MayRefuse(object command, IEnumerable<object> open) => false;

    protected override Facts Judge(Facts facts, Move move)
    {
        if (move.Turn.After is Treason && facts.Traitor is null)
        {
            facts = facts with { Traitor = move.Node, Undecided = facts.Undecided.Where(one => one.Node != move.Node).ToSet() };
        }

        if (move.Asked is (var number, GiveOrder(var order)))
        {
            var loyal = Nodes.Skip(1).Where(at => at.Node != facts.Traitor).Select(at => (number, at.Node));
            facts = facts with { Orders = facts.Orders.Set(number, order), Undecided = facts.Undecided.Union(loyal) };
        }

        var before = (move.Turn.Before as ILieutenant)?.Decisions ?? default;
        if (move.Turn.Where == At(1) || move.Turn.After is not ILieutenant { Decisions: var after } || after == before)
        {
            return facts;
        }

        foreach (var (battle, _) in before.Where(earlier => !after.TryGetValue(earlier.Key, out var now) || now != earlier.Value))
        {
            move.Break(IC1, $"{move.Node} changed his mind in battle {battle}");
        }

        return after.Where(one => !before.ContainsKey(one.Key)).Aggregate(facts, (known, one) => Decided(known, move, one.Key, one.Value));
    }

    private static string Verb(bool attacks) => attacks ? "attacks" : "retreats";

    private static Part.Checked Betrayed(string name, string summary, int points, int traitor, Seq<(int, object)> order) =>
        new(name, summary, points, order) { Network = new(), Traitor = traitor, MustFinish = true };

    private static Part.Simulated AmongFive(string name, int traitor) =>
        new(name, $"five generals, of which n{traitor} is a traitor", 0, Overtaking) { Runs = 5, Size = 5, Traitor = traitor };

    private Facts Decided(Facts facts, Move move, long battle, bool attacks)
    {
        if (facts.Traitor != At(1).Node && (!facts.Orders.TryGetValue(battle, out var order) || order != attacks))
        {
            move.Break(IC2, $"{move.Node} {Verb(attacks)} in battle {battle}, which the loyal commander did not order");
        }
        else if (facts.First.TryGetValue(battle, out var first) && first.Attacks != attacks)
        {
            move.Break(IC1, $"in battle {battle}, {first.Node} {Verb(first.Attacks)} and {move.Node} {Verb(attacks)}");
        }

        return facts with
        {
            First = facts.First.Set(battle, facts.First.FindOr(battle, (move.Node, attacks))),
            Undecided = facts.Undecided.Remove((battle, move.Node)),
        };
    }

    /// <param name="Traitor">Null if all are loyal.</param>
    /// <param name="Orders">By battle, what the commander was told to order.</param>
    /// <param name="First">By battle, the first decision.</param>
    /// <param name="Undecided">The decisions that loyal lieutenants still owe.</param>
    internal sealed record Facts(
        NodeId? Traitor, Map<long, bool> Orders, Map<long, (NodeId Node, bool Attacks)> First, Set<(long Battle, NodeId Node)> Undecided);

    internal sealed record Treason : IInMemory;

    /// <summary>Tells each lieutenant what it likes, also twice. As a lieutenant, it may also say nothing.</summary>
    private sealed class Traitor(Address commander, Seq<Address> lieutenants)
        : IRole<Treason, OralMessage>, IServes<Treason, GiveOrder, OralMessage>
    {
        private static readonly Seq<Seq<bool>> Orders = [[true], [false], [true, false]];
        private static readonly Seq<Seq<bool>> Reports = [.. Orders, [true, true], [false, false], []];

        public Treason Boot(Turn<OralMessage> turn) => new();

        public Treason Serve(Treason state, Invoke invoke, GiveOrder command, Turn<OralMessage> turn)
        {
            Say(invoke.Operation, Orders, turn);
            turn.Answer(invoke.Operation, true);
            return state;
        }

        public Treason Receive(Treason state, Address sender, OralMessage message, Turn<OralMessage> turn)
        {
            if (sender == commander)
            {
                Say(message.Battle, Reports, turn);
            }

            return state;
        }

        private void Say(long battle, Seq<Seq<bool>> choices, Turn<OralMessage> turn)
        {
            turn.Note("is a traitor");
            foreach (var lieutenant in lieutenants)
            {
                foreach (var attack in turn.Choose(choices))
                {
                    turn.Tell(lieutenant, new OralMessage(battle, attack));
                }
            }
        }
    }
}
