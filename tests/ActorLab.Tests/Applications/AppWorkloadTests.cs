using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Controller;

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

    [Fact]
    public void An_operation_of_one_program_goes_only_to_its_nodes()
    {
        ProgramManifest[] nodes = [new("/a/web.dll", 1, [], [], []), new("/b/api.dll", 1, [], [], [])];
        WorkloadManifest[] kinds = [new("page", WorkloadKind.Operation) { Program = "web.dll" }, new("any", WorkloadKind.Operation)];
        var workload = new AppWorkload(new Application("app", new AppRequest([]), nodes) { Workloads = kinds });
        var asked = workload.Clients.Select(
            client => string.Join(
                ' ', Enumerable.Range(0, 50).Select(one => NameOf(workload.Next(client, one, one, 1))).Distinct().Order()));

        Assert.Equal(["any page", "any"], asked);
    }

    [Fact]
    public void With_a_check_of_each_call_the_number_of_a_call_and_the_next_one_are_free_as_its_keys()
    {
        WorkloadManifest[] kinds = [new("pay", WorkloadKind.Operation) { HasCheckedCalls = true }, new("ask", WorkloadKind.Operation)];
        var workload = new AppWorkload(new Application("app", new AppRequest([]), [new("app.dll", 1, [], [], [])]) { Workloads = kinds });
        var calls = Enumerable.Range(0, 4).Select(number => workload.Next(workload.Clients[0], number, number, 1));

        Assert.Equal([102, 104, 106, 108], calls.Select(call => ((OperationOrder)call.Request.Body!).Value));
    }

    private static string NameOf(Call call) => ((OperationOrder)call.Request.Body!).Workload;
}
