using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Gives a test the scenario palette and the live judge of a lab. Disposing of it ends that judge.</summary>
internal sealed class LiveScenarios(ScenarioPalette palette, LiveLab live) : ILiveScenarios
{
    /// <summary>The tester of this program's algorithms, on temporary labs.</summary>
    public static ITester NewTester() => new TemporaryLabTester(
        AlgorithmIndex.Catalogue, TestSubjects.Of, parts => Of(RunningLab.Over(parts)));

    public static LiveScenarios Of(RunningLab lab) =>
        new(new ScenarioPalette(lab.Parts.Survey, lab.Parts.Nodes, lab.Parts.Board, lab.Parts.Log), lab.Live);

    public Task Start(ScenarioPlan plan, CancellationToken stopped) =>
        palette.Start(plan.Name, plan.Parameters, fresh: true, new OutputWriter(_ => { }), stopped);

    public async Task<IEnumerable<RunFinding>> JudgeTurns(ScenarioPlan plan, long until, string? gap, CancellationToken stopped)
    {
        await live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        return live.Judge.Find(plan)?.Verdicts(until, gap).Select(ForTest) ?? [];
    }

    public async Task<Picture?> PictureOf(ScenarioPlan plan, RunResult result)
    {
        var watch = live.Judge.Find(plan);
        var property = result.Findings.Where(one => watch?.SceneOf(one.Name) is not null).MinBy(one => one.At)?.Name;
        if (watch is not { Recent.Added: > 0 } || (property is null && result.Failure?.Basis != Basis.Nodes))
        {
            return null;
        }

        var answer = AnswerIn(result.Findings.FirstOrDefault(one => one.Name == property)?.Evidence, result.Began);
        return await live.Pictures.Of(plan, property, CancellationToken.None, answer).ConfigureAwait(false);
    }

    public ValueTask DisposeAsync() => live.DisposeAsync();

    private static ImpossibleAnswer? AnswerIn(Examined? evidence, long began)
    {
        if (evidence is not { Verdict.Proof: [.., var impossible] })
        {
            return null;
        }

        var operation = evidence.History.Operations[impossible];
        var onLabClock = operation with { InvokedAt = began + operation.InvokedAt, CompletedAt = began + operation.CompletedAt };
        return new ImpossibleAnswer(onLabClock, evidence.Verdict.Sentence);
    }

    /// <summary>A test has its own check called Recovery, and keeps only the times of failures.</summary>
    private static RunFinding ForTest(RunFinding finding) => finding with
    {
        Name = finding.Name == Recovery.Name ? $"{finding.Name} (the property)" : finding.Name,
        At = finding.IsBroken ? finding.At : null,
    };
}
