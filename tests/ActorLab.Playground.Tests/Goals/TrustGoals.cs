using ActorLab.Algorithms.ByzantineGenerals;
using ActorLab.Algorithms.Casper;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on traitors and blockchains.</summary>
internal static class TrustGoals
{
    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["byzantine-generals"] =
        [
            Roles("A traitor in command", AreSplit,
                seen => Loyal(seen).TrueForAll(general => general.Decision is null || general.Heard.Count == 1)),
            Roles("A false report", OneRetreats),
            Roles("Take the majority", seen => Loyal(seen).TrueForAll(general => general.Decision == "attack")
                && seen.Received<GeneralsMessage.Oral>().Any(letter => letter is { From: "n4", Message.Order: "retreat" })),
            Roles("One traitor among three", OneRetreats, seen => seen.At<GeneralState.Loyal>("v").Heard.Count == 2),
            Roles("Follow the commander in a tie?", AreSplit),
            Roles("Signed orders", seen => seen.At<GeneralState.Loyal>("v").Decision == "attack"
                && seen.Received<GeneralsMessage.Signed>().Any(letter => letter is { From: "w", To: "v", Message.Order: "retreat" })),
            Roles("A commander who signs both", AreSplit),
            Roles("Two traitors among five", seen => seen.Operations.Exists(order => order.Reply is BattleReport report
                && report.Generals.Values.Any(general => general is { Strategy: null, Decision: "retreat" }))),
        ],
        ["liars"] =
        [
            Roles("A lying leader in Raft", seen =>
                Committed(seen, "n2").Zip(Committed(seen, "n3")).Any(pair => pair.First != pair.Second)),
            Roles("A lying primary in PBFT", seen =>
                seen.OneAfter(lie => lie.Command is Betray, (_, write) => write is { IsOk: true, Command: KvCommand.Put })),
        ],
        ["proof-of-work"] =
        [
            Roles("Believe every payment", seen => Miners(seen).Exists(miner => Owns(miner, "carol") < 100)),
            Roles("One coin, two payments", seen => Miners(seen).Exists(miner => Owns(miner, "bob") == 160 && Owns(miner, "carol") == 160)),
            Roles("Anybody, at no cost?", seen => Miners(seen).Exists(miner => Owns(miner, "bob") == 150)),
            Roles("Make blocks expensive", seen => Miners(seen).TrueForAll(miner => Owns(miner, "bob") == 100)
                && seen.Received<ChainMessage.NewBlocks>()
                    .Any(letter => letter.Message.Blocks.Any(block => block.Coinbase.Miner == "bob"))),
            Roles("Two winners", seen => Miners(seen).Exists(miner => Owns(miner, "bob") == 160)
                && Miners(seen).Exists(miner => Owns(miner, "carol") == 160)),
            Roles("Follow the most work", seen => Miners(seen).TrueForAll(miner => Owns(miner, "bob") == 100),
                seen => Miners(seen).TrueForAll(miner => Owns(miner, "carol") == 160)),
            Roles("A miner alone", seen => !seen.IsDown("n1") && Owns(seen.At<MinerState>("n1"), "alice") == 30),
        ],
        ["attacks"] =
        [
            Roles("Win a race", seen => seen.Operations.Exists(race => race.Reply is RaceResult { IsReversed: true })),
        ],
        ["proof-of-stake"] =
        [
            Roles("Stay silent", seen => seen.All<ValidatorState>().Exists(validator => validator.IsStalled)),
            Roles("Voting twice", seen => seen.All<ValidatorState>()
                .Exists(validator => validator.Registry.Members.Values.Any(member => member.SlashedFor is not null))),
        ],
    };

    private static List<GeneralState.Loyal> Loyal(RolesSeen seen) => seen.All<GeneralState.Loyal>();

    private static bool AreSplit(RolesSeen seen) =>
        Loyal(seen).Select(general => general.Decision).OfType<string>().Distinct().Count() == 2;

    private static bool OneRetreats(RolesSeen seen) => Loyal(seen).Exists(general => general.Decision == "retreat");

    private static IEnumerable<LogEntry> Committed(RolesSeen seen, string node) =>
        seen.At<RaftState>(node) is var server ? server.Log.Entries.Take((int)server.CommitIndex) : [];

    private static List<MinerState> Miners(RolesSeen seen) => seen.All<MinerState>();

    private static long Owns(MinerState miner, string owner) =>
        miner.Chain.Coins.Where(coin => coin.Owner == owner).Sum(coin => coin.Amount);
}
