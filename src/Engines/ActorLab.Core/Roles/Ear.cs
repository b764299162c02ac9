using System.Buffers;
using System.Reflection;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>What a role hears beside the messages of its algorithm, with the types erased: a shared protocol, or its users.</summary>
internal abstract class Ear<TState, TMessage>
    where TState : class
    where TMessage : class
{
    /// <summary>What such messages begin with, each with one of these.</summary>
    public abstract ReadOnlySpan<byte> Tags { get; }

    public abstract Type Protocol { get; }

    public abstract bool Hears(object message);

    /// <summary>A user's command as the role takes it; null where it takes no such command.</summary>
    public virtual Invoke? InvokeFor(OperationRequest request) => null;

    public abstract TState Hear(TState state, Address sender, object message, Turn<TMessage> turn);

    public abstract void Write(IBufferWriter<byte> writer, object message);

    /// <returns>Null where the bytes hold nothing.</returns>
    public abstract object? Read(ReadOnlySpan<byte> bytes);

    /// <exception cref="InvalidOperationException">Two kinds of messages of the role have the same tag.</exception>
    public static Ear<TState, TMessage>[] Of(object role)
    {
        var type = role.GetType();
        Ear<TState, TMessage>[] ears = type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ReliableLink<,,>)
            ? ((LinkEars<TState, TMessage>)Make(typeof(LinkEars<,,>), type, role)).All
            : [.. type.GetInterfaces().Select(face => EarFor(face, role)).OfType<Ear<TState, TMessage>>()];
        if (ears.Length == 0)
        {
            return ears;
        }

        var twice = ears.SelectMany(ear => ear.Tags.ToArray()).Concat(UnionTags.Of(typeof(TMessage)))
            .GroupBy(tag => tag).FirstOrDefault(same => same.Count() > 1);
        return twice is null
            ? ears
            : throw new InvalidOperationException(
                $"{role.GetType().Name} hears two kinds of messages with the tag {twice.Key}: give those of {typeof(TMessage).Name} others.");
    }

    private static object? EarFor(Type type, object role)
    {
        var kind = !type.IsGenericType ? null
            : type.GetGenericTypeDefinition() == typeof(IHears<,,>) ? typeof(SharedEar<,,>)
            : type.GetGenericTypeDefinition() == typeof(IServes<,,>) ? typeof(UsersEar<,,>)
            : type.GetGenericTypeDefinition() == typeof(IWorks<,,>) ? typeof(WorkEar<,,>)
            : null;
        return kind is null ? null : Make(kind, type, role);
    }

    private static object Make(Type kind, Type like, object role) =>
        Activator.CreateInstance(kind.MakeGenericType(like.GetGenericArguments()), role)!;
}

/// <summary>For a protocol that several algorithms share.</summary>
internal sealed class SharedEar<TState, TShared, TMessage>(IHears<TState, TShared, TMessage> role) : Ear<TState, TMessage>
    where TState : class
    where TShared : class, ISharedMessage
    where TMessage : class
{
    private readonly byte[] _tags = [.. UnionTags.Of(typeof(TShared))];

    public override ReadOnlySpan<byte> Tags => _tags;

    public override Type Protocol => typeof(TShared);

    public override bool Hears(object message) => message is TShared;

    public override TState Hear(TState state, Address sender, object message, Turn<TMessage> turn) =>
        role.Hear(state, sender, (TShared)message, turn);

    public override void Write(IBufferWriter<byte> writer, object message) => Packed<TShared>.Write(writer, (TShared)message);

    public override object? Read(ReadOnlySpan<byte> bytes) => Packed<TShared>.ReadOrNull(bytes);
}

/// <summary>For the operations of users.</summary>
internal sealed class UsersEar<TState, TCommand, TMessage>(IServes<TState, TCommand, TMessage> role) : Ear<TState, TMessage>
    where TState : class
    where TCommand : notnull
    where TMessage : class
{
    private readonly byte[] _tags = [role.OperationTag];

    public override ReadOnlySpan<byte> Tags => _tags;

    public override Type Protocol => typeof(Invoke);

    public override bool Hears(object message) => message is Invoke { Command: TCommand };

    public override Invoke? InvokeFor(OperationRequest request) =>
        request.Command is TCommand ? new Invoke(request.Number, request.Command, role.KeepsTime ? request.Limit : null) : null;

    public override TState Hear(TState state, Address sender, object message, Turn<TMessage> turn)
    {
        if (sender != Address.Outside)
        {
            return state; // no role may ask in the name of a user
        }

        var invoke = (Invoke)message;
        if (invoke.Operation > 0)
        {
            turn.Take(invoke.Operation, invoke.Command);
        }

        return role.Serve(state, invoke, (TCommand)invoke.Command, turn);
    }

    public override void Write(IBufferWriter<byte> writer, object message)
    {
        var invoke = (Invoke)message;
        writer.Write(_tags);
        Packed<StoredInvoke<TCommand>>.Write(
            writer, new StoredInvoke<TCommand>(invoke.Operation, (TCommand)invoke.Command, invoke.Limit ?? TimeSpan.Zero));
    }

    public override object? Read(ReadOnlySpan<byte> bytes) =>
        Packed<StoredInvoke<TCommand>>.ReadOrNull(bytes[1..]) is { Command: { } command } stored
            ? new Invoke(stored.Operation, command, stored.Limit == TimeSpan.Zero ? null : stored.Limit)
            : null;
}

/// <summary>For what came of works: it comes from the role itself, as its host says.</summary>
internal sealed class WorkEar<TState, TWork, TMessage>(IWorks<TState, TWork, TMessage> role) : Ear<TState, TMessage>
    where TState : class
    where TWork : class, IWork
    where TMessage : class
{
    private readonly byte[] _tags = [role.WorkTag];

    public override ReadOnlySpan<byte> Tags => _tags;

    public override Type Protocol => typeof(TWork);

    public override bool Hears(object message) => message is TWork;

    public override TState Hear(TState state, Address sender, object message, Turn<TMessage> turn) =>
        sender == turn.Self ? role.Finish(state, (TWork)message, turn) : state; // no other role may say what came of it

    public override void Write(IBufferWriter<byte> writer, object message)
    {
        writer.Write(_tags);
        Packed<TWork>.Write(writer, (TWork)message);
    }

    public override object? Read(ReadOnlySpan<byte> bytes) => Packed<TWork>.ReadOrNull(bytes[1..]);
}

/// <summary>The tags of a union, each of which is the first byte of a message.</summary>
internal static class UnionTags
{
    public static IEnumerable<byte> Of(Type union) => DerivedCodec.AppliesTo(union)
        ? DerivedCodec.CasesOf(union).Select(one => (byte)one.Tag)
        : union.GetCustomAttributes<MemoryPackUnionAttribute>().Select(one => checked((byte)one.Tag));
}
