using System.Buffers;

namespace ActorLab.Core.Entities;

/// <summary>Lets an ordinary role talk with entities: it puts what the role tells them into letters, and opens theirs.</summary>
internal sealed class MailBinding<TMessage>(RoleBinding role, bool isSharded) : WrappingBinding(role)
    where TMessage : class
{
    private readonly RoleBinding _role = role;

    public override Type RoleType => _role.RoleType;

    public override Type StateType => _role.StateType;

    public override IEnumerable<Type> Protocols => _role.Protocols.Append(typeof(Mail<TMessage>));

    public override Step Boot(object disk, TurnContext context) => Post(_role.Boot(disk, context), context.Self);

    public override Step Receive(object state, Address sender, object message, TurnContext context) => Post(
        message is Letter<TMessage> letter
            ? _role.Receive(state, letter.From, letter.Message, context)
            : _role.Receive(state, sender, message, context),
        context.Self);

    public override Step Expire(object state, Timer timer, TurnContext context) => Post(_role.Expire(state, timer, context), context.Self);

    public override object DiskOf(object state) => _role.DiskOf(state);

    public override void WriteMessage(IBufferWriter<byte> writer, object message)
    {
        if (message is Mail<TMessage> mail)
        {
            Packed<Mail<TMessage>>.Write(writer, mail);
        }
        else
        {
            _role.WriteMessage(writer, message);
        }
    }

    public override object ReadMessage(ReadOnlySpan<byte> bytes) => bytes is [Mail<TMessage>.Tag, ..]
        ? Packed<Mail<TMessage>>.Read(bytes)
        : _role.ReadMessage(bytes);

    internal override RoleBinding OverReliableLink() => throw new NotSupportedException(
        $"{RoleCode.NameOf(RoleType)} talks with entities, and a move loses messages whatever the links do: let it repeat its requests instead.");

    private Step Post(Step step, Address self) => step with
    {
        Effects =
        [
            .. step.Effects.Select(effect => effect is Effect.Send { Message: TMessage message } send && EntityKind.IsEntity(send.To)
                ? send with { To = isSharded ? send.To : EntityKind.FirstHop(self.Node, send.To), Message = new Letter<TMessage>(self, send.To, message, 0) }
                : effect),
        ],
    };
}
