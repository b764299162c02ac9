using ActorLab.Core;
using ActorLab.Playground;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>A reader's move, and the number of the moment at which it was made.</summary>
internal sealed record MoveMade(string Line, int At);

/// <summary>A message between two nodes.</summary>
internal sealed record Letter<T>(string From, string To, T Message);

/// <summary>A user's operation, with the numbers of the moments at which it began and ended.</summary>
internal sealed record UsersOperation(string Node, object Command, int Began, int Ended, HistoryEvent.Completed? End)
{
    public bool IsOk => End?.Outcome == Outcome.Ok;

    public bool HasFailed => End is not null && !IsOk;

    public object? Reply => End?.Reply;
}

/// <summary>The roles' own states and turns in the checker or on simulated nodes, from the reader's first move until now.</summary>
internal sealed record RolesSeen(Moment Start, Moment Now, List<MoveMade> Moves)
{
    public IEnumerable<Happening> Turns => Moments.SelectMany(moment => moment.Scene.Turns);

    /// <summary>With those that have set the stage.</summary>
    public IEnumerable<Happening> AllTurns => Now.Path().SelectMany(moment => moment.Scene.Turns);

    /// <summary>Those that have not ended before the reader's first move.</summary>
    public List<UsersOperation> Operations
    {
        get
        {
            var all = new List<UsersOperation>();
            var open = new Dictionary<(Address, long), int>();
            var reports = Now.Path().SelectMany(moment => moment.Scene.Turns.SelectMany(
                turn => turn.Effects.OfType<Effect.Report>().Select(report => (moment.Number, turn.Where, report.Event))));
            foreach (var (number, where, told) in reports)
            {
                if (told is HistoryEvent.Invoked invoked)
                {
                    open[(where, told.Operation)] = all.Count;
                    all.Add(new(where.Node.Name, invoked.Command, number, int.MaxValue, null));
                }
                else if (told is HistoryEvent.Completed end && open.TryGetValue((where, told.Operation), out var place))
                {
                    all[place] = all[place] with { Ended = number, End = end };
                }
            }

            return all.FindAll(operation => operation.Ended > Start.Number);
        }
    }

    private IEnumerable<Moment> Moments => Now.Path().Skip(Start.Number + 1);

    /// <summary>The states of this type, on the nodes that are up.</summary>
    public List<T> All<T>() => [.. Now.Scene.States.Where(role => !IsDown(role.Address.Node.Name)).Select(Unwrapped).OfType<T>()];

    /// <summary>The state of this type on a node, which may be down.</summary>
    public T At<T>(string node) => Now.Scene.States.Where(role => role.Address.Node.Name == node).Select(Unwrapped).OfType<T>().Single();

    public bool IsDown(string node) => Now.Scene.Down.Contains(new NodeId(node));

    public bool IsCut(string from, string to) => Now.Scene.Cuts.Contains(new Link(new NodeId(from), new NodeId(to)));

    public string Variable(string name) => Now.Scene.Variables.Single(variable => variable.Name == name).Value.Trim('"');

    public IEnumerable<Letter<T>> UnderWay<T>() => Now.Scene.Flights.Where(flight => flight.Message is T)
        .Select(flight => new Letter<T>(flight.From.Node.Name, flight.To.Node.Name, (T)flight.Message));

    public IEnumerable<Letter<T>> Sent<T>() => Turns.SelectMany(turn => turn.Effects.OfType<Effect.Send>()
        .Where(send => send.Message is T).Select(send => new Letter<T>(turn.Where.Node.Name, send.To.Node.Name, (T)send.Message)));

    public IEnumerable<Letter<T>> Received<T>() => Turns.Where(turn => turn.Received is T)
        .Select(turn => new Letter<T>(((Input.Deliver)turn.Input).Sender.Node.Name, turn.Where.Node.Name, (T)turn.Received!));

    public bool HasTimerFired(string node) => Turns.Any(turn => turn.Input is Input.Expire && turn.Where.Node.Name == node);

    public bool Had(FaultAction fault) => Moments.Any(moment => moment.Scene.Faults.Contains(fault));

    /// <summary>Whether one operation was answered before another began.</summary>
    public bool OneAfter(Func<UsersOperation, bool> first, Func<UsersOperation, UsersOperation, bool> second) =>
        Operations is var all && all.Any(one => one.IsOk && first(one) && all.Any(other => other.Began > one.Ended && second(one, other)));

    /// <summary>What has happened since a condition first held; null if it never has.</summary>
    public RolesSeen? Since(Func<RolesSeen, bool> condition) =>
        Moments.FirstOrDefault(moment => condition(this with { Now = moment })) is { } first ? this with { Start = first } : null;

    /// <summary>What has happened since the first move that begins with these words; null if there was none.</summary>
    public RolesSeen? SinceMove(string words) => Moves.Find(move => move.Line.StartsWith(words, StringComparison.Ordinal)) is { } first
        ? this with { Start = Now.Path()[first.At] }
        : null;

    private static object Unwrapped(RoleState role) => role.State is IWrapped wrapped ? wrapped.Within : role.State;
}
