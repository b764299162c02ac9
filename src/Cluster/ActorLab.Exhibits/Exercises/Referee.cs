using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>All that is known of a run so far.</summary>
/// <param name="Facts">What the task's judge remembers.</param>
public sealed record Book(object Facts)
{
    public Map<(NodeId Node, long Number), object> Open { get; init; }

    /// <summary>For each property that is broken, a clause with the values at fault.</summary>
    public Map<string, string> Breaches { get; init; }

    public Set<string> Goals { get; init; }
}

/// <summary>One turn, as the judge of a task sees it.</summary>
public sealed class Move(Happening turn, Book book)
{
    public Happening Turn => turn;

    public NodeId Node => turn.Where.Node;

    public Book Book { get; set; } = book;

    /// <summary>The operation that began in this turn, unless it was refused.</summary>
    public (long Number, object Command)? Asked { get; set; }

    public List<(long Number, object Command, object? Reply)> Answers { get; } = [];

    public void Break(string property, string clause) =>
        Book = Book.Breaches.ContainsKey(property) ? Book : Book with { Breaches = Book.Breaches.Set(property, clause) };

    public void Reach(string goal) => Book = Book.Goals.Contains(goal) ? Book : Book with { Goals = Book.Goals.Add(goal) };

    /// <summary>The answers to commands of one type. A reply of another type breaks <see cref="Referee.ProperAnswers"/>.</summary>
    public List<TReply> RepliesTo<TCommand, TReply>()
    {
        var replies = Answers.Where(answer => answer.Command is TCommand).Select(answer => answer.Reply).ToList();
        foreach (var reply in replies.Where(reply => reply is not TReply))
        {
            Break(
                Referee.ProperAnswers,
                $"{Node} answered {typeof(TCommand).Name} with {reply?.GetType().Name ?? "null"}, not with {typeof(TReply).Name}");
        }

        return [.. replies.OfType<TReply>()];
    }
}

/// <summary>The observer and the properties of a task. It keeps track of the open operations, and leaves the rest to the task.</summary>
public sealed class Referee
{
    public const string ProperAnswers = "Proper Answers";
    public const string Termination = "Termination";

    private static readonly Rule AnswersAreProper = new(
        ProperAnswers, "An operation ends once, with an answer of the right type, or a refusal that the task allows.", RuleEvidence.Answer);

    private readonly ExerciseTask _task;

    public Referee(ExerciseTask task) => (_task, Observer) = (task, new Observer<Book>("referee", new Book(task.Start), Fold));

    public Observer<Book> Observer { get; }

    public Seq<Property> Rules =>
    [
        .. _task.Rules.Add(AnswersAreProper)
            .Select(rule => new Property.Always(rule.Name, rule.Claim, world => !world.Observed(Observer).Breaches.ContainsKey(rule.Name))
            {
                Covers = rule.Covers,
                Assumes = _task.Premises,
                Explain = world => world.Observed(Observer).Breaches.Find(rule.Name),
            }),
    ];

    public Property Finishes => new Property.Temporal(
        Termination, $"A node that stays up answers every operation{(_task.Owed is null ? "" : ", and its work is completed")}.",
        Waits().Select(waits => waits.LeadsTo(!waits)).Aggregate((one, other) => one & other))
    {
        Covers = Coverage.Waiting,
        Assumes = _task.Premises,
    };

    public static string Answering(NodeId node) => $"{node} answers a user";

    public Property Goal(string name) =>
        new Property.Sometimes(name, $"In some run, {name}.", world => world.Observed(Observer).Goals.Contains(name));

    /// <summary>A clause that names an operation that is still open, or work that is still owed; null if there is neither.</summary>
    public string? Unanswered(IWorld world) =>
        OpenIn(world).Select(open => $"{open.Node} never answers {Canonical.Text(open.Command)}").FirstOrDefault()
        ?? _task.Owed?.Invoke(world.Observed(Observer).Facts);

    private IEnumerable<Formula> Waits()
    {
        foreach (var user in _task.Users.Select(_task.At))
        {
            yield return new Formula.Now($"an operation is open at {user.Node}", world => OpenIn(world).Any(one => one.Node == user.Node));
        }

        if (_task.Owed is { } owed)
        {
            yield return new Formula.Now("work is left", world => owed(world.Observed(Observer).Facts) is not null);
        }
    }

    private IEnumerable<(NodeId Node, object Command)> OpenIn(IWorld world) => world.Observed(Observer).Open
        .Where(open => world.IsUp(_task.Nodes.First(at => at.Node == open.Key.Node))).Select(open => (open.Key.Node, open.Value));

    private Book Fold(Book book, Happening turn)
    {
        var move = new Move(turn, book);
        var open = turn.Input is Input.Boot ? book.Open.RemoveAll(book.Open.Keys.Where(key => key.Node == move.Node)) : book.Open;

        // What was asked is read from the input, which a role cannot make up.
        if (turn.Input is Input.Deliver { Message: Invoke invoke } deliver && deliver.Sender == Address.Outside)
        {
            (open, move.Asked) = (open.Set((move.Node, invoke.Operation), invoke.Command), (invoke.Operation, invoke.Command));
        }

        foreach (var end in turn.Effects.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>())
        {
            var command = open.Find((move.Node, end.Operation));
            open = open.Remove((move.Node, end.Operation));
            if (command is null)
            {
                move.Break(ProperAnswers, $"{move.Node} ended operation {end.Operation}, which is not open");
            }
            else if (end.Outcome == Outcome.Ok)
            {
                move.Answers.Add((end.Operation, command, end.Reply));
                move.Reach(Answering(move.Node));
            }
            else if (end.Outcome == Outcome.Failed && move.Asked?.Number == end.Operation
                && _task.MayRefuse(command, open.Where(other => other.Key.Node == move.Node).Select(other => other.Value)))
            {
                move.Asked = null;
            }
            else
            {
                move.Break(ProperAnswers, $"{move.Node} gave up on {Canonical.Text(command)}, which it has to answer");
            }
        }

        var facts = _task.Judge(book.Facts, move);
        var after = move.Book with { Open = open, Facts = facts };
        return after == book ? book : after;
    }
}
