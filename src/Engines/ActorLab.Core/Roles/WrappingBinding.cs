using System.Buffers;

namespace ActorLab.Core;

/// <summary>A role around another one, with the same messages and the same disk.</summary>
public abstract class WrappingBinding(RoleBinding loyal) : RoleBinding
{
    protected RoleBinding Loyal => loyal;

    public override Type DiskType => loyal.DiskType;

    public override Type MessageType => loyal.MessageType;

    public override IEnumerable<Type> Protocols => loyal.Protocols;

    public override object EmptyDisk => loyal.EmptyDisk;

    public override object MessageFor(OperationRequest request) => loyal.MessageFor(request);

    public override void WriteMessage(IBufferWriter<byte> writer, object message) => loyal.WriteMessage(writer, message);

    public override object ReadMessage(ReadOnlySpan<byte> bytes) => loyal.ReadMessage(bytes);

    public override byte[] WriteDisk(object disk) => loyal.WriteDisk(disk);

    public override object ReadDisk(ReadOnlySpan<byte> bytes) => loyal.ReadDisk(bytes);

    public override byte[] WriteDelta(object earlier, object later) => loyal.WriteDelta(earlier, later);

    public override object ApplyDelta(object earlier, ReadOnlySpan<byte> delta) => loyal.ApplyDelta(earlier, delta);
}
