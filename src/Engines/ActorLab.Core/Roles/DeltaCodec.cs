namespace ActorLab.Core;

/// <summary>Writes what changed on a disk: a delta where <typeparamref name="TDisk"/> has one, else the whole disk.</summary>
internal abstract class DeltaCodec<TDisk>
    where TDisk : class
{
    public abstract byte[] Write(TDisk earlier, TDisk later);

    public abstract TDisk Apply(TDisk earlier, ReadOnlySpan<byte> delta);

    public static DeltaCodec<TDisk> Create()
    {
        var form = typeof(TDisk).GetInterfaces().SingleOrDefault(type =>
            type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IDeltaDisk<,>));
        return form is null
            ? new WholeDisk<TDisk>()
            : (DeltaCodec<TDisk>)Activator.CreateInstance(typeof(DiskChange<,>).MakeGenericType(form.GetGenericArguments()))!;
    }
}

/// <inheritdoc />
internal sealed class WholeDisk<TDisk> : DeltaCodec<TDisk>
    where TDisk : class
{
    public override byte[] Write(TDisk earlier, TDisk later) => Packed<TDisk>.Write(later);

    public override TDisk Apply(TDisk earlier, ReadOnlySpan<byte> delta) => Packed<TDisk>.Read(delta);
}

/// <inheritdoc />
internal sealed class DiskChange<TDisk, TDelta> : DeltaCodec<TDisk>
    where TDisk : class, IDeltaDisk<TDisk, TDelta>
{
    public override byte[] Write(TDisk earlier, TDisk later) => Packed<TDelta>.Write(later.DeltaSince(earlier));

    public override TDisk Apply(TDisk earlier, ReadOnlySpan<byte> delta) => earlier.Apply(Packed<TDelta>.Read(delta));
}
