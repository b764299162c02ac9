using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary><c>client</c>: single operations of a description, and the check of its whole history.</summary>
/// <param name="reach">Brings the run to the moment at which a command is typed.</param>
internal sealed class ClientCommands(Func<DescribedClients> reach)
{
    /// <summary>The numbers that the clients draw are smaller.</summary>
    private const long FirstNumber = 1_000_000_000;

    private static readonly Parameter Key = Parameter.Text("key", "a workload's name and a number, such as account-0", 200);
    private static readonly Parameter Node = Parameter.Node("node", "where to ask; the first node that serves if omitted").AsSwitch();

    public Palette Palette => new("client", "Send one of the description's operations, or check the whole history.",
    [
        Sending("client read account-0", "Reads a counter, a set or a register.", Read, Key),
        Sending(
            "client write account-0 5", "Adds a number to a counter or a set, or writes it to a register.", Write,
            Key, Parameter.Integer("value", "the amount, the element or the new value").Between(1, FirstNumber)),
        Sending("client call visit", "Calls an Operation of the description.", Invoke, Parameter.Text("name", "as it was declared", 200)),
        FaultSyntax.Of("client finish", "Ends all faults, restarts the nodes that are down, and checks the history as lab simulate does.")
            with { Handler = (c, _) => Finish(c) },
    ]);

    private static Call Read(AppWorkload workload, Address client, CommandContext c) =>
        AppWorkload.Read(client, WorkloadOf(workload, c.Text("key")), c.Text("key"), isFinal: false);

    private static Call Write(AppWorkload workload, Address client, CommandContext c) =>
        AppWorkload.Write(client, WorkloadOf(workload, c.Text("key")), c.Text("key"), c.Integer("value"));

    private static Call Invoke(AppWorkload workload, Address client, CommandContext c)
    {
        var names = workload.Application.Workloads.Where(known => known.Kind == WorkloadKind.Operation).Select(known => known.Name);
        return names.Contains(c.Text("name"))
            ? workload.Own(client, c.Text("name"), FirstNumber + workload.OwnCalls)
            : throw new BadInput(Suggest.Unknown("operation", c.Text("name"), names));
    }

    private static WorkloadManifest WorkloadOf(AppWorkload workload, string key)
    {
        var keyed = workload.Application.Workloads
            .Where(known => known.Kind is WorkloadKind.Counter or WorkloadKind.Set or WorkloadKind.Register);
        return keyed.FirstOrDefault(known => AppWorkload.KeysOf(known).Contains(key))
            ?? throw new BadInput(Suggest.Unknown("key", key, keyed.SelectMany(AppWorkload.KeysOf)));
    }

    private DescribedClients ReachSending() => reach() switch
    {
        { Phase: ClientsPhase.Sending } clients => clients,
        { Phase: ClientsPhase.Waiting } => throw new CommandFailed("The clients have not begun: they wait until the nodes serve."),
        _ => throw new CommandFailed("The clients have finished: go back in time, or start the run again."),
    };

    private Command Sending(
        string example, string description, Func<AppWorkload, Address, CommandContext, Call> make, params Parameter[] parameters)
    {
        return FaultSyntax.Of(example, description, [.. parameters, Node]) with { Handler = (c, _) => Send(c) };

        async Task Send(CommandContext c)
        {
            var clients = ReachSending();
            var wanted = c.NodeOrNull("node");
            var client = clients.Workload!.Clients.Cast<Address?>()
                .FirstOrDefault(known => wanted is null ? clients.Nodes.Serves(known!.Value.Node) : known!.Value.Node.Name == wanted)
                ?? throw new CommandFailed(wanted is null ? "No node serves." : $"{wanted} has no clients.");
            var ended = await clients.Send(make(clients.Workload, client, c)).ConfigureAwait(false);
            if (ended.Outcome != Outcome.Ok)
            {
                throw new CommandFailed(ended.Outcome == Outcome.Unknown ? $"{ended.Reason} It may still take effect." : ended.Reason);
            }

            var answer = ended.Reply switch { null => "done", JsonNode json => json.ToJsonString(), var other => RecordWords.Of(other) };
            c.Line(Cell.Strong(client.Node.Name), $" answers: {SafeText.Shorten(answer, 400)}");
        }
    }

    private async Task Finish(CommandContext c)
    {
        var verdicts = await ReachSending().Finish().ConfigureAwait(false);
        VerdictTable.Show(c, verdicts, ClusterMoment.NameOf);
    }
}
