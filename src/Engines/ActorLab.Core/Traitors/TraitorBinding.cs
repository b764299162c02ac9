namespace ActorLab.Core;

/// <summary>A role whose messages are replaced on their way out.</summary>
/// <param name="loyal">The role whose place it takes.</param>
/// <param name="betrayal">What it does.</param>
/// <param name="isSure">Whether it is one in any case; else each boot decides.</param>
/// <param name="lies">What it may say instead; null for a message that it leaves alone.</param>
/// <param name="others">All other roles, in the order of the scenario.</param>
internal sealed class TraitorBinding(
    RoleBinding loyal, Betrayal betrayal, bool isSure, Func<Address, object, IEnumerable<object>?> lies, Seq<Address> others) : WrappingBinding(loyal)
{
    /// <summary>So many messages are remembered.</summary>
    private const int MostHeard = 4;

    public override Type StateType => typeof(TraitorState);

    public override Step Boot(object disk, TurnContext context) => isSure || context.Choices.Next(2) == 1
        ? Betray(Loyal.Boot(disk, context), default, context)
        : Loyal.Boot(disk, context);

    public override Step Receive(object state, Address sender, object message, TurnContext context)
    {
        if (state is not TraitorState(var mask, var heard))
        {
            return Loyal.Receive(state, sender, message, context);
        }

        if (betrayal == Betrayal.Replaying && sender != Address.Outside && lies(context.Self, message) is not null && !heard.Contains(message))
        {
            heard = heard.Skip(Math.Max(0, heard.Count + 1 - MostHeard)).Add(message);
        }

        return Betray(Loyal.Receive(mask, sender, message, context), heard, context);
    }

    public override Step Expire(object state, Timer timer, TurnContext context) => state is TraitorState(var mask, var heard)
        ? Betray(Loyal.Expire(mask, timer, context), heard, context)
        : Loyal.Expire(state, timer, context);

    public override object DiskOf(object state) => Loyal.DiskOf((state as TraitorState)?.Mask ?? state);

    private Step Betray(Step step, Seq<object> heard, TurnContext context)
    {
        var said = new List<Effect>();
        foreach (var effect in step.Effects)
        {
            if (effect is not Effect.Send send || send.To == context.Self || lies(send.To, send.Message) is not { } possible)
            {
                said.Add(effect); // It does not lie to itself.
            }
            else if (Instead(send, [.. possible.Where(lie => !lie.Equals(send.Message)).Distinct()], heard, context.Choices) is { } message)
            {
                if (!message.Equals(send.Message))
                {
                    said.Add(TraitorNotes.Lie(send.To));
                }

                said.Add(send with { Message = message });
            }
            else
            {
                said.Add(TraitorNotes.Silence($"{send.To}"));
            }
        }

        return step with { State = new TraitorState(step.State, heard), Effects = said };
    }

    /// <summary>What it says; null for nothing.</summary>
    private object? Instead(Effect.Send should, object[] lies, Seq<object> heard, IChoices dice) => betrayal switch
    {
        Betrayal.Silent => null,
        Betrayal.TwoFaced when lies.Length > 0 && others.TakeWhile(other => other != should.To).Count() % 2 == 1 => lies[0],
        Betrayal.Replaying when !heard.IsEmpty => OneOf([.. heard], dice),
        Betrayal.Corrupting when lies.Length > 0 => OneOf(lies, dice),
        Betrayal.Anything => OneOf([should.Message, .. lies, null], dice),
        _ => should.Message,
    };

    private static object? OneOf(object?[] words, IChoices dice) => words[words.Length == 1 ? 0 : dice.Next(words.Length)];
}
