using System.Buffers;

namespace ActorLab.Core;

/// <summary>A role that is loyal until it is told to <see cref="Betray"/>. From then on a strategy rewrites what it sends.</summary>
/// <param name="loyal">The role.</param>
/// <param name="strategies">By name.</param>
/// <param name="first">The strategy that it boots with; null to boot loyal.</param>
internal sealed class TurncoatBinding(RoleBinding loyal, Map<string, TraitorStrategy> strategies, string? first) : WrappingBinding(loyal)
{
    /// <summary>The first byte of a stored <see cref="Betray"/>.</summary>
    private const byte Tag = 240;

    public override Type RoleType => Loyal.RoleType;

    public override Type StateType => Loyal.StateType;

    public override IEnumerable<Type> Protocols => Loyal.Protocols.Union([typeof(Invoke)]);

    public override Step Boot(object disk, TurnContext context)
    {
        var step = Loyal.Boot(disk, context);
        return first is null ? step : Rewrite(new TurncoatState(step.State, first, null), step, context.Self);
    }

    public override Step Receive(object state, Address sender, object message, TurnContext context) => message switch
    {
        Invoke { Command: Betray order } invoke when sender == Address.Outside => Obey(state, invoke.Operation, order, context),
        Invoke { Command: Betray } => new Step(state, false, [], null), // a traitor cannot recruit others
        _ => Rewrite(state, Loyal.Receive(TurncoatState.Unmask(state), sender, message, context), context.Self),
    };

    public override Step Expire(object state, Timer timer, TurnContext context) =>
        Rewrite(state, Loyal.Expire(TurncoatState.Unmask(state), timer, context), context.Self);

    public override object DiskOf(object state) => Loyal.DiskOf(TurncoatState.Unmask(state));

    public override object MessageFor(OperationRequest request) =>
        request.Command is Betray ? new Invoke(request.Number, request.Command) : Loyal.MessageFor(request);

    public override void WriteMessage(IBufferWriter<byte> writer, object message)
    {
        if (message is Invoke { Command: Betray order } invoke)
        {
            writer.Write([Tag]);
            Packed<StoredInvoke<Betray>>.Write(writer, new(invoke.Operation, order, TimeSpan.Zero));
        }
        else
        {
            Loyal.WriteMessage(writer, message);
        }
    }

    public override object ReadMessage(ReadOnlySpan<byte> bytes) =>
        bytes is [Tag, .. var rest] && Packed<StoredInvoke<Betray>>.Read(rest) is { Command: { } order } stored
            ? new Invoke(stored.Operation, order)
            : Loyal.ReadMessage(bytes);

    private Step Obey(object state, long operation, Betray order, TurnContext context)
    {
        var (turn, mask) = (new Turn<object>(context), TurncoatState.Unmask(state));
        turn.Take(operation, order);
        if (order.Strategies.Find(context.Self.Node) is { } name && (name == TraitorStrategy.Loyal || strategies.ContainsKey(name)))
        {
            state = name == TraitorStrategy.Loyal ? mask : new TurncoatState(mask, name, Map<Address, (long, string)>.Empty);
            turn.Answer(operation, order);
        }
        else
        {
            turn.Refuse(operation, $"This has no strategy for {context.Self.Node}: send it to the node that it names.");
        }

        return new Step(state, false, turn.End(), null);
    }

    private Step Rewrite(object before, Step step, Address self)
    {
        if (before is not TurncoatState(_, var strategy, var victims))
        {
            return step;
        }

        var effects = new List<Effect>();
        foreach (var effect in step.Effects)
        {
            if (effect is not Effect.Send send || send.To == self)
            {
                effects.Add(effect);
                continue;
            }

            var said = strategies[strategy].Instead(self, send.To, send.Message);
            if (said is not [var only] || !only.Equals(send.Message))
            {
                effects.Add(said.IsEmpty ? TraitorNotes.Silence($"{send.To}") : TraitorNotes.Lie(send.To));
                var lie = $"{(said.IsEmpty ? "withheld" : "false")} {send.Message.GetType().Name}";
                victims = victims?.Set(send.To, (victims.Value.Find(send.To).Count + 1, lie));
            }

            effects.AddRange(said.Distinct().Select(message => send with { Message = message }));
        }

        return step with { State = new TurncoatState(step.State, strategy, victims), Effects = effects };
    }
}
