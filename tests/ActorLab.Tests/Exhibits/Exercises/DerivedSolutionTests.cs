using System.Security.Cryptography;
using System.Text;
using ActorLab.Checking;
using ActorLab.Exercises;
using Xunit.Abstractions;

namespace ActorLab.Tests.Lab;

/// <summary>
/// The grader catches every mutation of a correct solution, except those in <c>fixtures/solutions/still-correct.md</c>, which must pass.
/// <c>ACTORLAB_DERIVED=all</c> grades all of them. Any other value is the seed of a sample.
/// </summary>
[Trait("Tier", "Weekly")]
public sealed class DerivedSolutionTests(ITestOutputHelper output)
{
    private const string All = "all";
    private const int SampleOneIn = 12;
    private const string Register = "quorum-register", Commit = "two-phase-commit", Paxos = "single-decree-paxos", Raft = "raft-election";

    private static readonly string Requested = Environment.GetEnvironmentVariable("ACTORLAB_DERIVED") ?? "1";

    public static TheoryData<string> Originals =>
        [.. Submission.Tasks.Select(task => task.Name), .. Solutions.TasksWithAlternative.Select(task => $"alternative/{task}")];

    [Theory]
    [MemberData(nameof(Originals))]
    public async Task Each_is_caught_or_listed_as_correct(string original)
    {
        var derived = Derive(original, name => Requested == All || IsInSample(name));
        var listed = StillCorrect(original);
        var surprises = new List<string>();
        foreach (var (name, solution) in derived)
        {
            var grade = await Grading.UntilBroken(solution, shrinks: false);
            var failed = grade.Parts.SkipLast(1).FirstOrDefault(part => part.Verdict != VerdictKind.Holds);
            var line = $"{name}: {(failed is null ? "passes" : $"{failed.Sentence} ({failed.Again})")}";
            output.WriteLine(line);
            if (listed.Contains(name) ? failed is not null : grade.Verdict != VerdictKind.Violated)
            {
                surprises.Add(line);
            }
        }

        Assert.True(surprises.Count == 0, $"With ACTORLAB_DERIVED={Requested}, against still-correct.md:\n{string.Join('\n', surprises)}");
        if (Requested == All)
        {
            Assert.Empty(listed.Except(derived.Select(one => one.Name)));
        }
    }

    /// <summary>Most mutations fail in the first part, so a sample would rarely notice that a deep scenario has lost its power.</summary>
    [Theory]
    [InlineData(Register, "busy", "31:13 state.Job is not null => false")]
    [InlineData(Register, "old-reads", "51:95 job.Operation == operation => true")]
    [InlineData(Register, "old-writes", "60:85 job.Operation == operation => true")]
    [InlineData(Register, "same-writer", "27:5 a crash loses Operation")]
    [InlineData(Register, "other-writer", "58:85 turn.Self.Node.Name => state.Disk.Writer")]
    [InlineData(Commit, "alone", "38:13 without turn.Start(GiveUp)")]
    [InlineData(Paxos, "echoes", "52:85 IsAccepting: false => any value")]
    [InlineData(Paxos, "restart", "23:5 a crash loses Tried")]
    [InlineData(Paxos, "successor", "62:94 attempt.Ballot == ballot => true")]
    [InlineData($"alternative/{Paxos}", "reuse", "33:5 a crash loses Round")]
    [InlineData($"alternative/{Paxos}", "retry", "84:87 without + 1")]
    [InlineData(Raft, "majority", "77:70 [turn.Self] => state.Votes")]
    [InlineData(Raft, "faults", "58:33 message.Term == state.Term => true")]
    [InlineData(Raft, "calm", "92:51 turn.Self => state.Leader")]
    [InlineData("raft-log", "second-term", "82:114 default => state.Match")]
    public async Task A_subtle_one_is_caught_by_its_scenario(string original, string scenario, string mutation)
    {
        var solution = Assert.Single(Derive(original, name => name == mutation)).Solution;
        var grade = await Grading.UntilBroken(solution, shrinks: false);
        var broken = Assert.Single(grade.Parts, part => part.Verdict == VerdictKind.Violated);
        Assert.Contains($" {grade.Task}-{scenario} ", broken.Again, StringComparison.Ordinal);
    }

    private static List<(string Name, Submission Solution)> Derive(string original, Func<string, bool> isWanted) =>
        DerivedSolutions.Of(Path.GetFileName(original), Solutions.Read($"{original}.cs"), isWanted);

    private static bool IsInSample(string name) => SHA256.HashData(Encoding.UTF8.GetBytes($"{Requested} {name}"))[0] % SampleOneIn == 0;

    /// <summary>The items under the solution's heading.</summary>
    private static List<string> StillCorrect(string original) =>
    [
        .. Solutions.Read("still-correct.md").Split('\n', StringSplitOptions.TrimEntries)
            .SkipWhile(line => line != $"## {original}").Skip(1).TakeWhile(line => !line.StartsWith('#'))
            .Where(line => line.StartsWith("- `", StringComparison.Ordinal)).Select(line => line[3..^1]),
    ];
}
