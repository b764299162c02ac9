using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>A steered run that takes the commands of the palette <c>model</c>.</summary>
public sealed class ModelWalk
{
    private const int MaxMessagesAtOnce = 300;
    private const int MaxListed = 60;
    private const int MaxMarks = 100;

    private readonly SteeredRun _run;
    private readonly bool _isQuickLocally;
    private readonly Dictionary<string, Moment> _marks = [];
    private List<string> _lastWords = [];

    /// <param name="algorithms">Has the scenario.</param>
    /// <param name="opening">The arguments of <c>model open</c>.</param>
    /// <param name="reel">Gets the steps.</param>
    /// <param name="gate">Held during each command.</param>
    public ModelWalk(AlgorithmSet algorithms, CommandContext opening, Reel reel, Lock gate)
    {
        _run = SteeredRun.Of(algorithms, ModelSyntax.SetupOf(algorithms, opening));
        _isQuickLocally = opening.Flag("quick-local");
        Step(Find(opening.TextOrNull("start") ?? "*", opening).Move);
        var kind = _run.Setup.Name.Contains(':') ? "A flawed attempt" : "The model checker";
        Camera = new RunCamera(reel, _run, $"{kind}, one chosen step at a time", gate);
    }

    public RunCamera Camera { get; }

    public SteeredRun Run => _run;

    /// <summary>Gives the steps that a reader may take now; null unless a goal confines them.</summary>
    public Func<IEnumerable<Offer>>? Allowed { get; set; }

    private IEnumerable<Offer> Possible => Allowed?.Invoke() ?? _run.Offers;

    /// <summary>Takes a move, and then the messages within nodes if those are quick.</summary>
    /// <returns>The turns, in words.</returns>
    public List<string> Step(string move)
    {
        _run.Take(move);
        _lastWords = WordsOfLastStep();
        for (var count = 0; _isQuickLocally && count < MaxMessagesAtOnce && _run.TryTake(IsLocal); count++)
        {
            _lastWords.AddRange(WordsOfLastStep());
        }

        return _lastWords;
    }

    public void Show(CommandContext c) => ModelWords.ShowState(_run, c);

    public void ListOffers(CommandContext c)
    {
        var offers = Offers();
        foreach (var offer in offers.Take(MaxListed))
        {
            c.Line(offer.Text);
        }

        c.Line(_run.Now.Scene.Ending ?? Counted.Of(offers.Count, "offer"), Tone.Dim);
    }

    public void Take(CommandContext c) => Follow(ModelSyntax.PatternsIn(c, "steps").Select(pattern => Find(pattern, c).Move), c);

    public void Move(CommandContext c) => Follow([c.Text("move")], c);

    public void Deliver(CommandContext c) => Follow(MovesOnMessages(c, StepKind.Deliver, StepKind.Lost), c);

    public void Drop(CommandContext c) => Follow(MovesOnMessages(c, StepKind.Drop), c);

    public void Check(CommandContext c, Action<CheckProgress> progress)
    {
        var answer = new Question(_run.Checker, _run.Moves, progress).CanItBreak();
        foreach (var move in answer.Way)
        {
            RequireAllowed(move);
            _run.Take(move);
            Tell(WordsOfLastStep(), c);
            Camera.Shoot();
        }

        ModelWords.ShowViolations(_run, c);
        Conclude(answer, c);
    }

    public void Values(CommandContext c, Action<CheckProgress> progress) =>
        Conclude(new Question(_run.Checker, _run.Moves, progress).WhichValues(), c);

    public void Mark(CommandContext c) =>
        _marks[c.Text("name")] = _marks.Count < MaxMarks ? _run.Now : throw new CommandFailed($"A run has at most {MaxMarks} marks.");

    public void Back(CommandContext c)
    {
        _run.Show(Marked(c));
        Camera.Shoot("Back at an earlier moment.");
        Show(c);
    }

    /// <summary>Films the moment to which <see cref="Back"/> would go.</summary>
    public void PreviewBack(CommandContext c)
    {
        var present = _run.Now;
        Back(c);
        _run.Show(present);
    }

    private static bool Matches(string pattern, string text) => LinePattern.Match(pattern, text, default) is not null;

    private Moment Marked(CommandContext c) =>
        _marks.GetValueOrDefault(c.Text("name")) ?? throw new BadInput(Suggest.Unknown("mark", c.Text("name"), _marks.Keys));

