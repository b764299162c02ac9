using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Lab;

namespace ActorLab.Tests.Applications;

public sealed class AppWorkloadTests
{
    [Fact]
    public async Task Each_kind_of_write_that_has_succeeded_is_tried_again_after_the_healing()
    {
        WorkloadManifest[] kinds = [new("set", WorkloadKind.Set), new("pay", WorkloadKind.Operation), new("idle", WorkloadKind.Counter)];
        var workload = new AppWorkload(new Application("app", new AppRequest([]), [new("app.dll", 1, [], [], [])]) { Workloads = kinds });
        var clients = new RunClients((node, _, _) => Task.FromResult(new NodeAnswer(node.Name, NodeAnswer.Done, null)), workload, 1);
        var calls = Enumerable.Range(0, 50).Select(number => workload.Next(workload.Clients[0], number, number, 1));
        foreach (var call in calls.Where(call => NameOf(call) != "idle"))
        {
            await clients.Send(call, CancellationToken.None);
        }

        Assert.Equal(["set", "pay"], workload.WritesLike(clients.ToHistory()).Select(write => NameOf(write(0))));
    }

    private static string NameOf(Call call) => ((OperationOrder)call.Request.Body!).Workload;
}
