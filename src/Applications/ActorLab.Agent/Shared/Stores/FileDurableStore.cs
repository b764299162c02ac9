using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Akka.Actor;
using Akka.Configuration;
using Akka.DistributedData.Durable;
using Akka.Event;
using Akka.Serialization;

#if CLUSTER
namespace ActorLab.Cluster;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// A store for the durable keys of Distributed Data, which takes the place of Akka's LMDB store and reads the same settings. LMDB is native
/// code, so a simulation could neither redirect its files nor cut its power. Here each key is a file in a folder for its replicator, below
/// <c>lmdb.dir</c>. A new value is synced before it replaces the old one, so a loss of power leaves one of the two.
/// </summary>
public sealed class FileDurableStore : UntypedActor, IWithTimers
{
    /// <summary>A key beside <c>dir</c>: whether each actor system begins without the data of those before it.</summary>
    public const string BeginsEmpty = "actorlab-begins-empty";

    private const string Extension = ".entry";

    private static readonly ConditionalWeakTable<ActorSystem, object?> Crashed = [];

    private readonly Dictionary<string, DurableDataEnvelope> _pending = [];
    private readonly Serializer _serializer;
    private readonly string _folder;
    private readonly long _mapSize;

    /// <summary>The length of each stored value. LMDB needs more than their sum, so a write that fails here fails there too.</summary>
    private readonly Dictionary<string, int> _lengths = [];
    private long _used;

    /// <summary>Zero if a value is written before it is acknowledged.</summary>
    private readonly TimeSpan _writeBehind;

    /// <param name="durable">A replicator's section <c>durable</c>.</param>
    public FileDurableStore(Config durable)
    {
        const string interval = "lmdb.write-behind-interval";
        _serializer = Context.System.Serialization.FindSerializerForType(typeof(DurableDataEnvelope));
        _folder = Path.Combine(durable.GetString("lmdb.dir"), $"{Context.System.Name}-{Self.Path.Parent.Name}");
        if (durable.GetBoolean($"lmdb.{BeginsEmpty}"))
        {
            _folder += $"-{Akka.Remote.AddressUidExtension.Uid(Context.System)}";
        }

        _mapSize = durable.GetByteSize("lmdb.map-size", null) ?? long.MaxValue;
        var isOff = durable.GetString(interval, "off").ToLowerInvariant() is "off" or "false" or "no";
        _writeBehind = isOff ? TimeSpan.Zero : durable.GetTimeSpan(interval);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>
    /// Whether LMDB would not find its data after a restart. If its folder ends with "ddata", as the default one does, Akka adds the node's
    /// port to the name, and port 0 is another one at each start.
    /// </summary>
    /// <param name="own">A program's own settings.</param>
    /// <param name="lmdb">The path of a section <c>lmdb</c>. Sharding takes what it lacks from that of Distributed Data.</param>
    public static bool IsLostAtRestart(Config own, string lmdb)
    {
        const string tcp = "akka.remote.dot-netty.tcp", usualName = "ddata";
        var folder = own.GetString($"{lmdb}.dir", own.GetString("akka.cluster.distributed-data.durable.lmdb.dir", usualName));
        return own.GetString($"{tcp}.port", "") == "0" && own.GetString($"{tcp}.public-port", "0") == "0"
            && folder.EndsWith(usualName, StringComparison.Ordinal);
    }

    /// <summary>A spec imitates a crash by stopping the actors. Writes that are waiting or come later must be lost anyway.</summary>
    public static void LosePendingWrites(ActorSystem system) => Crashed.AddOrUpdate(system, null);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case LoadAll:
                Sender.Tell(new LoadData(ReadAll()));
                Sender.Tell(LoadAllCompleted.Instance);
                break;
            case Store when Crashed.TryGetValue(Context.System, out _):
                break;
            case Store store when _writeBehind == TimeSpan.Zero:
                WriteAndReply(store);
                break;
            case Store store:
                WriteLater(store);
                break;
            case WriteBehind:
                WritePending();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        if (!Crashed.TryGetValue(Context.System, out _))
        {
            WritePending();
        }
    }

