using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

/// <summary>Each workload on real processes: the correct nodes hold, and each wrong one is caught by the right finding.</summary>
[Trait("Tier", "CI")]
public sealed class WorkloadRunTests : IDisposable
{
    private const string Beyond = " (beyond Maelstrom)";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("workloads");

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>The variants of a workload run at the same time, because they mostly wait.</summary>
    [Theory]
    [InlineData("echo", "shouts: Echo")]
    [InlineData("unique-ids", "nameless: Unique Ids", "extra-key: Well-Formed Answers" + Beyond)]
    [InlineData("broadcast", "silent: Nothing Lost", "deaf: Every Final Read" + Beyond, "doubles: Nothing Doubled" + Beyond)]
    [InlineData("g-set", "silent: Nothing Lost", "invents: Nothing Invented" + Beyond)]
    [InlineData("g-counter", "seq-kv: ", "silent: Final Sum")]
    [InlineData("pn-counter", "unsigned: Final Sum", "wild: Possible Reads" + Beyond)]
    [InlineData("kafka", "far: ", "local: Ordered Logs", "skips: Ordered Logs", "invents: Nothing Invented" + Beyond)]
    [InlineData("lin-kv", "local: Linearizability", "denies: Missing Keys" + Beyond)]
    [InlineData("txn-list-append", "local: Isolation", "aborts: Isolation", "invents: Some Version Order" + Beyond)]
    [InlineData("txn-rw-register", "local: Isolation", "stale: Some Version Order" + Beyond, "interleaves: No Write Cycles" + Beyond)]
    public Task The_correct_node_holds_and_the_wrong_ones_are_caught(string workload, params string[] variants) =>
        Task.WhenAll(variants.Prepend(": ").Select(one => one.Split(": ")).Select(one => Expect(workload, one[0], one[1], FaultPlan.None)));

    [Fact]
    [Trait("Tier", "Weekly")]
    public Task What_was_cut_off_must_be_sent_again()
    {
        var cut = FaultPlan.None with { Schedule = [new(TimeSpan.Zero, new FaultAction.Cut([Link.Parse("n0>n1")]))] };
        return Task.WhenAll(Expect("broadcast", "", "", cut), Expect("broadcast", "no-retry", "Nothing Lost", cut));
    }

    private async Task Expect(string name, string variant, string finding, FaultPlan faults)
    {
        var options = variant == "interleaves"
            ? TestNodes.Options(name, nodes: 1, clients: 16) with { ConsistencyModels = ["read-uncommitted"], KeyCount = 1 }
            : TestNodes.Options(name, clients: 4);
        var settle = TimeSpan.FromSeconds(name == "kafka" ? 0 : faults.Schedule.IsEmpty ? 1 : 2);
        for (var seconds = 1; ; seconds *= 2)
        {
            var workload = ProgramWorkloads.Of(options);
            var test = new ProgramTest(TestNodes.Of(name, variant), workload)
            {
                Time = TimeSpan.FromSeconds(seconds),
                Rate = 400,
                Faults = faults,
                Settle = settle * seconds,
                InitLimit = TimeSpan.FromMinutes(1),
            };
            var folder = Path.Combine(_folder.FullName, $"{variant}-{seconds}");
            var result = (await ProgramRun.Do(test, folder, _ => { }, CancellationToken.None)).Result;

            // A busy machine may get too little done in a second to show anything.
            if (result.Count(Outcome.Ok) < 120 && seconds < 16)
            {
                continue;
            }

            var broken = result.Findings.Where(one => one.Verdict == VerdictKind.Violated).Select(one => one.Name);
            Assert.True(
                string.Join(", ", broken) == finding && (finding != "" || result.Verdict == VerdictKind.Holds),
                $"{name} {variant}: expected \"{finding}\", but: {result.Sentence}");
            Assert.True(finding is "" || !result.Failure!.Evidence!.Verdict.Proof.IsEmpty, $"{name} {variant} has no proof.");

            // Without the stricter judges, exactly those runs pass that Maelstrom would let pass.
            var lenient = ProgramWorkloads.Of(options with { IsStrict = false }).Judges.Select(judge => judge(result.History, default));
            Assert.Equal(
                finding is "" || finding.EndsWith(Beyond, StringComparison.Ordinal), lenient.All(one => one.Verdict == VerdictKind.Holds));
            return;
        }
    }
}
