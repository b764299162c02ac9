using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Cluster.Crdt;

/// <summary>An update of one value, or else a read. Without a node, it goes to the first that runs.</summary>
public sealed record ReplicaRequest(string? Node, string Type, string Name, Consistency Consistency, CrdtCall? Update);

/// <summary>One command for each shared type of Akka's replicator, on processes and in a browser alike.</summary>
/// <param name="replicas">How many nodes there are.</param>
/// <param name="ask">Takes a request to a node's <see cref="CrdtStore"/>.</param>
public sealed class ReplicaCommands(Func<int> replicas, Func<ReplicaRequest, CancellationToken, Task<CrdtAnswer>> ask)
{
    public IEnumerable<Command> All => CrdtOperations.All.Select(kind => FormSyntax.Operation(CrdtScenario.Name, kind) with
    {
        GoesOn = "An update that has reached its replica stays, and still spreads to the others.",
        Handler = async (c, stopped) => Show(c, await ask(RequestOf(kind, c), stopped).ConfigureAwait(false)),
    });

    private static void Show(CommandContext c, CrdtAnswer answer)
    {
        if (!answer.Done)
        {
            throw new CommandFailed(answer.Sentence);
        }

        c.Line(CrdtOperations.TextOf(answer.Value));
        if (answer.Sentence != "")
        {
            c.Line(answer.Sentence, Tone.Warn);
        }
    }

    private ReplicaRequest RequestOf(OperationKind kind, CommandContext c)
    {
        var verb = c.Text("verb");
        if (CrdtOperations.MistakeIn(kind.Name, verb, c.Has) is { } mistake)
        {
            throw new BadInput(mistake);
        }

        var reads = verb == CrdtOperations.Show;
        var consistency = Checked(c, reads ? "read" : "write");
        var update = reads ? null : new CrdtCall(
            verb, Given("key"), Given("by") ?? Given("element") ?? Given("value"), consistency.Text, Durations.Format(consistency.Timeout));
        return new ReplicaRequest(c.NodeOrNull("node"), kind.Name, c.Text("name"), consistency, update);

        string? Given(string name) => OperationSyntax.Arguments(kind, c).GetValueOrDefault(name);
    }

    /// <exception cref="BadInput">There is no such consistency, or there are fewer replicas.</exception>
    private Consistency Checked(CommandContext c, string name)
    {
        try
        {
            return Consistency.Parse(c.TextOrNull(name), Durations.Format(c.Duration("timeout")), replicas());
        }
        catch (FormatException e)
        {
            throw new BadInput(e.Message);
        }
    }
}
