using System.Data.Common;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>An event or a snapshot, as the application's serializer wrote it.</summary>
internal sealed record StoredPayload(int Serializer, string Manifest, byte[] Bytes);

/// <summary>One replaced store's way to the tables in which the lab keeps events and snapshots.</summary>
/// <param name="system">Has the serializers.</param>
/// <param name="section">The store's settings.</param>
internal sealed class StoreTables(ExtendedActorSystem system, Config section)
{
    public const string KeySetting = "actorlab-store";

    /// <summary>See <see cref="PluginClass.MaxPayloadIn"/>.</summary>
    public const string MaxPayloadSetting = "actorlab-max-payload";

    /// <summary>In the order in which <see cref="Deserialize"/> reads them.</summary>
    public const string PayloadColumns = "serializer, manifest, payload";

    /// <summary>The settings with which plug-ins say where in a database their data is.</summary>
    private static readonly string[] Places = ["database", "schema-name", "table-name", "collection", "container-name", "key-prefix"];

    private readonly Lock _gate = new();
    private Task _last = Task.CompletedTask;

    public LabDatabase Database { get; } = LabStores.Find().Tables;

    /// <summary>The value of the column <c>store</c> in this store's rows.</summary>
    public string Key { get; } = section.GetString(KeySetting);

    /// <summary>Stores that would have shared their data get the same key. One without a connection string is known by its path.</summary>
    public static string KeyOf(string path, Config section)
    {
        var database = ConnectionStrings.DatabaseOf(TextAt(section, "connection-string") + TextAt(section, "configuration-string"));
        var places = Places.Select(setting => TextAt(section, setting));
        return ConnectionStrings.Hash(string.Join('\n', places.Prepend(database.Length > 0 ? database : path)));
    }

    /// <summary>A deleted event stays, marked, because the highest sequence number must not go back.</summary>
    public static void Create(LabDatabase database)
    {
        var (counter, bytes) = database.Schema is null ? ("integer", "blob") : ("bigserial", "bytea");
        var common = $"store text, id text, number bigint, ticks bigint, serializer integer, manifest text, payload {bytes}";
        database.Define($"""
            create table if not exists events (
                ordering {counter} primary key, {common}, writer text, event_manifest text, deleted integer, unique (store, id, number));
            create table if not exists tags (store text, tag text, id text, number bigint, primary key (store, tag, id, number));
            create table if not exists snapshots ({common}, primary key (store, id, number))
            """);
    }

    /// <summary>Off the actor's thread, and after all earlier work, so that a recovery sees the writes before it.</summary>
    public Task<T> InOrder<T>(Func<SqlSession, T> work)
    {
        lock (_gate)
        {
            var next = _last.ContinueWith(
                _ =>
                {
                    using var session = Database.Open();
                    return work(session);
                },
                TaskScheduler.Default);
            _last = next;
            return next;
        }
    }

    /// <exception cref="InvalidOperationException">The replaced store's database would refuse so many bytes.</exception>
    public StoredPayload Serialize(object value) => Serialization.WithTransport(system, () =>
    {
        var usual = TextAt(section, "serializer") is { Length: > 0 } name ? name : null;
        var serializer = system.Serialization.FindSerializerForType(value.GetType(), usual);
        var bytes = serializer.ToBinary(value);
        if (section.GetInt(MaxPayloadSetting, int.MaxValue) is var max && bytes.Length > max)
        {
            throw new InvalidOperationException($"{value.GetType().Name} has {bytes.Length} bytes, and your store takes at most {max}.");
        }

        return new StoredPayload(serializer.Identifier, Serialization.ManifestFor(serializer, value) ?? "", bytes);
    });

    /// <param name="row">Begins with <see cref="PayloadColumns"/>.</param>
    public object Deserialize(DbDataReader row) => system.Serialization.Deserialize((byte[])row[2], row.GetInt32(0), row.GetString(1));
}
