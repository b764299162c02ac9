using System.Collections.Immutable;
using System.Reflection;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Sql.Journal;

namespace ActorLab.Agent;

/// <summary>The application's own SQL journal, under <see cref="JournalFaults"/>.</summary>
internal abstract class FaultySqlJournal(Config config) : SqlWriteJournal(config)
{
    private readonly string _section = Context.Self.Path.Name;

    private FaultyCalls Calls => field ??= new FaultyCalls(this, typeof(SqlWriteJournal), _section);

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        Calls.ReadHighest(persistenceId, fromSequenceNr, cancellationToken);

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken) => Calls.Write(messages, cancellationToken);

    internal sealed class WithTokens(Config config) : FaultySqlJournal(config);
}

/// <summary>Akka's in-memory journal, under <see cref="JournalFaults"/>.</summary>
internal abstract class FaultyMemoryJournal : MemoryJournal
{
    private readonly string _section = Context.Self.Path.Name;
    private bool _hasWarned;

    private FaultyCalls Calls => field ??= new FaultyCalls(this, typeof(MemoryJournal), _section);

    public override Task<long> ReadHighestSequenceNrAsync(string persistenceId, long fromSequenceNr, CancellationToken cancellationToken) =>
        Calls.ReadHighest(persistenceId, fromSequenceNr, cancellationToken);

    protected override Task<IImmutableList<Exception>> WriteMessagesAsync(
        IEnumerable<AtomicWrite> messages, CancellationToken cancellationToken)
    {
        if (!_hasWarned)
        {
            _hasWarned = true;
            LabStores.WarnOfLocalJournal();
        }

        return Calls.Write(messages, cancellationToken);
    }

    internal sealed class WithTokens : FaultyMemoryJournal;
}

/// <summary>Calls a journal's base class under the faults. <c>base.</c> would fit only the versions that take a token.</summary>
internal sealed class FaultyCalls(AsyncWriteJournal journal, Type original, string section)
{
    private readonly JournalFaults _faults = LabStores.Find().Faults;
    private readonly Delegate _write = BaseMethod(journal, original, "WriteMessagesAsync");
    private readonly Delegate _read = BaseMethod(journal, original, nameof(journal.ReadHighestSequenceNrAsync));

    public Task<IImmutableList<Exception>> Write(IEnumerable<AtomicWrite> messages, CancellationToken token) => _faults.Write(
        section, [.. messages.Select(one => one.PersistenceId)],
        () => _write is Func<IEnumerable<AtomicWrite>, CancellationToken, Task<IImmutableList<Exception>>> write
            ? write(messages, token)
            : ((Func<IEnumerable<AtomicWrite>, Task<IImmutableList<Exception>>>)_write)(messages));

    public Task<long> ReadHighest(string id, long from, CancellationToken token) => _faults.Read(() =>
        _read is Func<string, long, CancellationToken, Task<long>> read
            ? read(id, from, token)
            : ((Func<string, long, Task<long>>)_read)(id, from));

    /// <summary>A delegate that is made from a method's address calls that method, and not its override.</summary>
    private static Delegate BaseMethod(object journal, Type original, string name)
    {
        var method = original.GetMethod(name, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)!;
        var type = System.Linq.Expressions.Expression.GetFuncType([.. StoreClasses.ParametersOf(method), method.ReturnType]);
        return (Delegate)Activator.CreateInstance(type, journal, method.MethodHandle.GetFunctionPointer())!;
    }
}
