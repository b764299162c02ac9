using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>Temporal properties, on the graph of all worlds.</content>
public sealed partial class CheckRun
{
    /// <summary>Of each step the graph keeps where it leads and what it is called; the search for lassos some numbers a world.</summary>
    private string? WhyNoGraph(Explorer explorer) => explorer.WhyNoRoom(12, 64, "temporal properties need");

    /// <summary>The verdicts, as far as they came before an interruption.</summary>
    private Dictionary<int, Verdict> Temporal(Explorer explorer, ref string? stopped)
    {
        var verdicts = new Dictionary<int, Verdict>();
        try
        {
            var graph = new StateGraph(_space, explorer.AllShards, _options.Cancellation);
            var hasWorlds = graph.Count > 0 && !StandsStill(explorer);
            JudgeTemporal(graph, new Lazy<bool>(() => hasWorlds && (!explorer.LeavesConstraint || HasFairBehaviour(graph))), verdicts);
        }
        catch (OperationCanceledException)
        {
            stopped = "it was interrupted while temporal properties were checked";
        }

        return verdicts;
    }

    /// <summary>Whether these are roles that never take a step, because nobody asks them anything.</summary>
    private bool StandsStill(Explorer explorer) => _space is RoleSpace && explorer is { Distinct: 1, LeavesConstraint: false };

    /// <summary>Whether a fair behaviour stays within the constraint. Without one every formula holds, and so does its opposite.</summary>
    private bool HasFairBehaviour(StateGraph graph) =>
        _space.Fairness.IsEmpty || LassoFinder.Find(graph, new Formula.Now("nothing", _ => false), _space.Fairness) is not null;

    /// <param name="graph">All worlds and steps.</param>
    /// <param name="hasFair">Whether a fair behaviour exists; only needed when a property seems to hold.</param>
    /// <param name="verdicts">Takes them.</param>
    private void JudgeTemporal(StateGraph graph, Lazy<bool> hasFair, Dictionary<int, Verdict> verdicts)
    {
        for (var i = 0; i < _asked.Length; i++)
        {
            if (!_asked[i] || _space.Properties[i] is not Property.Temporal property)
            {
                continue;
            }

            try
            {
                var lasso = LassoFinder.Find(graph, property.Formula, _space.Fairness);
                verdicts[i] = lasso is null
                    ? new Verdict(property, hasFair.Value ? VerdictKind.Holds : VerdictKind.NotJudged, null, null)
                    : new Verdict(property, VerdictKind.Violated, Tell(lasso), null);
            }
            catch (Exception error) when (error is not (NotSupportedException or OutOfMemoryException or OperationCanceledException or NondeterministicPredicate))
            {
                verdicts[i] = new Verdict(property, VerdictKind.Violated, null, $"{error.GetType().Name}: {error.Message}");
            }
        }
    }

    private Story Tell(Lasso lasso) => Tell([lasso.Start, .. lasso.Stem, .. lasso.Cycle], lasso.Stem.Count);
}
