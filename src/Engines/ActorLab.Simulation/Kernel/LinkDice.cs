using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>The dice of random message faults: a stream for each kind, so that one fault more or less leaves the others where they were.</summary>
internal sealed class LinkDice(long seed) : ILinkDice
{
    private readonly RandomStream _losses = RandomStream.Named(seed, "drops");
    private readonly RandomStream _repeats = RandomStream.Named(seed, "duplicates");
    private readonly RandomStream _reorders = RandomStream.Named(seed, "reorders");
    private readonly RandomStream _corruptions = RandomStream.Named(seed, "corruptions");
    private readonly RandomStream _extras = RandomStream.Named(seed, "delays/extra");

    public bool Strikes(LinkRule rule) => rule switch
    {
        LinkRule.Drop => _losses.Chance(rule.Probability),
        LinkRule.Duplicate => _repeats.Chance(rule.Probability),
        LinkRule.Reorder => _reorders.Chance(rule.Probability),
        LinkRule.Corrupt => _corruptions.Chance(rule.Probability),
        _ => true, // every message takes a delay, some of them a small one
    };

    public long Between(long least, long most, ulong purpose) => _extras.Between(least, most);

    public bool IsHeads(ulong purpose) => _extras.Next(2) == 0;
}
