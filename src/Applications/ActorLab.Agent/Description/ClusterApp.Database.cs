namespace ActorLab.Agent;

// What a description says of its database and its read models.
public abstract partial class ClusterApp
{
    private const string SqlQueries = "akka.persistence.query.journal.sql";

    private readonly List<Func<Task>> _setUps = [];
    private bool _needsPostgres;

    /// <summary>
    /// The connection string of a database in the lab's own PostgreSQL, from a seed and on processes. Pass it to the program as it is, with
    /// <see cref="NodeGroup.WithEnvironment"/> or <see cref="NodeGroup.WithArguments"/>. The lab then insists on <c>--store postgres</c>.
    /// </summary>
    /// <param name="database">Any name. The database is created when it is first opened.</param>
    protected string Postgres(string database)
    {
        _needsPostgres = true;
        var address = PostgresAddress.OfProcess ?? PostgresAddress.Placeholder;
        return PostgresAddress.ConnectionTo(address, database, PostgresAddress.ProgramsUser);
    }

    /// <summary>Fills the lab's PostgreSQL before any node starts. Every run then begins with a copy of that data.</summary>
    /// <param name="setUp">Connects with what <see cref="Postgres"/> returns.</param>
    protected void SetUpDatabase(Func<Task> setUp)
    {
        _needsPostgres = true;
        _setUps.Add(setUp);
    }

    /// <summary>Claims that, after the healing, a read model has each event with a tag exactly once.</summary>
    /// <typeparam name="TEvent">The events that it applies. Others are ignored.</typeparam>
    /// <typeparam name="TKey">What the read model keeps of an event.</typeparam>
    /// <param name="claim">The judge's name in the report.</param>
    /// <param name="tag">As for <c>CurrentEventsByTag</c>.</param>
    /// <param name="key">Picks that from an event.</param>
    /// <param name="applied">Returns the key of every event that the read model has applied, as often as it has.</param>
    /// <param name="plugin">The query plug-in, if it is not that of Akka.Persistence.Sql.</param>
    protected void ReadModelByTag<TEvent, TKey>(
        string claim, string tag, Func<TEvent, TKey> key, Func<AppNode, Task<TKey[]>> applied, string plugin = SqlQueries)
        where TKey : notnull =>
        ReadModel(claim, node => StoredEvents.WithTag(node.System, plugin, tag), key, applied);

    /// <summary>Like <see cref="ReadModelByTag"/>, for the events of some persistence ids.</summary>
    protected void ReadModelById<TEvent, TKey>(
        string claim, string[] persistenceIds, Func<TEvent, TKey> key, Func<AppNode, Task<TKey[]>> applied, string plugin = SqlQueries)
        where TKey : notnull =>
        ReadModel(claim, node => StoredEvents.Of(node.System, plugin, persistenceIds), key, applied);

    /// <returns>Why it failed, as a sentence; null if it did not.</returns>
    internal async Task<string?> RunSetUp()
    {
        try
        {
            foreach (var setUp in _setUps)
            {
                await setUp();
            }

            return null;
        }
        catch (Exception e)
        {
            return $"{nameof(SetUpDatabase)} of {GetType().Name} threw {e.GetType().Name}: {e.Message.Split('\n')[0].TrimEnd('.')}.";
        }
    }

    private void ReadModel<TEvent, TKey>(
        string claim, Func<AppNode, Task<List<object>>> events, Func<TEvent, TKey> key, Func<AppNode, Task<TKey[]>> applied)
        where TKey : notnull =>
        Add(new(claim, WorkloadKind.Check), async (node, _) =>
        {
            var stored = await events(node);
            return ReadModels.Compare([.. stored.OfType<TEvent>().Select(key)], await applied(node));
        });
}
