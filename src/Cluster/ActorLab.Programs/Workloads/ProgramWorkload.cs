using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>One of Maelstrom's workloads, for one run: what its clients ask, and who judges the answers. Safe for any thread.</summary>
public abstract class ProgramWorkload(WorkloadOptions options) : IWorkload
{
    /// <summary>How long the nodes have between the healing and the final reads.</summary>
    protected static readonly TimeSpan UsualSettle = TimeSpan.FromSeconds(10);

    private readonly Random _dice = new((int)(options.Seed ^ (options.Seed >> 32)));

    /// <summary>An answer did not have the fields that it must have. The sentence quotes it, and says what was expected.</summary>
    public event Action<string>? Malformed;

    public WorkloadOptions Options => options;

    /// <summary>Guarded by <see cref="Gate"/>.</summary>
    public ClientRoster Roster { get; } = new(options);

    /// <summary>One for each client, such as <c>n0/c3</c>. It also stands for that client's successors.</summary>
    public Seq<Address> Clients => Roster.First;

    public TimeSpan Think => TimeSpan.Zero;

    public TimeSpan Backoff => TimeSpan.Zero;

    /// <summary>How long a client waits for an answer.</summary>
    public virtual TimeSpan Patience => TimeSpan.FromSeconds(5);

    /// <summary>What the nodes must do, as a sentence.</summary>
    public abstract string Promise { get; }

    /// <summary>All that reads the clients' history.</summary>
    public Seq<JudgeOfRun> Judges => ProgramJudges.Of(this);

    /// <summary>What Maelstrom judges under <c>:workload</c>.</summary>
    public abstract Claim Claim { get; }

    /// <summary>What Maelstrom lets pass.</summary>
    public virtual Seq<Claim> Stricter => [];

    /// <summary>Guards all that a workload remembers.</summary>
    protected Lock Gate { get; } = new();

    /// <summary>The final phase, after healing.</summary>
    public virtual QuietEnd End => new(Patience, TimeSpan.Zero, null);

    /// <summary>The name of a finding that Maelstrom would not have made.</summary>
    public static string Beyond(string name) => $"{name} (beyond Maelstrom)";

    public static bool IsBeyond(string finding) => finding.EndsWith(Beyond(""), StringComparison.Ordinal);

    /// <summary>What a node gets after <c>init</c> and before any operation, at each of its starts; null for nothing.</summary>
    public virtual JsonObject? SetUpFor(NodeId node) => null;

    /// <summary>
    /// The request's path is the client's name, and its body a <see cref="JsonObject"/> without <c>msg_id</c>. Every answer, an error too,
    /// comes to <see cref="Call.Read"/> as a <see cref="JsonObject"/>.
    /// </summary>
    /// <remarks>
    /// Clients share keys and values, so all draw from one sequence, which <see cref="WorkloadOptions.Seed"/> fixes. With a sequence for
    /// each, a client that had to wait would fall behind, and work on keys that the others have left.
    /// </remarks>
    public Call Next(Address client, long number, int seed, int users)
    {
        lock (Gate)
        {
            return Draw(Roster.Current(client), _dice);
        }
    }

    public void Note(HistoryOperation operation)
    {
        if (ReplacesClients && OutcomeOf(operation) == Outcome.Unknown)
        {
            lock (Gate)
            {
                Roster.Replace(operation.Client);
            }
        }
    }

    /// <summary>The operation's <c>:f</c> in a history.</summary>
    public virtual string FunctionOf(object command) => ((PlainCall)command).F;

    /// <summary>An operation that changes nothing has failed, whatever the error, and also if no answer comes.</summary>
    public Outcome OutcomeOf(HistoryOperation operation) =>
        operation is { Outcome: Outcome.Unknown, Reply: not MalformedAnswer } && IsHarmless(FunctionOf(operation.Command))
            ? Outcome.Failed
            : operation.Outcome;

    /// <summary>Called under <see cref="Gate"/>.</summary>
    protected abstract Call Draw(Address client, Random dice);

    protected virtual bool IsHarmless(string function) => false;

    /// <summary>Whether an error's code can say that nothing happened.</summary>
    protected virtual bool TrustsErrors => true;

    /// <summary>Whether a client gives way to a new one after an operation of unknown outcome.</summary>
    protected virtual bool ReplacesClients => true;

    protected void Complain(string sentence) => Malformed?.Invoke(sentence);

    /// <summary>A request whose answer has no field of its own.</summary>
    protected Call Ask(Address client, object command, JsonObject body, Func<CallEnd> done) =>
        Ask(client, command, body, null, _ => done());

    /// <param name="client">Who asks.</param>
    /// <param name="command">For the history.</param>
    /// <param name="body">The request.</param>
    /// <param name="field">The one field of the answer.</param>
    /// <param name="done">Reads that field, with <see cref="Answers"/>.</param>
    protected Call Ask(Address client, object command, JsonObject body, AnswerField? field, Func<JsonElement, CallEnd> done)
    {
        var type = (string)body["type"]!;
        return new Call(client, command, new NodeRequest(client.Role, body, Patience), answer =>
        {
            try
            {
                if (ErrorAnswer.Of(answer.Body) is not { } error)
                {
                    return done(Answers.FieldOf(answer.Body, type, field));
                }

                var hasFailed = (TrustsErrors && error.IsDefinite) || IsHarmless(FunctionOf(command));
                return new CallEnd(hasFailed ? Outcome.Failed : Outcome.Unknown, error, $"{answer.Node} answered {type} with {error}.");
            }
            catch (Exception e) when (e is FormatException or InvalidOperationException or ArgumentException or JsonException)
            {
                var sentence = Answers.Complaint(answer, type, field, e is FormatException ? e.Message : Answers.Unreadable);
                Complain(sentence);
                return new CallEnd(Outcome.Unknown, MalformedAnswer.Instance, sentence);
            }
        });
    }

    /// <summary>A final phase in which each client reads once more.</summary>
    protected QuietEnd FinalReads(Func<Address, Call> read) =>
        new(Patience, UsualSettle, (send, _) => Task.WhenAll(Clients.Select(client => send(read(Current(client))))));

    private Address Current(Address client)
    {
        lock (Gate)
        {
            return Roster.Current(client);
        }
    }
}
