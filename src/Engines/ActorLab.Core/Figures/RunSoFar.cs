namespace ActorLab.Core.Figures;

/// <summary>A message of the last turns.</summary>
/// <param name="From">Its sender.</param>
/// <param name="To">Its receiver.</param>
/// <param name="Message">Its contents.</param>
/// <param name="IsLie">Whether a traitor has changed it or made it up.</param>
/// <param name="SentIn">The place in <see cref="RunSoFar.Turns"/> of the turn that sent it.</param>
/// <param name="ReceivedIn">That of the turn that received it; null if none has.</param>
public sealed record PastMessage(Address From, Address To, object Message, bool IsLie, int SentIn, int? ReceivedIn);

/// <summary>What a figure is drawn from: the roles' states and the last turns, without reliable links and traitors' masks.</summary>
public sealed class RunSoFar
{
    public const int MaxTurns = 500;

    private readonly List<(Address Address, object State)> _states;
    private readonly Set<NodeId> _down;
    private readonly Lazy<List<Happening>> _turns;

    public RunSoFar(IEnumerable<(Address Address, object State)> states, Set<NodeId> down, IEnumerable<Happening> turns)
    {
        _states = [.. states];
        _states.Sort((one, other) => one.Address.CompareTo(other.Address));
        _down = down;
        _turns = new(() => [.. turns.TakeLast(MaxTurns)]);
    }

    /// <summary>Up to 500, the oldest first.</summary>
    public IReadOnlyList<Happening> Turns => field ??= _turns.Value.ConvertAll(Unwrapped);

    /// <summary>What those turns sent. Equal messages on one link are taken to arrive in their order.</summary>
    public IReadOnlyList<PastMessage> Messages => field ??= FollowMessages();

    public Set<Link> Cuts { get; init; }

    /// <summary>What a turn read from its clock; null if it did not look.</summary>
    public static ClockInterval? ClockOf(Happening turn) => turn.ClockRead;

    /// <summary>The states of one type, in the order of their nodes. A node that is down has its last state.</summary>
    public IReadOnlyList<(NodeId Node, TState State)> All<TState>()
        where TState : class =>
    [
        .. from role in _states
           let state = OwnState(role.State) as TState
           where state is not null
           select (role.Address.Node, state),
    ];

    public bool IsUp(NodeId node) => !_down.Contains(node);

    /// <summary>A node's name, with a word if it is down, cut off from all others, or a traitor.</summary>
    public string NameOf(NodeId node)
    {
        var isTraitor = _states.Exists(role => role.Address.Node == node && WithoutLink(role.State) is TurncoatState);
        var isCutOff = !Cuts.IsEmpty && _states.Select(role => role.Address.Node)
            .All(other => other == node || (Cuts.Contains(new Link(node, other)) && Cuts.Contains(new Link(other, node))));
        return !IsUp(node) ? $"{node} (down)"
            : isTraitor ? $"{node} (traitor)"
            : isCutOff ? $"{node} (cut off)"
            : $"{node}";
    }

    /// <summary>Some turns as the spots of a timeline, in their order, each on its node's lane. Their ids are their places.</summary>
    public Seq<Spot> SpotsOf(IEnumerable<int> places, Func<int, Box> label) =>
        [.. places.Distinct().Order().Select((place, i) => new Spot($"{place}", Turns[place].Where.Node.Name, i, label(place)))];

    internal static object WithoutLink(object state) => (state as IWrapped)?.Within ?? state;

    internal static object Unwrapped(object message) => (message as ICarrier)?.Carried ?? message;

    internal static Happening Unwrapped(Happening turn) => !IsWrapped(turn)
        ? turn
        : turn with
        {
            Input = turn.Input is Input.Deliver deliver ? deliver with { Message = Unwrapped(deliver.Message) } : turn.Input,
            Before = turn.Before is null ? null : OwnState(turn.Before),
            After = OwnState(turn.After),
            Effects = [.. turn.Effects.Select(one => one is Effect.Send send ? send with { Message = Unwrapped(send.Message) } : one)],
        };

    private static bool IsWrapped(Happening turn) => turn.After is IWrapped or TurncoatState || turn.Before is TurncoatState
        || turn.Received is ICarrier || turn.Effects.Any(effect => effect is Effect.Send { Message: ICarrier });

    private static object OwnState(object state) => TurncoatState.Unmask(WithoutLink(state));

    private List<PastMessage> FollowMessages()
    {
        var all = new List<PastMessage>();
        var underWay = new List<int>();
        foreach (var (place, turn) in _turns.Value.Index())
        {
            if (turn.Input is Input.Deliver deliver
                && underWay.FindIndex(i => Is(all[i], deliver.Sender, turn.Where, deliver.Message)) is >= 0 and var found)
            {
                all[underWay[found]] = all[underWay[found]] with { ReceivedIn = place };
                underWay.RemoveAt(found);
            }

            // When a reliable link's timer expires, it sends again what it has sent before.
            var sends = turn.Effects.OfType<Effect.Send>().Where(send => send.Message is not ICarrier frame
                || (frame.Carried is not null && !all.Exists(earlier => Is(earlier, turn.Where, send.To, frame))));
            foreach (var send in sends)
            {
                underWay.Add(all.Count);
                all.Add(new PastMessage(turn.Where, send.To, send.Message, TraitorNotes.IsLie(turn.Effects, send), place, null));
            }
        }

        return all.ConvertAll(sent => sent with { Message = Unwrapped(sent.Message) });

        static bool Is(PastMessage sent, Address from, Address to, object message) =>
            sent.To == to && sent.From == from && sent.Message.Equals(message);
    }
}
