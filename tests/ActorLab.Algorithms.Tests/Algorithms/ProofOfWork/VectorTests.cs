using System.Text.Json.Nodes;
using ActorLab.Algorithms.Blocks;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Core;

namespace ActorLab.Tests.Nakamoto;

/// <summary>Against Bitcoin's own blocks and the paper's table: see tests/vectors.</summary>
public sealed class VectorTests
{
    [PublishedFact]
    public void Real_headers_hash_and_validate() => Assert.All(Cases("headers"), one =>
    {
        var header = Header.Parse((string)one["hex"]!);
        Assert.Equal(
            new Header((uint)one["version"]!, HashOf(one["prev"]), HashOf(one["merkle_root"]), (uint)one["time"]!, Bits(one["bits"]), (uint)one["nonce"]!), header);
        Assert.Equal((string)one["hash"]!, header.Hash.Hex);
        Assert.Equal((bool)one["pow_valid"]!, Difficulty.Bitcoin.Refusal(header) is null);
    });

    [PublishedFact]
    public void The_search_finds_the_real_nonces() => Assert.All(Cases("headers").Where(one => (bool)one["pow_valid"]!), one =>
    {
        var header = Header.Parse((string)one["hex"]!);
        var search = new NonceSearch(BlockOf(header with { Nonce = header.Nonce - 250 }), Slice: 100);
        Assert.Equal(header, Assert.IsType<NonceSearch>(search.End(3)?.Done).Block.Header);
    });

    [Fact]
    public void When_the_nonces_run_out_the_time_moves_on()
    {
        var header = new Header(1, default, default, 7, Difficulty.Bitcoin.Easiest, uint.MaxValue - 3);
        Assert.Equal(header with { Time = 8, Nonce = 0 }, ((NonceSearch)new NonceSearch(BlockOf(header), 100).Continue()).Block.Header);
    }

    [PublishedFact]
    public void Merkle_roots_and_branches_match() => Assert.All(Cases("merkle"), one =>
    {
        var root = one["txids"] is JsonArray ids
            ? Merkle.Root([.. ids.Select(HashOf)])
            : Merkle.RootOfBranch(HashOf(one["txid"]), (int)one["index"]!, [.. one["siblings"]!.AsArray().Select(HashOf)]);
        Assert.Equal((bool?)one["valid"] ?? true, root == HashOf(one["merkle_root"]));
    });

    [PublishedFact]
    public void Bits_expand_to_their_targets() => Assert.All(Cases("targets"), one => Assert.Equal(
        (string?)one["target"], Difficulty.Bitcoin.Allows(Bits(one["bits"])) ? Hash.FromNumber(Difficulty.TargetOf(Bits(one["bits"]))).Hex : null));

    [PublishedFact]
    public void Targets_adapt_as_they_did() => Assert.All(Cases("retarget"), one => Assert.Equal(
        Bits(one["next_bits"]), Difficulty.Bitcoin.Retarget(Bits(one["bits"]), TimeSpan.FromSeconds((long)one["last_time"]! - (long)one["first_time"]!))));

    /// <summary>The branches' targets are grafted onto the lab's genesis and put on a miner's disk, whose proofs it does not check again.</summary>
    [PublishedFact]
    public void The_miner_follows_the_most_work() => Assert.All(Cases("heaviest"), one =>
    {
        var miner = new ChainScenario(NodeId.Range(1), Difficulty.Bitcoin with { Period = int.MaxValue }) { IsAuto = false }.MinerOn(new NodeId("n1"));
        var (blocks, branches) = (Seq<Block>.Empty, one["branches"]!.AsArray().OfType<JsonNode>().ToList());
        foreach (var branch in branches)
        {
            var parent = miner.Rules.Genesis.Tree.Head.Hash;
            foreach (var bits in branch["headers"]?.AsArray().Select(hex => Header.Parse((string)hex!).Bits)
                ?? branch["bits"]!.AsArray().SelectMany(run => Enumerable.Repeat(Bits(run![0]), (int)run[1]!)))
            {
                blocks = blocks.Add(BlockOf(new Header(1, parent, default, 0, bits, 0), (string)branch["name"]!).Sealed());
                parent = blocks.Last.Header.Hash;
            }
        }

        var tree = ((MinerState)RoleBinding.Of(miner).Boot(new MinerDisk(blocks), new TurnContext(default, null!, () => default)).State).Tree;
        Assert.Equal(branches.Select(branch => (string)branch["work"]!), tree.Tips.Select(tip => $"{tree[tip].Weight:x}"));
        Assert.Equal((string)one["best"]!, tree.Head.Value.Coinbase.Miner);
    });

    [Fact]
    public void The_table_of_section_11_comes_out() => Assert.All(CasesIn(File.ReadAllText("vectors/chains/nakamoto.json")), one => Assert.Equal(
        $"{one["p"] ?? one["z_below_0.001"]}",
        one["z"] is { } z ? FormattableString.Invariant($"{Odds.Poisson((double)one["q"]!, (int)z):F7}") : $"{Odds.Enough(Odds.Poisson, (double)one["q"]!, 0.001)}"));

    internal static IEnumerable<JsonNode> Cases(string file) => CasesIn(Published.Read($"chains/{file}.json"));

    private static IEnumerable<JsonNode> CasesIn(string json) => JsonNode.Parse(json)!["cases"]!.AsArray().OfType<JsonNode>();

    private static Block BlockOf(Header header, string miner = "n1") => new(header, new Coinbase(miner, 1, 0, []), []);

    private static Hash HashOf(JsonNode? hex) => Hash.Parse((string)hex!);

    private static uint Bits(JsonNode? hex) => Convert.ToUInt32((string)hex!, 16);
}
