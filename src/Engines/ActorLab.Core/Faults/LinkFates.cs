using System.Text;

namespace ActorLab.Core;

/// <summary>What a rule did on one direction of a link.</summary>
/// <param name="Rule">Its id.</param>
/// <param name="Seen">So many messages concerned it.</param>
/// <param name="Hit">So many of them it struck.</param>
public readonly record struct LinkCount(string Rule, long Seen, long Hit);

/// <summary>Where the draws of a rule come from.</summary>
public interface ILinkDice
{
    /// <summary>Whether the rule strikes the next message.</summary>
    bool Strikes(LinkRule rule);

    /// <summary>A number between these, both included.</summary>
    /// <param name="least">The smallest.</param>
    /// <param name="most">The largest.</param>
    /// <param name="purpose">Draws of one message for different purposes are different ones.</param>
    long Between(long least, long most, ulong purpose);

    /// <summary>True for one half of the draws.</summary>
    bool IsHeads(ulong purpose);
}

/// <summary>
/// Decides what becomes of the messages of one direction of a link, on the cluster and in the simulator. It has no dice: a fate follows from the
/// rule's seed, the link, and how many messages the rule has seen on it, so that the n-th of them fares the same in each run and in each host. Only
/// for random faults of a simulation the host throws dice.
/// Not safe for several threads.
/// </summary>
public sealed class LinkFates(NodeId from, NodeId to)
{
    /// <summary>Further parts of a delay with a tail: the chance of the last one is one in a million.</summary>
    private const int TailParts = 20;

    private const ulong Strikes = 1;
    private const ulong Draws = 2;
    private const ulong DrawsAgain = 3;
    private const ulong DrawsTail = 16;

    private Entry[] _entries = [];
    private LinkRule[] _ends = []; // those of the dice after which nothing is left to decide
    private LinkRule[] _troubles = []; // the others, a repetition before what both copies take
    private ILinkDice? _dice;

    /// <summary>Whether a rule wants to know how large messages are.</summary>
    public bool NeedsBytes { get; private set; }

    /// <summary>Whether a rule wants to know whose messages they are, and of which type.</summary>
    public bool NeedsNames => _entries.Length > 0;

    public bool IsEmpty => _entries.Length + _ends.Length + _troubles.Length == 0;

    public IEnumerable<LinkCount> Counts => _entries.Select(entry => new LinkCount(entry.Rule.Id, entry.Seen, entry.Hit));

    /// <summary>These rules hold from now on, as far as they concern the link. One that held before goes on counting.</summary>
    public void Obey(Seq<LinkRule> rules)
    {
        var before = _entries;
        _entries = [.. rules.Where(rule => rule.Concerns(from, to)).Select(rule =>
            Array.Find(before, entry => entry.Rule == rule) ?? new Entry(rule, Salt(rule)))];
        NeedsBytes = Array.Exists(_entries, entry => entry.Rule is LinkRule.Bandwidth);
    }

    /// <summary>Random faults beside the rules, from now on. Dice are thrown only for a message that they can still strike.</summary>
    public void Obey(Seq<LinkRule> random, ILinkDice dice)
    {
        _dice = dice;
        _ends = [.. random.Where(rule => rule is LinkRule.Drop or LinkRule.Corrupt).OrderBy(rule => rule is LinkRule.Corrupt)];
        _troubles = [.. random.Except(_ends).OrderBy(rule => rule is LinkRule.Delay)];
    }

    /// <summary>The same random faults and dice as another link has.</summary>
    public void ShareRandomFaults(LinkFates other) => (_dice, _ends, _troubles) = (other._dice, other._ends, other._troubles);

    /// <summary>The fate of the next message.</summary>
    /// <param name="scenario">Whose message it is.</param>
    /// <param name="message">The name of its type: see <see cref="MessageNames"/>.</param>
    /// <param name="bytes">Its size, where <see cref="NeedsBytes"/>.</param>
    /// <param name="now">In microseconds, of any clock that does not go back.</param>
    public LinkFate Next(string scenario, string message, int bytes, long now)
    {
        var fate = default(FateDraft);
        foreach (var end in _ends)
        {
            if (_dice!.Strikes(end))
            {
                Add(ref fate, end, _dice);
                return fate.ToFate();
            }
        }

        foreach (var entry in _entries)
        {
            if (entry.Rule.Concerns(scenario, message) && entry.Strikes(entry.Rule))
            {
                Add(ref fate, entry.Rule, entry);
            }
        }

        if (fate.LostTo is null && NeedsBytes)
        {
            Pass(ref fate, scenario, message, bytes, now);
        }

        foreach (var trouble in fate is { LostTo: null, DamagedBy: null } ? _troubles : [])
        {
            if (_dice!.Strikes(trouble))
            {
                Add(ref fate, trouble, _dice);
            }
        }

        return fate.ToFate();
    }

