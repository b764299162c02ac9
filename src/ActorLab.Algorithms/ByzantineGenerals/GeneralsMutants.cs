using ActorLab.Core;

namespace ActorLab.Algorithms.ByzantineGenerals;

/// <summary>Wrong variants of a loyal general, each of which a property must catch where the right one passes.</summary>
public static class GeneralsMutants
{
    /// <summary>Where one takes a commander's word without asking the others: OM(0) for OM(m).</summary>
    private const string RoundsOfExchange = $"{nameof(ByzantineGenerals)}.{nameof(Council)}.{nameof(Council.M)}";

    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        OneCommander(c => new TakesHisWord(c), "OM(m), step 2: a lieutenant passes the order on and hears what the others got.", "IC1") with
        {
            Where = RoundsOfExchange,
        },
        OneCommander(c => new BelievesTheLast(c), "OM(m), step 3: a lieutenant takes the majority of what he heard.", "IC2"),
        OneCommander(c => new KeepsHisOrderOnATie(c), "OM(m), step 3: without a majority, everyone uses the same default, retreat.", "IC1") with
        {
            Check = new("orders=3"),
            Simulate = new("orders=3"),
        },
        OneCommander(c => new TellsNobody(c), "OM(m), step 2: a lieutenant passes the order on.", "IC2") with
        {
            Check = new("traitors=0"),
            Simulate = new("traitors=0"),
        },
        AllOpinions(c => new DoesAsHeThinks(c), "All loyal generals decide by the same rule on the same values.", "No Own Ways", "Agreement") with
        {
            Check = new("n=4 traitors=0"),
            Simulate = new("n=4 traitors=0"),
        },
        AllOpinions(c => new WantsAll(c), "The majority's opinion prevails, whatever the traitors say.", "Validity"),
        AllOpinions(c => new TakesTheirWord(c), "Interactive consistency: all compute the same vector of opinions.", "Same Vector", "Agreement") with
        {
            Where = RoundsOfExchange,
        },
        AllOpinions(c => new BelievesTheLast(c), "Interactive consistency: a loyal general's entry in the vector is his own opinion.", "True Vector"),
    ];

    private static Mutant OneCommander<T>(Func<Council, T> loyal, string givesUp, params Seq<string> breaks)
        where T : General =>
        Mutant.Of<T>(GeneralsScenario.Family, givesUp, breaks, given =>
            DecisionRules.Unstated(GeneralsScenario.Of(GeneralsScenario.OneCommander(given), loyal)));

    private static Mutant AllOpinions<T>(Func<Council, T> loyal, string givesUp, params Seq<string> breaks)
        where T : General =>
        Mutant.Of<T>(
            GeneralsScenario.AgreementFamily, givesUp, breaks, given => GeneralsScenario.Agreement(GeneralsScenario.AllOpinions(given), loyal)) with
        {
            Check = new("n=4"),
            Simulate = new("n=4"),
        };

    private sealed class TakesHisWord(Council council) : General(council with { M = 0 });

    private sealed class TakesTheirWord(Council council) : General(council with { M = 0 });

    private sealed class BelievesTheLast(Council council) : General(council)
    {
        protected override string ValueOf(RelayPath path, Map<RelayPath, string> heard, NodeId self) =>
            path.Count > Council.M ? heard.FindOr(path, Council.Retreat) : Reports(path, heard, self).Last();
    }

    private sealed class KeepsHisOrderOnATie(Council council) : General(council)
    {
        protected override string ValueOf(RelayPath path, Map<RelayPath, string> heard, NodeId self)
        {
            var direct = heard.FindOr(path, Council.Retreat);
            return path.Count > Council.M
                ? direct
                : (Council with { Retreat = direct }).Majority([direct, .. Reports(path, heard, self)]);
        }
    }

    private sealed class TellsNobody(Council council) : General(council)
    {
        protected override void Relay(RelayPath path, string order, Turn<GeneralsMessage> turn)
        {
        }
    }

    private sealed class DoesAsHeThinks(Council council) : General(council)
    {
        protected override string Conclude(Map<NodeId, string> orders, NodeId self) => orders[self];
    }

    private sealed class WantsAll(Council council) : General(council)
    {
        protected override string Conclude(Map<NodeId, string> orders, NodeId self) =>
            orders.Values.Distinct().Count() == 1 ? orders[self] : Council.Retreat;
    }
}