    private void Conclude(Answer answer, CommandContext c)
    {
        Camera.Shoot(answer.Sentence);
        c.Line(answer.Holds is null ? throw new CommandFailed(answer.Sentence) : answer.Sentence, Tone.Strong);
    }

    /// <summary>Faults come after the other steps, and crashes within a turn last.</summary>
    private List<(Offer Offer, string Text)> Offers() =>
    [
        .. _run.Offers.Zip(ModelWords.OfOffers(_run)).IntersectBy(Possible.Select(offer => offer.Move), pair => pair.First.Move)
            .OrderBy(pair => pair.First.Step.Value switch
            {
                var step when ModelGoal.IsTorn(step) => 2,
                { Kind: StepKind.Drop or StepKind.Duplicate or StepKind.Crash } => 1,
                _ => 0,
            }),
    ];

    /// <summary>The run itself refuses a move that cannot happen at all.</summary>
    private void RequireAllowed(string move)
    {
        if (Allowed is not null && _run.Offers.Except(Allowed()).Any(offer => offer.Move == move))
        {
            throw new CommandFailed("This goal does not allow that step: model offers lists those that it does.");
        }
    }

    private Offer Find(string pattern, CommandContext c)
    {
        if (Offers().Find(offer => offer.Offer.Move == pattern || Matches(pattern, offer.Text)).Offer is { } found)
        {
            return found;
        }

        c.Line("What can happen:", Tone.Dim);
        ListOffers(c);
        throw new CommandFailed($"Nothing that can happen now matches \"{SafeText.Shorten(pattern, 80)}\".");
    }

    /// <param name="moves">Each is found only after the one before has been taken.</param>
    /// <param name="c">The command.</param>
    private void Follow(IEnumerable<string> moves, CommandContext c)
    {
        var from = _run.Now.Number;
        foreach (var move in moves)
        {
            RequireAllowed(move);
            Tell(Step(move), c);
            if (!ModelSyntax.IsAtOnce(c))
            {
                Camera.Shoot();
            }
        }

        if (_run.Now.Number == from)
        {
            throw new CommandFailed(_run.Now.Scene.Ending ?? "No such step is possible now: model offers lists those that are.");
        }

        if (ModelSyntax.IsAtOnce(c))
        {
            Camera.Shoot(note: "");
        }

        ModelWords.ShowViolations(_run, c);
    }

    private static void Tell(List<string> lines, CommandContext c) => lines.ForEach(line => c.Line(line));

    private static bool IsLocal(StoryStep step) =>
        step is { Kind: StepKind.Deliver, Torn: null, Input: Input.Deliver letter } && letter.Sender.Node == step.Where.Node;

    private List<string> WordsOfLastStep() => [.. _run.Now.Scene.Told.Value.Select(ModelWords.Of)];

    private IEnumerable<string> MovesOnMessages(CommandContext c, params StepKind[] kinds)
    {
        var until = ModelSyntax.PatternsIn(c, "until");
        for (var count = 0; count < MaxMessagesAtOnce; count++)
        {
            var wanted = Possible.Where(offer => kinds.Contains(offer.Step.Value.Kind) && IsMeant(offer.Step.Value, c));
            if (wanted.MinBy(offer => SentAt(offer.Step.Value)) is not { } oldest)
            {
                yield break;
            }

            yield return oldest.Move;
            if (until.Any(pattern => _lastWords.Exists(line => Matches(pattern, line))))
            {
                yield break;
            }
        }

        throw new CommandFailed($"Messages are still under way after {MaxMessagesAtOnce} steps.");
    }

    private static bool IsMeant(StoryStep step, CommandContext c)
    {
        if (step is not { Torn: null, Input: Input.Deliver letter })
        {
            return false;
        }

        var text = $"{MessageNames.Of(letter.Message)} from {letter.Sender.Node} to {step.Where.Node}";
        return ModelSyntax.PatternsIn(c, "only").DefaultIfEmpty("*").Any(pattern => Matches(pattern, text))
            && !ModelSyntax.PatternsIn(c, "except").Any(pattern => Matches(pattern, text));
    }

    /// <summary>The number of the first moment since which the step's message has been under way.</summary>
    private int SentAt(StoryStep step)
    {
        var moment = _run.Now;
        while (moment.Before?.Scene.Flights.Any(flight => WorldScenes.CommandOn(flight.From, flight.To, flight.Message, step) != null)
            == true)
        {
            moment = moment.Before;
        }

        return moment.Number;
    }
}
