using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Lab;

namespace ActorLab.Specs.Processes;

/// <summary>
/// A short <c>lab test</c> of everything that runs on the cluster. Starting the nodes costs more than such a run, so the algorithms that
/// need the same nodes take turns on one lab, as the seeds of <c>--runs</c> do.
/// </summary>
[Trait("Tier", "Weekly")]
public sealed class EveryAlgorithmSpecs(ITestOutputHelper output)
{
    private static readonly ILookup<(int Nodes, bool IsSharded), TestRequest> RequestsByLab = AlgorithmIndex.FormNames
        .Select(name => new TestRequest(name, new Dictionary<string, string>(), Seed: 1, TimeSpan.FromSeconds(4)) { Faults = "all" })
        .ToLookup(LabOf);

    public static IEnumerable<object[]> Labs => RequestsByLab.Select(lab => new object[] { lab.Key.Nodes, lab.Key.IsSharded });

    [Theory]
    [MemberData(nameof(Labs))]
    public async Task Each_survives_a_few_seconds_of_all_that_it_promises_to(int nodes, bool isSharded)
    {
        await using var tester = LiveScenarios.NewTester();
        await Assert.AllAsync(RequestsByLab[(nodes, isSharded)], async request =>
        {
            var folder = LabProcess.NewFolder();
            var record = await tester.Test(request, folder, _ => { }, CancellationToken.None);
            output.WriteLine($"{request.Command()}: {record.Sentence}");
            Assert.True(record.Verdict == VerdictKind.Holds, $"{request.Command()}: {record.Sentence} Its report is in {folder}.");
            Directory.Delete(folder, recursive: true);
        });
    }

    private static (int Nodes, bool IsSharded) LabOf(TestRequest request)
    {
        var subject = TestSubjects.Of(request);
        return (subject.Nodes, subject.Form.IsSharded);
    }
}
