using ActorLab.Algorithms.Quorum;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

public sealed class KeptHistoryTests
{
    /// <summary>One session writes a and b and reads twice. The answers take the way from a node to the file.</summary>
    [Theory]
    [InlineData("b", 0)]
    [InlineData("a", 1)]
    public void The_judge_of_sessions_reads_what_a_test_of_sessions_keeps(string lastRead, int exit)
    {
        var form = AlgorithmIndex.Catalogue.Find("sessions");
        var load = new ScenarioLoad(form, form.Test.Family!.With([]), new Dictionary<string, int>());
        Assert.Null(load.Guarantee); // Sessions do not promise linearizability.

        var client = Coordinator.At(new NodeId("n1"));
        (bool IsWrite, string Value)[] steps = [(true, "a"), (true, "b"), (false, "b"), (false, lastRead)];
        var operations = steps.Select((step, i) =>
        {
            var asked = new Invoke(i + 1, new QuorumCommand("x", step.IsWrite ? step.Value : null, new QuorumLevel(1, 1)));
            var reply = new QuorumReply(Copy.None with { Value = step.Value }, [], step.IsWrite);
            var told = load.Tell(client, asked, new OperationResult(Outcome.Ok, reply, ""));
            return new HistoryOperation(
                client, i + 1, load.CommandOf(client, asked), 2 * i, (2 * i) + 1, Outcome.Ok, load.Judged!.Read(told.Judged!));
        });

        var path = Path.GetTempFileName();
        try
        {
            HistoryFile.Save(path, new History([.. operations]));
            var judge = new SessionsJudge();
            var verdict = PlainCommand.Judge(judge, path, HistoryFile.LoadPlain(path, judge), new PlainOptions());
            Assert.Equal(exit, verdict.Kind.ToExitCode());
        }
        finally
        {
            File.Delete(path);
        }
    }
}
