using System.Buffers;
using MemoryPack;

namespace ActorLab.Core;

/// <summary>The result of one turn.</summary>
/// <param name="State">The state after the turn.</param>
/// <param name="DiskChanged">Whether the disk changed, and so must be made durable before the effects are carried out.</param>
/// <param name="Effects">The effects that the role requested, in order.</param>
/// <param name="ClockRead">The clock reading; null if the role did not read the clock.</param>
public sealed record Step(object State, bool DiskChanged, IReadOnlyList<Effect> Effects, ClockInterval? ClockRead);

/// <summary>
/// A role as hosts see it: with its state, disk and message types erased, and with a codec for each. A peer can never choose which type is
/// deserialized, because the binding fixes it.
/// </summary>
public abstract class RoleBinding
{
    /// <summary>The type of the role itself, even if a reliable link wraps it.</summary>
    public virtual Type RoleType => GetType();

    public abstract Type StateType { get; }

    public abstract Type DiskType { get; }

    /// <summary>The base type of the algorithm's messages.</summary>
    public abstract Type MessageType { get; }

    /// <summary>
    /// The message types that the role handles: <see cref="MessageType"/>, the protocol of each
    /// <see cref="IHears{TState,TShared,TMessage}"/> it implements, <see cref="Invoke"/> if it serves users' operations, and the types of
    /// its background work.
    /// </summary>
    public virtual IEnumerable<Type> Protocols => [MessageType];

    /// <summary>Whether the role runs background computations: see <see cref="IWorks{TState,TWork,TMessage}"/>.</summary>
    public bool DoesWork => Protocols.Any(type => type.IsAssignableTo(typeof(IWork)));

    public abstract object EmptyDisk { get; }

    public abstract Step Boot(object disk, TurnContext context);

    public abstract Step Receive(object state, Address sender, object message, TurnContext context);

    public abstract Step Expire(object state, Timer timer, TurnContext context);

    /// <summary>
    /// Returns the message that delivers a user's command: an <see cref="Invoke"/> if the role
    /// <see cref="IServes{TState,TCommand,TMessage}">serves</see> such commands, otherwise the command itself.
    /// </summary>
    public virtual object MessageFor(OperationRequest request) => request.Command;

    /// <summary>Runs one turn of the role: a boot, a delivery or a timer expiry.</summary>
    /// <param name="state">The role's state; null before its boot.</param>
    /// <param name="input">What triggers the turn.</param>
    /// <param name="context">The role's address, source of random choices and clock.</param>
    public Step Take(object? state, Input input, TurnContext context) => input switch
    {
        Input.Boot boot => Boot(boot.Disk, context),
        Input.Deliver deliver => Receive(state!, deliver.Sender, deliver.Message, context),
        Input.Expire expire => Expire(state!, expire.Timer, context),
        _ => throw new ArgumentOutOfRangeException(nameof(input)),
    };

    public abstract object DiskOf(object state);

    public abstract void WriteMessage(IBufferWriter<byte> writer, object message);

    /// <summary>Deserializes a message.</summary>
    /// <exception cref="MemoryPackSerializationException">The bytes are not a message of this algorithm.</exception>
    public abstract object ReadMessage(ReadOnlySpan<byte> bytes);

    /// <summary>Serializes the whole disk, for a snapshot.</summary>
    public abstract byte[] WriteDisk(object disk);

    public abstract object ReadDisk(ReadOnlySpan<byte> bytes);

    /// <summary>
    /// Serializes the change between two disks, for a journal: a delta if the disk type supports one, otherwise the whole later disk.
    /// </summary>
    public abstract byte[] WriteDelta(object earlier, object later);

    public abstract object ApplyDelta(object earlier, ReadOnlySpan<byte> delta);

    /// <summary>The same role with a reliable link around it; itself where it has one.</summary>
    internal virtual RoleBinding OverReliableLink() =>
        throw new NotSupportedException($"{GetType().Name} cannot have a reliable link around it: make it with {nameof(RoleBinding)}.{nameof(Of)}.");

    public static RoleBinding Of<TState, TDisk, TMessage>(IRole<TState, TDisk, TMessage> role)
        where TState : class, IOnDisk<TDisk>
        where TDisk : class
        where TMessage : class => new RoleBinding<TState, TDisk, TMessage>(role);
}

