using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

[Trait("Tier", "CI")]
public sealed class CaptionTests
{
    public static TheoryData<string> Families() =>
        [.. Page.Algorithms.All.SelectMany(algorithm => algorithm.Families).Select(family => family.Name)];

    [Theory]
    [MemberData(nameof(Families))]
    public void Correct_code_is_told_without_records_or_field_paths_and_is_accused_of_nothing(string name)
    {
        var faults = FaultOptions.None with { Loss = 0.05, CrashEvery = TimeSpan.FromSeconds(1) };
        var (scenario, options) = MutantMatrix.RunsOf(Page.Algorithms.Family(name), new("", faults));
        var subject = SubjectOf(name, scenario);
        var turns = new List<Happening>();

        Simulator.Run(scenario, options with { Properties = [], MaxTurns = 3_000, Watch = turn => turns.Add(turn.AsHappening()) });

        Assert.NotNull(scenario.Illustration.Facts);
        Assert.NotEmpty(turns);
        foreach (var told in turns.Select(subject.Tell).OfType<ToldTurn>())
        {
            Assert.DoesNotMatch(@"[A-Z]\w* \{|\b[A-Z]\S* = | threw |although|but does not|yet it", $"{told.What}: {told.Why}");
        }
    }

    [Theory]
    [InlineData("paxos:takes-its-own-value", "proposes v2, although n2 reported v1")]
    [InlineData("paxos:takes-its-own-value", "accepts v2 in 1.n2")]
    [InlineData("paxos:accepts-below-its-promise", "accepts v1 in 1.n1, although it had promised 1.n2")]
    [InlineData("paxos:quorum-of-half", "has 1 promise, and proposes")]
    [InlineData("paxos:learns-too-early", "has 1 acceptance of 1.n1, and concludes that v1 is chosen")]
    [InlineData("multi-paxos:learns-too-early", "has 1 acceptance, and takes slot 1 as chosen")]
    [InlineData("raft:forgets-its-vote", "but does not store that")]
    [InlineData("raft:skips-up-to-date-check", "although its own log is more up to date")]
    [InlineData("commit:commits-on-a-majority", "although it has only 2 of 3 Yes votes")]
    [InlineData("commit:aborts-in-doubt", "decides Abort on its own")]
    [InlineData("three-phase:takes-silence-for-yes", "although it has no Yes from n2")]
    [InlineData("snapshot:drops-channel-state", "yet it does not record that")]
    [InlineData("snapshot:records-after-its-marker", "(?s)records no balance yet.*only now records")]
    [InlineData("multi-paxos:takes-its-own-value", "proposes another command in slot 1, although")]
    [InlineData("mutex:replies-at-once", "replies at once, although")]
    [InlineData("lamport:jumps-the-queue", "without waiting for n1")]
    public void The_step_at_which_a_mutant_breaks_its_rule_says_so(string name, string caption) =>
        Assert.Matches(caption, string.Join('\n', Counterexample(name).Select(turn => turn.Why)));

    [Fact]
    public void A_record_is_worded_and_the_text_in_it_is_left_alone() =>
        Assert.Equal("parcel (first line \"A { B = C }\", weight 2)", RecordWords.Of(new Parcel("A { B = C }", 2)));

    private static IEnumerable<ToldTurn> Counterexample(string name)
    {
        var mutant = Page.Algorithms.Mutants.Single(known => known.Family.Name == name);
        var target = CheckFamily.Of(mutant.Family).With(mutant.Check!.Values.ToDictionary(), mutant.Check.World);
        var broken = target.Properties.Select(property => property.Name).Where(mutant.Breaks.Contains).ToSet();
        var story = target.Check(new CheckOptions { Properties = broken, Symmetry = mutant.Check.Symmetry }).Counterexample!;
        var subject = SubjectOf(name, target.Scenario!);
        return story.Steps.Select(step => StepWords.Of(subject, step));
    }

    private static Subject SubjectOf(string name, Scenario scenario)
    {
        var algorithm = Page.Algorithms.All.First(known => known.Families.Any(family => family.Name == name.Split(':')[0]));
        return new Subject(new AlgorithmSet(() => [algorithm]), name, scenario);
    }

    private sealed record Parcel(string FirstLine, int Weight);
}
