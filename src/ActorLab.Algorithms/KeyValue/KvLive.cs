using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>What the algorithms that replicate the store have in common on the live page.</summary>
internal static class KvLive
{
    /// <summary>The load moves on to a new key after this many commands, which keeps each search for a linearization short.</summary>
    private const int CommandsPerKey = 100;

    private const int MaxWord = 7;

    public static LiveForm Form { get; } = new()
    {
        Describe = Describe,
        Load = (n, _) => (n % 4) switch
        {
            0 => $"put load{n / CommandsPerKey} {n}",
            2 => $"append load{n / CommandsPerKey} +{n}",
            _ => $"get load{n / CommandsPerKey}",
        } + " --timeout 2s", // so that the users behind a cut are soon seen to be refused
    };

    public static string? Describe(object value) => value switch
    {
        LogCommand.Operation operation => Describe(operation.Command) ?? operation.Command.GetType().Name,
        LogCommand.NoOp => "no-op",
        LogCommand.OpenSession open => $"open a session for {open.Client}",
        LogCommand.Configure members => $"members {string.Join(", ", members.Voters)}",
        KvCommand.Get get => $"get {Short(get.Key)}",
        KvCommand.Put put => $"put {Short(put.Key)} {Short(put.Value)}",
        KvCommand.Append append => $"append {Short(append.Key)} {Short(append.Value)}",
        KvCommand.Delete delete => $"delete {Short(delete.Key)}",
        KvCommand.CompareAndSet cas => $"cas {Short(cas.Key)} {Short(cas.Value)}",
        KvCommand.Transact => "transaction",
        KvReply.Found found => Short(found.Value),
        KvReply.Missing or KvReply.Deleted { Existed: false } => "no such key",
        KvReply.Deleted => "deleted",
        KvReply.Differs { Actual: var actual } => actual is null ? "not set: there is no such key" : $"not set: it is {Short(actual)}",
        StoreMessage.Request request => Describe(request.Command),
        KvReply.Page page => Counted.Of(page.Pairs.Count, "key"),
        KvReply.Transacted done => $"revision {done.Revision}",
        KvReply.Done or KvReply.Appended => "done",
        _ => null,
    };

    private static string Short(string text) => SafeText.Shorten(text, 48);

    /// <summary>A command for a cell of a log: the value that it puts, or else its verb.</summary>
    internal static string WordFor(LogCommand command) => command switch
    {
        LogCommand.Operation { Command: KvCommand.Put put } => SafeText.Shorten(put.Value, MaxWord),
        _ => SafeText.Shorten(Brief(command).Split(' ')[0], MaxWord),
    };

    /// <summary>A command for a box in a figure.</summary>
    internal static string Brief(LogCommand command) =>
        command is LogCommand.OpenSession ? "session" : SafeText.Shorten(Describe(command) ?? command.GetType().Name, 11);
}
