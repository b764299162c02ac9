using Akka.Actor;
using Akka.Serialization;

namespace ActorLab.Cluster;

/// <summary>
/// The journal's events and the checkpoints of disks. No type names: a manifest says which of the two it is and, behind a colon, which
/// <see cref="RecordForm"/> the records in it have. The first release wrote none.
/// </summary>
internal sealed class JournalSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public const int Id = 7102;
    private const string BatchManifest = "disk1";
    private const string CheckpointManifest = "checkpoint1";

    public override int Identifier => Id;

    public override string Manifest(object o) => o switch
    {
        Checkpoint checkpoint => WithForm(CheckpointManifest, checkpoint.Form),
        var batch => ManifestOf((DiskBatch)batch),
    };

    public static string ManifestOf(DiskBatch batch) => WithForm(BatchManifest, batch.Form);

    public override byte[] ToBinary(object obj) => obj is Checkpoint checkpoint ? checkpoint.Pack() : ((DiskBatch)obj).Packed;

    public override object FromBinary(byte[] bytes, string manifest) => manifest.Split(':') switch
    {
        [BatchManifest, .. var form] => new DiskBatch(bytes, form.FirstOrDefault()),
        [CheckpointManifest, .. var form] => new Checkpoint(bytes, form.FirstOrDefault()),
        _ => throw new DamagedDisk($"it has something of an unknown form '{manifest}'"),
    };

    private static string WithForm(string kind, string? form) => form is null ? kind : $"{kind}:{form}";
}
