using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>What a reader of the verdicts must know.</content>
public sealed partial class CheckRun
{
    private void Remark(Explorer explorer, Seq<Verdict> verdicts)
    {
        _remarks.AddRange(explorer.Warnings);
        if (_space is RoleSpace { Clocks: { } clocks })
        {
            _remarks.Add(FormattableString.Invariant(
                $"Time is bounded at {(clocks.Ticks * clocks.Tick).TotalMilliseconds:0.###} ms: the verdicts cover only what happens until then."));
        }

        if (_space.Constraint is not null && _space is not RoleSpace { IsBoundByTimeAlone: true })
        {
            _remarks.Add(explorer.LeavesConstraint
                ? "A constraint bounds the search: the verdicts cover only behaviours within it."
                : "A constraint selects the initial states, and no step leaves it: no behaviour is cut off.");
        }

        if (explorer.Distinct == 0 && explorer.StoppedBecause is null)
        {
            _remarks.Add($"There is no initial state{(_space.Constraint is null ? "" : " within the constraint")}: nothing was checked.");
        }
        else
        {
            RemarkOnUnjudged(verdicts, StandsStill(explorer));
        }

        if (_space.Properties.Where(property => property is Property.OfRuns).Select(property => property.Name).ToList() is { Count: > 0 } odds)
        {
            _remarks.Add(
                $"Not checked: {string.Join(", ", odds)}. That is about how often something happens, and the checker knows only whether it can; "
                + "the simulator checks it, over many runs.");
        }

        if (explorer.Deadlock is { } end && _space.ValidEnd is null)
        {
            _remarks.Add(
                $"The scenario can end: after {explorer.PathTo(end).Count - 1} steps or more nothing can happen any more. "
                + "Set its ValidEnd to the ends that are intended, and any other is reported as a deadlock.");
        }

        if (_space is RoleSpace { RoundsCommute: true })
        {
            _remarks.Add(
                "The messages of a round are delivered in one order, after a spot check: pending messages lead each role to the same state in any "
                + $"order and affect no invariant, in {explorer.RoundsTried} sampled states.");
        }

        if (_space.HasNormalForm)
        {
            _remarks.Add(
                "States are counted modulo a shift of numbers that grow forever, after a spot check that it commutes with the steps.");
        }

        if (_options.Symmetry)
        {
            _remarks.Add(
                $"States are counted modulo the {_space.Renamings} renamings of interchangeable nodes.");
        }
    }

    private void RemarkOnUnjudged(Seq<Verdict> verdicts, bool standsStill)
    {
        foreach (var property in verdicts.Where(verdict => verdict.IsUntested).Select(verdict => verdict.Property))
        {
            _remarks.Add($"{property.Name} was not checked, because no state has any {property.TestedBy!.Noun}.");
        }

        foreach (var goal in verdicts.Where(verdict => verdict.IsInconclusive))
        {
            _remarks.Add($"{goal.Property.Name} was not reached, but the setting may be too small for it: that decides nothing.");
        }

        if (!verdicts.Any(verdict => verdict is { Kind: VerdictKind.NotJudged, IsUntested: false, Property: Property.Temporal }))
        {
            return;
        }

        if (standsStill)
        {
            _remarks.Add("Nothing happens after the first state, so no temporal property was checked.");
        }
        else if (IsIdle(verdicts))
        {
            _remarks.Add("Nothing happens that an invariant is about, so no temporal property was checked either.");
        }
        else
        {
            _remarks.Add(
                "Every fair behaviour leaves the constraint, so any temporal property would hold: none was checked. Widen the constraint, "
                + "or bound the values in the steps instead.");
        }
    }
}