    /// <summary>What one rule does to a message that it strikes.</summary>
    private static void Add(ref FateDraft fate, LinkRule rule, ILinkDice dice)
    {
        var looksAhead = dice is Entry; // its draws cost nothing; dice are not thrown for a second copy that there is not
        switch (rule)
        {
            case LinkRule.Delay delay:
                fate.Delay += Extra(delay, dice, Draws);
                fate.AgainDelay += looksAhead || fate.IsRepeated ? Extra(delay, dice, DrawsAgain) : 0;
                break;
            case LinkRule.Drop:
                fate.LostTo ??= rule.Id;
                break;
            case LinkRule.Corrupt:
                fate.DamagedBy ??= rule.Id;
                fate.Damage = (dice as Entry)?.Bits(Draws) ?? 0;
                break;
            case LinkRule.Duplicate:
                fate.IsRepeated = true;
                break;
            case LinkRule.Reorder reorder:
                fate.Overtakes = true;
                fate.Delay += dice.Between(0, Micros(reorder.Within), Draws);
                fate.AgainDelay += looksAhead || fate.IsRepeated ? dice.Between(0, Micros(reorder.Within), DrawsAgain) : 0;
                break;
            default: // bandwidth comes when it is known what passes
                break;
        }
    }

    /// <summary>A message, and its second copy, pass through each bandwidth behind those before.</summary>
    private void Pass(ref FateDraft fate, string scenario, string message, int bytes, long now)
    {
        var (once, again) = (0L, 0L);
        foreach (var entry in _entries)
        {
            if (entry.Rule is LinkRule.Bandwidth bandwidth && entry.Struck && entry.Rule.Concerns(scenario, message))
            {
                var takes = bytes * 1_000_000L / bandwidth.BytesPerSecond;
                var free = Math.Max(now, entry.FreeAt);
                once = Math.Max(once, free + takes - now);
                again = Math.Max(again, free + (2 * takes) - now);
                entry.FreeAt = free + (fate.IsRepeated ? 2 * takes : takes);
            }
        }

        fate.Delay += once;
        fate.AgainDelay += again;
    }

    private static long Extra(LinkRule.Delay delay, ILinkDice dice, ulong purpose)
    {
        var (least, most) = (Micros(delay.By - delay.Jitter), Micros(delay.By + delay.Jitter));
        if (!delay.HasTail)
        {
            return dice.Between(least, most, purpose);
        }

        // Each part is one part in TailParts of the range, and comes with one half of the chance of the one before.
        var part = Math.Max(1, (most - least) / TailParts);
        var extra = least;
        for (var parts = 0UL; parts < TailParts; parts++)
        {
            var bits = purpose + (DrawsTail * (parts + 1));
            extra += dice.Between(0, part, bits);
            if (dice.IsHeads(bits + (DrawsTail / 2)))
            {
                break;
            }
        }

        return Math.Min(extra, most);
    }

    private static long Micros(TimeSpan time) => time.Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Of what a rule draws on this link, from its seed: two rules of different kinds draw apart.</summary>
    private ulong Salt(LinkRule rule)
    {
        var hash = 0xCBF29CE484222325UL; // FNV-1a
        foreach (var one in Encoding.UTF8.GetBytes($"{rule.GetType().Name} {from}>{to}"))
        {
            hash = (hash ^ one) * 0x100000001B3UL;
        }

        return Mix(hash ^ Mix((ulong)rule.Seed));
    }

    private static ulong Mix(ulong bits) => new SplitMix64(bits).Next();

    private sealed class Entry(LinkRule rule, ulong salt) : ILinkDice
    {
        public LinkRule Rule => rule;

        public long Seen { get; private set; }

        public long Hit { get; private set; }

        /// <summary>Whether the last message that it saw was struck.</summary>
        public bool Struck { get; private set; }

        /// <summary>When the last byte of what passes has passed.</summary>
        public long FreeAt { get; set; }

        public bool Strikes(LinkRule struck)
        {
            Seen++;
            // The draw is made even where the limit is reached, so that a limit shifts no fate.
            Struck = (Bits(LinkFates.Strikes) >> 11) < (ulong)(struck.Probability * (1UL << 53)) && !(Hit >= struck.Limit);
            Hit += Struck ? 1 : 0;
            return Struck;
        }

        public ulong Bits(ulong purpose) => Mix(Mix(salt + (ulong)Seen) + purpose);

        public bool IsHeads(ulong purpose) => Bits(purpose) % 2 == 0;

        public long Between(long least, long most, ulong purpose) => least >= most
            ? least
            : least + (long)Math.BigMul(Bits(purpose), (ulong)(most - least) + 1, out _);
    }
}
