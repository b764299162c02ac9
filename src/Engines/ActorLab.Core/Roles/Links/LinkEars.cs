using System.Buffers;

namespace ActorLab.Core;

/// <summary>What a role with a reliable link around it hears beside frames: what the role within does.</summary>
internal abstract class LinkEars<TState, TMessage>
    where TState : class
    where TMessage : class
{
    public abstract Ear<TState, TMessage>[] All { get; }
}

/// <inheritdoc />
internal sealed class LinkEars<TState, TDisk, TMessage>(ReliableLink<TState, TDisk, TMessage> link)
    : LinkEars<LinkState<TState, TDisk, TMessage>, Frame<TMessage>>
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    public override Ear<LinkState<TState, TDisk, TMessage>, Frame<TMessage>>[] All => [.. link.EarsWithin.Select(ear => new Within(link, ear))];

    private sealed class Within(ReliableLink<TState, TDisk, TMessage> link, Ear<TState, TMessage> ear)
        : Ear<LinkState<TState, TDisk, TMessage>, Frame<TMessage>>
    {
        public override ReadOnlySpan<byte> Tags => ear.Tags;

        public override Type Protocol => ear.Protocol;

        public override bool Hears(object message) => ear.Hears(message);

        public override Invoke? InvokeFor(OperationRequest request) => ear.InvokeFor(request);

        public override LinkState<TState, TDisk, TMessage> Hear(
            LinkState<TState, TDisk, TMessage> state, Address sender, object message, Turn<Frame<TMessage>> turn) =>
            link.Hear(state, turn, (inner, within) => ear.Hear(inner, sender, message, within));

        public override void Write(IBufferWriter<byte> writer, object message) => ear.Write(writer, message);

        public override object? Read(ReadOnlySpan<byte> bytes) => ear.Read(bytes);
    }
}
