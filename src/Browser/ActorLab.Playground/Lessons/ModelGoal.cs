using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>A lesson's goal in a steered run: which steps the reader is offered, and whether they can still reach it.</summary>
/// <param name="walk">It is where the reader's turn begins.</param>
/// <param name="step">Has the goal.</param>
/// <param name="solution">Each move, with the line of a button if it is the first that this button makes.</param>
internal sealed class ModelGoal(ModelWalk walk, LessonStep step, List<(string Move, string? Button)> solution)
{
    /// <summary>Each of these is put into words, to match the goal's patterns. That takes a browser some milliseconds.</summary>
    private const int MaxWorldsInWords = 120;

    /// <summary>The checker's own search for a violation, which takes a browser about a second.</summary>
    private const int MaxWorlds = 4_000;

    private const string AllTried = "The checker has tried all that can still happen.";

    private readonly LessonGoal _goal = step.Goal!;
    private readonly Moment _start = walk.Run.Now;

    /// <summary>A crash in the middle of a turn would put a menu behind every message, so only a goal that needs one offers them.</summary>
    public required bool OffersTornTurns { get; init; }

    public LessonStep Step => step;

    private SteeredRun Run => walk.Run;

    public bool IsAtStart => Run.Now == _start;

    public static string LineOf(string move) => $"model move {Quoted(move)}";

    /// <summary>A backslash escapes nothing within single quotes, so an apostrophe stands in double quotes.</summary>
    public static string Quoted(string word) => $"'{word.Replace("'", "'\"'\"'", StringComparison.Ordinal)}'";

    public static bool IsTorn(StoryStep step) => step.Torn is not null || step.Boots.Any(boot => boot.Torn is not null);

    public GoalOutlook Ponder(LessonState state)
    {
        var made = Run.Now.Path().Skip(_start.Number + 1).Select(moment => moment.Move).ToList();
        if (made.Count < solution.Count && made.SequenceEqual(solution.Take(made.Count).Select(known => known.Move)))
        {
            return new GoalOutlook(solution[made.Count].Button ?? LineOf(solution[made.Count].Move));
        }

        return AskChecker(state) ?? Search(state);
    }

    public IEnumerable<Offer> Allowed(Map<string, string> values)
    {
        var offers = _goal.Allowed.IsEmpty ? Run.Offers : Run.Offers.Zip(ModelWords.OfOffers(Run))
            .Where(pair => _goal.Allowed.Any(pattern => LinePattern.Match(pattern, pair.Second, values) is not null))
            .Select(pair => pair.First);
        return offers.Where(offer => OffersTornTurns || !IsTorn(offer.Step.Value));
    }

    private GoalOutlook DeadEnd(string reason) =>
        new(null, _goal.IsRetry ? "This way does not put the new rule to the test." : $"The goal is out of reach from here. {reason}");

    /// <returns>Null unless the goal is that a safety property breaks, and the checker has found a way or has seen every state.</returns>
    private GoalOutlook? AskChecker(LessonState state)
    {
        var wanted = step.Checks.SelectMany(check => check.See).ToList();
        var property = Run.Checker.Target.Properties.OfType<Property.Always>()
            .FirstOrDefault(known => wanted.Exists(pattern => pattern.StartsWith(ModelWords.Broken(known.Name), StringComparison.Ordinal)));
        if (property is null || Run.Now.Scene.Ending is not null)
        {
            return null;
        }

        var answer = new Question(Run.Checker, Run.Moves, _ => { }) { MaxWorlds = MaxWorlds }.WayToBreak(property);
        if (answer.Holds == true)
        {
            return DeadEnd(AllTried);
        }

        var isWholeGoal = wanted is [var only] && only == ModelWords.Broken(property.Name) && _goal.Got.IsEmpty;
        return isWholeGoal && answer.Way is [var move, ..] && Allowed(state.Values).Any(offer => offer.Move == move)
            ? new GoalOutlook(LineOf(move))
            : null;
    }

    /// <summary>Tries the steps on offer, the nearest states first.</summary>
    private GoalOutlook Search(LessonState state)
    {
        if (step.Checks.Any(check => check.Line != "model show"))
        {
            return Run.Offers.Count == 0 ? DeadEnd("Nothing more can happen.") : new GoalOutlook(null);
        }

        var back = Run.Bookmark();
        var seen = new HashSet<string>();
        var ways = new Queue<Seq<string>>([[]]);
        try
        {
            for (var tried = 0; ways.TryDequeue(out var way); tried++)
            {
                if (tried == MaxWorldsInWords)
                {
                    return new GoalOutlook(null);
                }

                back();
                var awaited = LessonGoal.AwaitedAfter(state.Attempt!.AwaitedOf(_goal), [.. way.SelectMany(walk.Step)], state.Values);
                if (!way.IsEmpty && awaited.IsEmpty && Holds(state.Values))
                {
                    return new GoalOutlook(LineOf(way[0]));
                }

                foreach (var offer in Allowed(state.Values).Where(offer => seen.Add(KeyOf(offer, awaited))))
                {
                    ways.Enqueue(way.Add(offer.Move));
                }
            }
        }
        finally
        {
            back();
        }

        // A button may make steps that the stage does not offer.
        return !_goal.Allowed.IsEmpty && !_goal.Buttons.IsEmpty && Run.Offers.Count > 0 ? new GoalOutlook(null)
            : DeadEnd(seen.Count == 0 ? "No move is left." : AllTried);
    }

    /// <summary>Two steps to the same state are tried once, unless the goal is about what they say.</summary>
    private static string KeyOf(Offer offer, Seq<Seq<AwaitedLine>> awaited) =>
        string.Join('\n', awaited.SelectMany(lines => lines).Select(line => line.Pattern))
        + $" {(!awaited.IsEmpty || offer.World is null ? offer.Move : "")} {string.Join(',', offer.World ?? [])}";

    private bool Holds(Map<string, string> values)
    {
        var outputs = new List<Output>();
        ModelWords.ShowState(Run, new OutputWriter(outputs.Add));
        outputs.Add(new Output.Exit(ExitCode.Success));
        return step.Checks.All(check => new Observation(check, outputs, values).Miss is null);
    }
}
