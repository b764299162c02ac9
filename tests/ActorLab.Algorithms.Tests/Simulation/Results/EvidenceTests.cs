using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Simulation;

/// <summary>Runs without a failure pass only if they have shown something.</summary>
public sealed class EvidenceTests
{
    private static readonly SimulationOptions Busy = new() { VirtualTime = TimeSpan.FromSeconds(1), Clients = Toys.Questions };
    private static readonly SimulationOptions Deaf = Busy with { Script = [new(TimeSpan.Zero, new FaultAction.Crash(Toys.N1))] };
    private static readonly Property Anything = new Property.OfHistory("Anything", "", _ => new(null));

    [Fact]
    public void Runs_that_reach_and_judge_everything_pass() =>
        Assert.Contains("Progress in 2", Simulator.RunMany(Toys.Bookkeeping(), Busy, [1, 2]).RequireHolds(""), StringComparison.Ordinal);

    [Fact]
    public void What_was_not_shown_is_named()
    {
        Undecided("nothing ran", Busy, []);
        Undecided("Progress was never reached", Busy with { Clients = null }, [1]);
        Undecided("no operation succeeded", Deaf with { Properties = [] }, [1]);
        Undecided("Anything was checked in no run", Busy with { Clients = null, Properties = [Anything] }, [1]);
        Undecided("Hard was not checked in 1 run, such as seed 1 (Too long)", Busy with { Properties = [new Property.OfHistory("Hard", "", _ => new(null, "Too long."))] }, [1]);
        Undecided("Later was checked in no run", Busy with { Properties = [new Property.Temporal("Later", "", new Formula.Eventually(new Formula.Now("", _ => true)))] }, [1]);

        static void Undecided(string why, SimulationOptions options, long[] seeds)
        {
            var summary = Simulator.RunMany(Toys.Bookkeeping(), options, seeds);
            summary.RequireAllWell(""); // as released
            Assert.Contains(why, Assert.Throws<SimulationFailedException>(() => summary.RequireHolds("")).Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_property_can_be_excused() =>
        Assert.Contains("1 run", Simulator.RunMany(Toys.Bookkeeping(), Busy with { Clients = null }, [1]).RequireHolds("", "Progress"), StringComparison.Ordinal);

    [Fact]
    public void A_history_in_which_nothing_succeeded_is_undecided_for_lab_simulate()
    {
        var (scenario, options) = (Toys.Bookkeeping(), Deaf with { Properties = [Anything] });
        var result = Simulator.Run(scenario, options);

        Assert.Equal(VerdictKind.NotJudged, result.FindingOf("Anything"));
        Assert.StartsWith("No property was tested.", Assert.Single(Undecided.Of(scenario, result)), StringComparison.Ordinal);
        Assert.Single(Undecided.Of(scenario, Simulator.RunMany(scenario, options, [1, 2])));
    }

    [Fact]
    public void A_judge_raises_no_alarm_over_a_write_that_it_left_out()
    {
        var judge = new IsolationJudge(new HistoryGuarantee.Isolated(IsolationLevel.Serializable) { TxnOf = one => one.Command as Txn });
        var read = new HistoryOperation(Toys.Client, 2, new Txn([TxnStep.Read("x", "5")]), 3, 4, ActorLab.Core.Outcome.Ok, "");

        Assert.NotNull(judge.Judge(new History([read])).Fault);
        Assert.Contains("leaves out", judge.Judge(new History([read with { Number = 1, Command = "add 5 to x" }, read])).Doubt, StringComparison.Ordinal);
    }
}
