using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Section 5: what miners tell each other. Any of it may be lost, repeated or reordered.</summary>
public abstract record ChainMessage
{
    public sealed record NewPayments(Seq<Payment> Payments) : ChainMessage;

    /// <summary>Parents come before their children.</summary>
    public sealed record NewBlocks(Seq<Block> Blocks) : ChainMessage;

    /// <summary>Asks for the blocks that the sender lacks.</summary>
    public sealed record GetBlocks(Seq<Hash> Locator) : ChainMessage;
}

/// <summary>What users ask of a miner.</summary>
public abstract record ChainCommand
{
    /// <summary>Spends the named coin, or else the payer's largest ones.</summary>
    public sealed record Pay(string From, string To, long Amount, string? Coin = null) : ChainCommand;

    /// <summary>Is answered when this node finds a block. Padding and bits are there to try out the rules.</summary>
    public sealed record Mine(int Padding = 0, uint? Bits = null) : ChainCommand;

    /// <summary>Turns continuous mining on or off, until the node restarts.</summary>
    public sealed record Auto(bool IsOn) : ChainCommand;

    public sealed record ShowBalances : ChainCommand;

    public sealed record ShowBlocks(int Count) : ChainCommand;

    public sealed record ShowForks : ChainCommand;

    /// <summary>Checks a header of Bitcoin's main network.</summary>
    public sealed record CheckHeader(Header Header) : ChainCommand;
}
