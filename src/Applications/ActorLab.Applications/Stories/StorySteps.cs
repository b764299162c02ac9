using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Writes the acts of a story as steps of the record of messages. Acts know less than that record: a hop leads straight from its sender
/// to its handler, past regions and routers, and no step has an actor's fields. Texts are masked here, before anything shortens them.
/// </summary>
internal sealed partial class StorySteps
{
    private const int MaxInLabel = 2, MaxLabel = 36;

    private static readonly ActorGlimpse Unread = new(Glimpse.Worded("", "", ""), null, null, 0);

    private readonly ActSelection _acts;
    private readonly ILookup<Act?, Act> _receipts;
    private readonly Dictionary<(string Node, string Name), ActorPlace> _living = [];
    private readonly Dictionary<Act, ActorPlace> _places = [];

    /// <summary>By the act that sends it, and by the act that receives it.</summary>
    private readonly Dictionary<Act, Hop> _hops = [];
    private readonly Dictionary<Act, (MessageStep Step, int End)> _written = [];
    private int _lastId;

    /// <param name="acts">Those that are told are written, with the other ends of their messages, and the lives of their actors.</param>
    /// <param name="frames">They show when a node has ended.</param>
    public StorySteps(ActSelection acts, IReadOnlyList<Frame> frames)
    {
        _acts = acts;
        var wanted = acts.Told.Where(act => act.Kind != ActKind.Operation).ToHashSet();
        var sendings = wanted.Where(act => act.Kind == ActKind.Receive).Select(act => act.Cause).OfType<Act>();
        wanted.UnionWith([.. sendings.Where(HasSender)]);
        _receipts = acts.All.Where(act => act is { Kind: ActKind.Receive, Cause: { } sending } && wanted.Contains(sending))
            .ToLookup(act => act.Cause);
        wanted.UnionWith(_receipts.SelectMany(receipts => receipts));
        var actors = wanted.Select(act => (act.Node, act.Actor)).ToHashSet();
        var chosen = acts.All.Where(act => wanted.Contains(act)
            || (act.Detail is ActDetail.Started or ActDetail.Stopped && actors.Contains((act.Node, act.Actor)))).ToList();
        chosen.ForEach(Locate);

        var ends = new Queue<MessageStep>(EndsOfNodes(frames));
        foreach (var act in chosen)
        {
            while (ends.TryPeek(out var end) && end.At < acts.TimeOf(act))
            {
                All.Add(ends.Dequeue());
            }

            _written[act] = (Write(act), All.Count);
        }

        All.AddRange(ends);
    }

    /// <summary>In their order.</summary>
    public List<MessageStep> All { get; } = [];

    /// <summary>The step that shows a told act, and how many steps there are once that act is over.</summary>
    public (MessageStep Step, int End) Of(Act act) => _written[act];

    /// <summary>A step at which a client calls the code of a node. It is not among <see cref="All"/>.</summary>
    public MessageStep CallOn(string node, long at) => new(at, HopEvent.Noted, CodeOn(node), null) { After = Unread };

    /// <summary>What a timer or <c>PipeTo</c> sends comes from no actor and no line.</summary>
    private static bool HasSender(Act sending) => sending.Actor != "" || sending.Source is not null;

    /// <summary>Gives <c>Add b1, 7</c> as the label of <c>Add { Basket = "b1", Item = 7 }</c>.</summary>
    /// <param name="sending">A message or an event.</param>
    /// <param name="verb">Stands before the label.</param>
    private static Glimpse GlimpseOf(Act sending, string verb = "")
    {
        var text = sending.Text;
        var type = ActWords.TypeOf(text);

        // A label lacks the names that mark a secret, so a message with a secret shows none of its values.
        if ($"{sending.Target}: {text}" is var whole && Secrets.Hide(whole) != whole)
        {
            text = type = type != text && type.All(char.IsLetterOrDigit) ? Secrets.Hide(type) : Secrets.Masked;
        }

        var values = FieldValue().Matches(text, type.Length).Select(match => match.Value.Trim('"', ' ')).Take(MaxInLabel);
        return Glimpse.Worded(type, SafeText.Shorten($"{verb} {type} {string.Join(", ", values)}".Trim(), MaxLabel), text);
    }

