using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>What the attacker keeps to itself during a race.</summary>
/// <param name="Withheld">Its blocks that nobody else has seen, oldest first.</param>
/// <param name="Public">The height of the last honest block.</param>
/// <param name="Outrun">The greatest such height at which its own branch was longer.</param>
/// <param name="IsTie">Whether its last block competes with an honest one of the same height.</param>
public sealed record Secret(Seq<Block> Withheld, int Public = 0, int Outrun = 0, bool IsTie = false)
{
    /// <summary>How far the withheld blocks reach beyond the honest ones. Without any, the honest side is ahead.</summary>
    public int Lead => Withheld.IsEmpty ? -1 : Withheld.Last.Height - Public;
}

/// <summary>An attacker runs an ordinary <see cref="Miner"/>. Its strategy is only when to publish that miner's blocks.</summary>
/// <param name="Share">Its percentage of the hash power.</param>
/// <param name="MaxBlocks">The race ends when this many blocks have been mined.</param>
public abstract record Attack(int Share, int MaxBlocks)
{
    public const int LongestRace = 5000;

    /// <summary>The percentage of the honest power that hears the attacker first in a tie.</summary>
    internal virtual int Followers => 0;

    /// <summary>Whether its miner is shown the honest blocks, and so moves to them when they lead.</summary>
    internal abstract bool Yields { get; }

    /// <summary>After each block: how many withheld blocks to publish, and whether the race is over.</summary>
    internal abstract (int Publish, bool IsOver) Decide(Secret secret, bool isOwnBlock, bool isLastBlock);
}

/// <summary>
/// Section 11. Alice mines one block in secret that pays her coin back to herself, and then pays Bob with the same coin. Thanks to that block,
/// drawing level in the race is enough: this is what it takes for a tie to count as a success.
/// </summary>
/// <param name="Share">Her percentage of the hash power.</param>
/// <param name="Confirmations">What Bob waits for. His payment is in the first honest block.</param>
/// <param name="MaxBlocks">She gives up after this many blocks.</param>
public sealed record DoubleSpend(int Share, int Confirmations, int MaxBlocks = Attack.LongestRace) : Attack(Share, MaxBlocks)
{
    /// <summary>She also gives up when her chance of catching up falls below this, which lowers the measured odds by no more than that.</summary>
    public const double Hopeless = 0.0005;

    internal override bool Yields => false;

    internal override (int Publish, bool IsOver) Decide(Secret secret, bool isOwnBlock, bool isLastBlock) =>
        secret.Lead > 0 && secret.Public >= Confirmations
            ? (secret.Withheld.Count, true)
            : (0, isLastBlock || Odds.CatchUp(Share / 100.0, 1 - secret.Lead) < Hopeless);
}

/// <summary>Eyal and Sirer's Selfish-Mine: publish just enough to waste the honest miners' work.</summary>
/// <param name="Share">The pool's percentage of the hash power.</param>
/// <param name="Gamma">The percentage of the honest power that mines on the pool's block in a tie.</param>
/// <param name="MaxBlocks">The length of the race.</param>
public sealed record SelfishMine(int Share, int Gamma, int MaxBlocks) : Attack(Share, MaxBlocks)
{
    internal override int Followers => Gamma;

    internal override bool Yields => true;

    internal override (int Publish, bool IsOver) Decide(Secret secret, bool isOwnBlock, bool isLastBlock) => (secret switch
    {
        _ when isLastBlock => secret.Withheld.Count,
        { IsTie: true } when isOwnBlock => 1, // wins the tie
        _ when isOwnBlock => 0,
        { Lead: <= 1 } => secret.Withheld.Count, // has nothing, forces a tie, or wins by its last block of lead
        _ => 1, // comfortably ahead: only matches the honest block
    }, isLastBlock);
}
