using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Tests.Simulation;

[MemoryPackable]
public sealed partial record CoinMessage;

/// <param name="Heads">So many of its tosses.</param>
/// <param name="Tails">The others, up to the first heads where it tosses until then.</param>
/// <param name="OnItsEdge">What has no odds at all.</param>
public sealed record CoinState(int Heads, int Tails, int OnItsEdge) : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

/// <summary>A coin with known odds: what counts over many seeds is known too.</summary>
/// <param name="heads">Its weight.</param>
/// <param name="tails">Its weight.</param>
/// <param name="tosses">How many.</param>
public sealed class Coin(int heads, int tails, int tosses = 1) : IRole<CoinState, NoDisk, CoinMessage>
{
    private enum Side
    {
        Heads,
        Tails,
        Edge,
    }

    public NoDisk EmptyDisk => NoDisk.Instance;

    /// <summary>One scenario that tosses it.</summary>
    public static Scenario Scenario(int heads, int tails, int tosses = 1, params Seq<Property> properties) => new()
    {
        Name = "coin",
        Placements = [new Placement(Address.Parse("n1/coin"), RoleBinding.Of(new Coin(heads, tails, tosses)))],
        Properties = properties,
    };

    public static CoinState StateIn(IWorld world) => world.All<CoinState>().Single().State;

    public CoinState Boot(NoDisk disk, Turn<CoinMessage> turn)
    {
        var state = new CoinState(0, 0, 0);
        for (var i = 0; i < tosses; i++)
        {
            state = turn.Choose([Side.Heads, Side.Tails, Side.Edge], [heads, tails, 0]) switch
            {
                Side.Heads => state with { Heads = state.Heads + 1 },
                Side.Tails => state with { Tails = state.Tails + 1 },
                _ => state with { OnItsEdge = state.OnItsEdge + 1 },
            };
        }

        return state;
    }

    public CoinState Receive(CoinState state, Address sender, CoinMessage message, Turn<CoinMessage> turn) => state;
}