    /// <summary>It skips random identifiers, which are written as eight hexadecimal digits.</summary>
    [GeneratedRegex("""(?<= = )(?![0-9a-f]{8}[, ])("[^"]*"|\[[^\]]*\]|[^,{}]+)""")]
    private static partial Regex FieldValue();

    private IEnumerable<MessageStep> EndsOfNodes(IReadOnlyList<Frame> frames) =>
        from pair in frames.Zip(frames.Skip(1))
        from node in pair.Second.Nodes
        where node.Life is NodeState.Down or NodeState.Starting
            && pair.First.Nodes.Any(before => before.Name == node.Name && before.Life != node.Life)
        select new MessageStep(pair.Second.Now, HopEvent.NodeEnded, CodeOn(node.Name), null);

    private ActorPlace CodeOn(string node) => PlaceOn(node, "code", PlaceKind.Code);

    private ActorPlace JournalOn(string node) => PlaceOn(node, "journal", PlaceKind.Journal);

    private ActorPlace PlaceOn(string node, string name, PlaceKind kind, ActorPlace? parent = null) =>
        _living.GetValueOrDefault((node, name)) ?? (_living[(node, name)] = new(++_lastId, node, "", Secrets.Hide(name), kind, "", parent));

    private void Locate(Act act)
    {
        var name = ActWords.SubjectOf(act.Question ?? act);
        var parent = act.Detail is ActDetail.Started started ? _living.GetValueOrDefault((act.Node, started.Parent)) : null;
        _places[act] = PlaceOn(act.Node, name, act.Actor is "" or TracedStreams.Name ? PlaceKind.Code : PlaceKind.Own, parent);
        if (act.Detail is ActDetail.Stopped)
        {
            _living.Remove((act.Node, name));
        }
    }

    /// <returns>The step that shows the act.</returns>
    private MessageStep Write(Act act)
    {
        var place = _places[act];
        switch (act)
        {
            case { Kind: ActKind.Send } when _receipts[act].Any():
                var message = GlimpseOf(act);
                var traits = act.IsQuestion ? HopTraits.Question : HopTraits.None;
                foreach (var receipt in _receipts[act])
                {
                    _hops[receipt] = Send(act, place, _places[receipt], message, traits);
                }

                return All[^1];
            case { Kind: ActKind.Send, Fate: not null }:
                // Its receiver is known only by name, so it leads to the node that it has left for, or else stays at its sender.
                var toward = act.LeftFor is { } node ? PlaceOn(node, "", PlaceKind.Nowhere) : place;
                return Add(act, HopEvent.Lost, Send(act, place, toward, GlimpseOf(act)));
            case { Kind: ActKind.Persist }:
                Send(act, place, JournalOn(act.Node), GlimpseOf(act, "persist"), HopTraits.Write);
                return All[^1];
            case { Kind: ActKind.Confirmation }:
                var word = act.Detail is ActDetail.Stored ? "stored" : "failed";
                return Add(act, HopEvent.Handled, Send(act, JournalOn(act.Node), place, Glimpse.Worded(word, word, word)));
            case { Kind: ActKind.Receive } when _hops.TryGetValue(act, out var hop):
                Add(act, HopEvent.Arrived, hop);
                return Add(act, HopEvent.Handled, hop);
            default:
                return Add(act, act.Detail switch
                {
                    ActDetail.Started => HopEvent.Started,
                    ActDetail.Restarted => HopEvent.Restarted,
                    ActDetail.Threw => HopEvent.Threw,
                    ActDetail.Stopped => HopEvent.Stopped,
                    _ => HopEvent.Noted,
                });
        }
    }

    private MessageStep Add(Act act, HopEvent what, Hop? hop = null)
    {
        All.Add(new MessageStep(_acts.TimeOf(act), what, _places[act], hop) { After = Unread });
        return All[^1];
    }

    private Hop Send(Act act, ActorPlace from, ActorPlace to, Glimpse message, HopTraits traits = HopTraits.None)
    {
        var cause = act.Cause;
        while (cause is not null && !_hops.ContainsKey(cause))
        {
            cause = cause.Cause;
        }

        traits |= from.Node == to.Node ? HopTraits.Own : HopTraits.Own | HopTraits.Remote;
        var hop = _hops[act] = new Hop(++_lastId, cause is null ? 0 : _hops[cause].Id, _acts.TimeOf(act), from, to, message, traits);
        All.Add(new MessageStep(hop.At, HopEvent.Sent, from, hop));
        return hop;
    }
}
