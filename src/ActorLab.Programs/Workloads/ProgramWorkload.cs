using System.Text.Json.Nodes;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Programs;

/// <summary>One of Maelstrom's workloads, for one run: what its clients ask, and who judges the answers. Safe for any thread.</summary>
internal abstract class ProgramWorkload(WorkloadOptions options) : IWorkload
{
    /// <summary>An answer did not have the fields that it must have. The sentence quotes it, and says what was expected.</summary>
    public event Action<string>? Malformed;

    public WorkloadOptions Options => options;

    /// <summary>One for each client, such as <c>n0/c3</c>. The first numbers are those of the clients that send <c>init</c>.</summary>
    public Seq<Address> Clients { get; } =
    [
        .. Enumerable.Range(0, options.Concurrency)
            .Select(i => new Address(options.Nodes[i % options.Nodes.Count], $"c{options.Nodes.Count + i}")),
    ];

    public TimeSpan Think => TimeSpan.Zero;

    public TimeSpan Backoff => TimeSpan.Zero;

    /// <summary>How long a client waits for an answer.</summary>
    public virtual TimeSpan Patience => TimeSpan.FromSeconds(5);

    /// <summary>What the nodes must do, as a sentence.</summary>
    public abstract string Promise { get; }

    /// <summary>All that reads the clients' history.</summary>
    public abstract Seq<JudgeOfRun> Judges { get; }

    /// <summary>The final phase, after healing.</summary>
    public virtual QuietEnd End => new(Patience, TimeSpan.Zero, null);

    /// <summary>The name of a finding that Maelstrom would not have made.</summary>
    public static string Beyond(string name) => $"{name} (beyond Maelstrom)";

    /// <summary>What a node gets after <c>init</c> and before any operation, at each of its starts; null for nothing.</summary>
    public virtual JsonObject? SetUpFor(NodeId node) => null;

    /// <summary>
    /// The request's path is the client's name, and its body a <see cref="JsonObject"/> without <c>msg_id</c>. Every answer, an error too,
    /// comes to <see cref="Call.Read"/> as a <see cref="JsonObject"/>.
    /// </summary>
    public abstract Call Next(Address client, long number, int seed, int users);

    protected void Complain(string sentence) => Malformed?.Invoke(sentence);
}
