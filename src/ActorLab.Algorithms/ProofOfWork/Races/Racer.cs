using ActorLab.Core;
using static ActorLab.Algorithms.Nakamoto.ChainMessage;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>
/// Runs a <see cref="Miner"/> under the assumptions of the papers: each block goes to a node in proportion to its power, and reaches everybody
/// before the next is found. The miner builds, validates and chooses as always. Each race starts from genesis.
/// </summary>
public sealed class Racer(Miner miner) : IRole<RacerState, Baton>, IServes<RacerState, Attack, Baton>
{
    public const string RoleName = "racer";

    /// <summary>A race whose baton is lost never ends, so the oldest makes room.</summary>
    private const int MaxRaces = 128;

    private static readonly NodeId Attacker = new("n1"), Honest = new("n2"), Follower = new("n3");

    private static readonly Seq<int> Nonces = [.. Enumerable.Range(0, 10_000)];

    public static Set<NodeId> Nodes { get; } = [Attacker, Honest, Follower];

    /// <summary>Where races are asked for.</summary>
    public static Address Start { get; } = new(Attacker, RoleName);

    /// <summary>For the cluster, where a node numbers its operations from 1 again after a restart.</summary>
    internal bool DrawsNonces { get; init; }

    public RacerState Boot(Turn<Baton> turn) => new(default, null);

    public RacerState Serve(RacerState state, Invoke invoke, Attack command, Turn<Baton> turn)
    {
        if (turn.Self != Start)
        {
            turn.Refuse(invoke.Operation, $"A race starts at the attacker's node, {Attacker}.");
            return state;
        }

        var nonce = DrawsNonces ? turn.Choose(Nonces) : 0;
        var (lane, baton) = (NewLane(turn), new Baton(invoke.Operation, command) { Nonce = nonce, Joined = [Attacker] });
        if (command is DoubleSpend)
        {
            baton = baton.Post(Honest, PayTo("bob")) with { Finder = Attacker };
            lane = Hear(lane, PayTo("alice"), turn);
        }

        return Run(state, lane, baton, turn);

        NewPayments PayTo(string payee) => new([miner.Wallet.Sign(new ChainCommand.Pay("alice", payee, ChainRules.Endowment), miner.Rules.Genesis.Coins)]);
    }

    public RacerState Receive(RacerState state, Address sender, Baton message, Turn<Baton> turn)
    {
        var lane = state.Races.Find(message.Race) is { } known && known.Nonce == message.Nonce ? known : null;
        if ((lane?.Passes ?? 0) != message.Passes.FindOr(turn.Self.Node, 0))
        {
            // A copy would run a second race on the same chains. Or a crash took this race's chain, and the user gets no result.
            return state;
        }

        return Run(state, lane ?? NewLane(turn), message with { Joined = message.Joined.Add(turn.Self.Node) }, turn);
    }

    /// <summary>Takes the steps that are this node's, and passes the baton on. The attacker's mail comes first, so it can answer a block in flight.</summary>
    private RacerState Run(RacerState state, Lane lane, Baton baton, Turn<Baton> turn)
    {
        while (true)
        {
            baton = baton is { Mail.IsEmpty: true, Finder: null, Result: null } ? baton with { Finder = Draw(baton.Attack, turn) } : baton;
            var next = baton.Mail.IsEmpty ? baton.Finder ?? baton.Joined[^1] : baton.Mail.Keys.First();
            if (next != turn.Self.Node)
            {
                lane = lane with { Nonce = baton.Nonce, Passes = lane.Passes + 1 };
                turn.Tell(new Address(next, RoleName), baton with { Passes = baton.Passes.Set(turn.Self.Node, lane.Passes) });
                var races = state.Races.Count < MaxRaces ? state.Races : state.Races.Remove(state.Races.Keys.First());
                return state with { Races = races.Set(baton.Race, lane) };
            }

            if (baton is { Mail.IsEmpty: true, Result: { } result })
            {
                return Leave(state, baton with { Result = next == Attacker ? result : Judge(result, lane.Miner) }, turn);
            }

            (lane, baton) = baton.Mail.IsEmpty ? Find(lane, baton, turn) : Read(lane, baton, turn);
        }
    }

