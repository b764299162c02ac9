namespace ActorLab.Core;

/// <summary>A part that several frames can share. It becomes JSON once, so it must not change.</summary>
public abstract class Cached(object value)
{
    protected object Content => value;

    public string Json => field ??= FrameJson.Of(value);
}

/// <inheritdoc/>
public sealed class Cached<T>(T value) : Cached(value)
    where T : class
{
    public T Value => (T)Content;

    public static implicit operator Cached<T>(T value) => new(value);
}