    private void WriteAndReply(Store store)
    {
        bool isWritten;
        try
        {
            isWritten = TryWrite(store.Key, store.Data);
        }
        catch (Exception)
        {
            store.Reply?.ReplyTo.Tell(store.Reply.FailureMessage);
            throw;
        }

        store.Reply?.ReplyTo.Tell(isWritten ? store.Reply.SuccessMessage : store.Reply.FailureMessage);
    }

    /// <summary>
    /// A crash must lose what it would lose in production. In Akka's store (1.5.75), a write starts the timer only if another one is
    /// pending, and starts it again if it is running. So a lone write waits for the next, and a steady stream waits for a pause.
    /// </summary>
    private void WriteLater(Store store)
    {
        if (_pending.Count > 0)
        {
            Timers.StartSingleTimer(WriteBehind.Instance, WriteBehind.Instance, _writeBehind);
        }

        _pending[store.Key] = store.Data;
        store.Reply?.ReplyTo.Tell(store.Reply.SuccessMessage);
    }

    private void WritePending()
    {
        foreach (var (key, data) in _pending)
        {
            TryWrite(key, data);
        }

        _pending.Clear();
    }

    /// <returns>False if the map is full.</returns>
    private bool TryWrite(string key, DurableDataEnvelope data)
    {
        var bytes = _serializer.ToBinary(data);
        var growth = bytes.Length - _lengths.GetValueOrDefault(key);
        if (growth > 0 && _used + growth > _mapSize)
        {
            Context.GetLogger().Error("Failed to store [{Key}]: the durable data would exceed lmdb.map-size, {Size} bytes.", key, _mapSize);
            return false;
        }

        Write(key, bytes);
        NoteLength(key, bytes.Length);
        return true;
    }

    private void NoteLength(string key, int length)
    {
        _used += length - _lengths.GetValueOrDefault(key);
        _lengths[key] = length;
    }

    private void Write(string key, byte[] bytes)
    {
        // A key may have any length and any characters, which a file's name may not.
        var path = Path.Combine(_folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key))) + Extension);
        var draft = $"{path}.new";
        using (var file = new FileStream(draft, FileMode.Create, FileAccess.Write))
        using (var writer = new BinaryWriter(file))
        {
            writer.Write(key);
            writer.Write(bytes.Length);
            writer.Write(bytes);
            file.Flush(flushToDisk: true);
        }

        File.Move(draft, path, overwrite: true);
#if CLUSTER
        // The agent leaves this out: its nodes lose power only in a simulation, where a name needs no sync.
        if (!OperatingSystem.IsWindows())
        {
            FolderSync.Flush(_folder);
        }
#endif
    }

    /// <exception cref="LoadFailedException">Makes the replicator stop, so that it does not go on without its data.</exception>
    private ImmutableDictionary<string, DurableDataEnvelope> ReadAll()
    {
        var place = _folder;
        try
        {
            Directory.CreateDirectory(_folder);
            var manifest = Serialization.ManifestFor(_serializer, new DurableDataEnvelope(Akka.DistributedData.GCounter.Empty));
            var entries = ImmutableDictionary.CreateBuilder<string, DurableDataEnvelope>();
            foreach (var path in Directory.GetFiles(_folder, $"*{Extension}").Order(StringComparer.Ordinal))
            {
                place = path;
                using var reader = new BinaryReader(File.OpenRead(path));
                var key = reader.ReadString();
                var length = reader.ReadInt32();
                if (length != reader.BaseStream.Length - reader.BaseStream.Position)
                {
                    throw new InvalidDataException("The file does not have the length that it states.");
                }

                var data = Context.System.Serialization.Deserialize(reader.ReadBytes(length), _serializer.Identifier, manifest);
                entries[key] = (DurableDataEnvelope)data;
                NoteLength(key, length);
            }

            return entries.ToImmutable();
        }
        catch (Exception e)
        {
            throw new LoadFailedException($"The durable data in {place} cannot be read: {e.Message}", e);
        }
    }

    private sealed class WriteBehind
    {
        public static readonly WriteBehind Instance = new();
    }
}