    private static NodeId Draw(Attack attack, Turn<Baton> turn) => turn.Choose<NodeId>(
        [Attacker, Honest, Follower], [100 * attack.Share, (100 - attack.Share) * (100 - attack.Followers), (100 - attack.Share) * attack.Followers]);

    private (Lane, Baton) Find(Lane lane, Baton baton, Turn<Baton> turn)
    {
        var block = NonceSearch.Solve(miner.Rules.Candidate(lane.Miner, turn.Self.Node, now: 0));
        var news = new NewBlocks([block]);
        baton = baton with { Finder = null, Mined = baton.Mined + 1 };

        // An honest node stands for many small miners, so it hears its own block by mail too, and perhaps after the attacker's answer.
        return turn.Self == Start
            ? React(Hear(lane, news, turn), lane.Secret with { Withheld = lane.Secret.Withheld.Add(block) }, baton, isOwnBlock: true)
            : (lane, Publish(baton.Post(Attacker, news), news));
    }

    private (Lane, Baton) Read(Lane lane, Baton baton, Turn<Baton> turn)
    {
        var mail = baton.Mail[turn.Self.Node];
        baton = baton with { Mail = baton.Mail.Remove(turn.Self.Node) };
        lane = turn.Self == Start && !baton.Attack.Yields ? lane : mail.Aggregate(lane, (reader, message) => Hear(reader, message, turn));
        return turn.Self == Start && mail is [NewBlocks([var block])]
            ? React(lane, lane.Secret with { Public = block.Height }, baton, isOwnBlock: false)
            : (lane, baton);
    }

    private static (Lane, Baton) React(Lane lane, Secret secret, Baton baton, bool isOwnBlock)
    {
        var (count, isOver) = baton.Attack.Decide(secret, isOwnBlock, baton.Mined >= baton.Attack.MaxBlocks);
        baton = count == 0 ? baton : Publish(baton, new NewBlocks(secret.Withheld.Take(count)));
        secret = secret with { Withheld = secret.Withheld.Skip(count), Outrun = secret.Lead > 0 ? secret.Public : secret.Outrun, IsTie = secret.Lead == 0 };
        return (lane with { Secret = secret }, isOver ? baton with { Result = new RaceResult(baton.Attack, baton.Mined, secret.Outrun) } : baton);
    }

    /// <summary>The follower is as honest as the other node. The attacker's answer just reaches it before the block that provoked it.</summary>
    private static Baton Publish(Baton baton, NewBlocks news) =>
        baton.Attack.Followers == 0 ? baton.Post(Honest, news) : baton.Post(Honest, news).Post(Follower, news, overtakes: true);

    private static RaceResult Judge(RaceResult result, MinerState honest) => result with
    {
        Height = honest.Tree.Head.Height,
        Won = honest.Tree.Best.Count(hash => honest.Tree[hash].Value.Coinbase.Miner == Attacker.Name),
        IsReversed = result.Attack is DoubleSpend && honest.Mempool.Coins.Where(coin => coin.Owner == "bob").Sum(coin => coin.Amount) == ChainRules.Endowment,
    };

    private static RacerState Leave(RacerState state, Baton baton, Turn<Baton> turn)
    {
        var (races, rest) = (state.Races.Remove(baton.Race), baton.Joined.Remove(turn.Self.Node));
        if (rest.IsEmpty)
        {
            turn.Answer(baton.Race, baton.Result);
            return new RacerState(races, baton.Result);
        }

        turn.Tell(new Address(rest[^1], RoleName), baton with { Joined = rest });
        return state with { Races = races };
    }

    private Lane NewLane(Turn<Baton> turn) => new(turn.Nest<ChainMessage, MinerState>(inner => miner.Boot(miner.EmptyDisk, inner)).Result, new Secret([]));

    /// <summary>What the miner would relay is dropped: the baton takes it to everybody anyway.</summary>
    private Lane Hear(Lane lane, ChainMessage message, Turn<Baton> turn) =>
        lane with { Miner = turn.Nest<ChainMessage, MinerState>(inner => miner.Receive(lane.Miner, turn.Self, message, inner)).Result };
}
