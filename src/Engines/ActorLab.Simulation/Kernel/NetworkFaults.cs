using System.Buffers;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>The message faults in force, and what they do to each message: one set of rules for each direction of a link, as on the cluster.</summary>
internal sealed class NetworkFaults
{
    private readonly Places _places;
    private readonly string _scenario;
    private readonly LinkDice _dice;
    private readonly LinkFates[] _fates;
    private readonly ArrayBufferWriter<byte> _buffer = new();
    private double _loss;
    private double _duplication;
    private bool _ratesChanged;

    public NetworkFaults(long seed, Places places, string scenario)
    {
        (_places, _scenario, _dice) = (places, scenario, new LinkDice(seed));
        _fates = [.. places.Nodes.SelectMany(_ => places.Nodes, (from, to) => new LinkFates(from.Id, to.Id))];
    }

    /// <summary>The rules in force.</summary>
    public Seq<LinkRule> Rules { get; private set; } = [];

    /// <summary>The rates in force, of which each link has those that concern it first.</summary>
    public Seq<LinkFaults> Rates { get; private set; }

    /// <summary>Whether nothing happens to messages on links that are whole.</summary>
    public bool IsNone => Rules.IsEmpty && Rates.IsEmpty && _loss == 0 && _duplication == 0;

    public void Obey(Seq<LinkRule> rules)
    {
        Rules = rules;
        Array.ForEach(_fates, fates => fates.Obey(rules));
    }

    public void Obey(Seq<LinkFaults> rates)
    {
        Rates = rates;
        _ratesChanged = true;
    }

    /// <summary>The rates of all links, beside the others.</summary>
    public void Set(double? loss = null, double? duplication = null)
    {
        (_loss, _duplication) = (loss ?? _loss, duplication ?? _duplication);
        _ratesChanged = true;
    }

    public LinkFate Of(RoleSlot from, RoleSlot to, object message, long now)
    {
        if (_ratesChanged)
        {
            ApplyRates();
        }

        return _fates[(from.Node.Index * _places.Nodes.Length) + to.Node.Index] is not { IsEmpty: false } fates ? default
            : fates.Next(_scenario, fates.NeedsNames ? MessageNames.Of(message) : "", fates.NeedsBytes ? SizeOf(to, message) : 0, now);
    }

    /// <summary>Most links have the same rates as the one before, and share its rules.</summary>
    private void ApplyRates()
    {
        var (link, previous) = (0, (MessageFaults?)null);
        foreach (var from in _places.Nodes)
        {
            foreach (var to in _places.Nodes)
            {
                var rates = LinkFaults.Find(Rates, from.Id, to.Id);
                if (rates == previous)
                {
                    _fates[link].ShareRandomFaults(_fates[link - 1]);
                }
                else
                {
                    _fates[link].Obey(RulesOf(rates), _dice);
                }

                (link, previous) = (link + 1, rates);
            }
        }

        _ratesChanged = false;
    }

    /// <summary>Rates are rules without a name.</summary>
    private Seq<LinkRule> RulesOf(MessageFaults rates) =>
        LinkRule.Of(rates with { Drop = Either(_loss, rates.Drop), Duplicate = Either(_duplication, rates.Duplicate) })
            .Select(rule => rule is LinkRule.Reorder reorder ? reorder with { Id = "", Within = TimeSpan.Zero } : rule with { Id = "" }).ToSeq();

    private int SizeOf(RoleSlot to, object message)
    {
        _buffer.ResetWrittenCount();
        to.Binding.WriteMessage(_buffer, message);
        return _buffer.WrittenCount;
    }

    private static double Either(double one, double other) => one + other - (one * other);
}