/// <inheritdoc />
internal class RoleBinding<TState, TDisk, TMessage>(IRole<TState, TDisk, TMessage> role) : RoleBinding
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    private static readonly DeltaCodec<TDisk> Deltas = DeltaCodec<TDisk>.Create();

    private readonly Ear<TState, TMessage>[] _ears = Ear<TState, TMessage>.Of(role);

    public override Type RoleType { get; } = role.GetType();

    public override Type StateType => typeof(TState);

    public override Type DiskType => typeof(TDisk);

    public override Type MessageType => typeof(TMessage);

    public override IEnumerable<Type> Protocols => _ears.Select(ear => ear.Protocol).Prepend(typeof(TMessage));

    public override object EmptyDisk => role.EmptyDisk;

    public override Step Boot(object disk, TurnContext context)
    {
        var turn = new Turn<TMessage>(context);
        return Finish(disk, role.Boot((TDisk)disk, turn), turn);
    }

    public override Step Receive(object state, Address sender, object message, TurnContext context)
    {
        var turn = new Turn<TMessage>(context);
        var before = (TState)state;
        var after = message is TMessage own ? role.Receive(before, sender, own, turn)
            : EarFor(message) is { } ear ? ear.Hear(before, sender, message, turn)
            : role.Receive(before, sender, (TMessage)message, turn);
        return Finish(before.Disk, after, turn);
    }

    public override Step Expire(object state, Timer timer, TurnContext context)
    {
        var turn = new Turn<TMessage>(context);
        var before = (TState)state;
        return Finish(before.Disk, role.Expire(before, timer, turn), turn);
    }

    public override object MessageFor(OperationRequest request)
    {
        foreach (var ear in _ears)
        {
            if (ear.InvokeFor(request) is { } invoke)
            {
                return invoke;
            }
        }

        return request.Command;
    }

    public override object DiskOf(object state) => ((TState)state).Disk;

    public override void WriteMessage(IBufferWriter<byte> writer, object message)
    {
        if (EarFor(message) is { } ear)
        {
            ear.Write(writer, message);
        }
        else
        {
            Packed<TMessage>.Write(writer, (TMessage)message);
        }
    }

    public override object ReadMessage(ReadOnlySpan<byte> bytes)
    {
        foreach (var ear in _ears)
        {
            if (!bytes.IsEmpty && ear.Tags.Contains(bytes[0]))
            {
                return ear.Read(bytes) ?? throw new MemoryPackSerializationException($"The bytes hold no {ear.Protocol.Name}.");
            }
        }

        return Packed<TMessage>.Read(bytes);
    }

    public override byte[] WriteDisk(object disk) => Packed<TDisk>.Write((TDisk)disk);

    public override object ReadDisk(ReadOnlySpan<byte> bytes) => Packed<TDisk>.Read(bytes);

    public override byte[] WriteDelta(object earlier, object later) => Deltas.Write((TDisk)earlier, (TDisk)later);

    public override object ApplyDelta(object earlier, ReadOnlySpan<byte> delta) => Deltas.Apply((TDisk)earlier, delta);

    internal override RoleBinding OverReliableLink() =>
        typeof(TState).IsAssignableTo(typeof(IWrapped)) ? this : new LinkedBinding<TState, TDisk, TMessage>(role);

    /// <summary>Null for the messages of the algorithm.</summary>
    private Ear<TState, TMessage>? EarFor(object message)
    {
        foreach (var ear in message is TMessage ? [] : _ears)
        {
            if (ear.Hears(message))
            {
                return ear;
            }
        }

        return null;
    }

    private Step Finish(object diskBefore, TState? after, Turn<TMessage> turn) => after is null
        ? throw new InvalidOperationException("It returned no state. If nothing changes, a handler returns the state that it was given.")
        : turn.Begun is { } work && EarFor(work) is null
        ? throw new InvalidOperationException($"It starts {work.GetType().Name} and does not say what is to happen at its end: let it implement IWorks.")
        : new(after, !ReferenceEquals(diskBefore, after.Disk), turn.End(), turn.ClockRead);
}

/// <summary>Of a role with a reliable link around it. Users say to it what they say to the role: the link gets that without a number.</summary>
internal sealed class LinkedBinding<TState, TDisk, TMessage>(IRole<TState, TDisk, TMessage> role)
    : RoleBinding<LinkState<TState, TDisk, TMessage>, LinkDisk<TDisk, TMessage>, Frame<TMessage>>(new ReliableLink<TState, TDisk, TMessage>(role))
    where TState : class, IOnDisk<TDisk>
    where TDisk : class
    where TMessage : class
{
    public override Type RoleType { get; } = role.GetType();

    public override Step Receive(object state, Address sender, object message, TurnContext context) =>
        base.Receive(state, sender, Framed(message), context);

    public override void WriteMessage(IBufferWriter<byte> writer, object message) => base.WriteMessage(writer, Framed(message));

    private static object Framed(object message) => message is TMessage said ? Frame<TMessage>.Plain(said) : message;
}
