using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>Makes scenes of the checker's worlds, and judges them as the checker does.</summary>
internal sealed class WorldScenes(Subject subject, CheckerSetup checker, Walker walker)
{
    private const int MaxWaysOfTurn = 200;

    /// <summary>Judging a run as an endless one takes time in proportion to its length.</summary>
    private const int MaxStepsOfEndlessRun = 200;

    private readonly WorldView _view = walker.Space.CreateView();

    /// <summary>The steps that lead to each scene; null beyond the checker's bounds, where no endless run is judged.</summary>
    private readonly Dictionary<Scene, List<Offer>?> _ways = new(ReferenceEqualityComparer.Instance);

    /// <summary>Before a start is chosen.</summary>
    public static Scene Blank() => new() { Told = new([]), Findings = new([]), Lines = new([]) };

    /// <summary>The command of <c>time</c> that a step is for a message; null if it is not about that message.</summary>
    public static string? CommandOn(Address from, Address to, object message, StoryStep step) =>
        step.Where == to && step.Input is Input.Deliver deliver && deliver.Sender == from && deliver.Message.Equals(message)
            ? step.Kind switch
            {
                StepKind.Deliver or StepKind.Lost => "deliver",
                StepKind.Drop => "drop",
                StepKind.Duplicate => "duplicate",
                _ => null,
            }
            : null;

    /// <summary>Whether the checker explores a world.</summary>
    public bool IsWithinBounds(int[] world)
    {
        _view.Show(world);
        return walker.Space.Constraint?.Invoke(_view) ?? true;
    }

    /// <param name="from">The moment before.</param>
    /// <param name="taken">The step.</param>
    /// <param name="offers">What can happen after it.</param>
    public Scene After(Moment from, Offer taken, List<Offer> offers)
    {
        var step = taken.Step.Value;
        var scene = from.Scene with
        {
            Turns = [.. step.Boots.Add(step).Where(one => one.Counts).Select(one => one.Turn).OfType<Happening>()],
            Faults = [.. FaultsIn(step)],
            HasLostMessage = step.Kind is StepKind.Drop or StepKind.Lost,
            Told = new(() => StepWords.Tell(subject, step)),
            Lines = new(() => LinesOf(step)),
        };
        if (taken.World is not { } world)
        {
            var error = step.Error ?? step.Boots.First(boot => boot.Error is not null).Error!;
            var failure = PropertyFindings.Failure(error);
            return scene with { Findings = new([.. from.Scene.Findings.Value, failure]), Ending = "The step failed." };
        }

        _view.Show(world);
        var assumption = subject.Scenario?.Assumption is { } assumed && !assumed.Holds(_view) ? assumed : null;
        var before = from.Number == 0 ? [] : _ways[from.Scene];
        List<Offer>? way = before is { Count: < MaxStepsOfEndlessRun } && IsWithinBounds(world) ? [.. before, taken] : null;
        var findings = Judge(from, taken, world, assumption);
        var isOver = findings.Exists(finding => finding.IsBroken);
        findings.AddRange(walker.Space.Properties.OfType<Property.Temporal>().Select(property => Judge(property, way)));
        var steps = offers.DistinctBy(offer => offer.Label).Select(offer => offer.Step.Value).ToList();
        scene = scene with
        {
            States = [.. _view.Addresses.Select(address => new RoleState(address, _view.StateAt(address)))],
            Variables = VariablesAfter(from.Scene, step),
            Figures = step.Kind == StepKind.Boot ? [.. step.Boots.SelectMany(start => start.Figures)] : step.Figures,
            Down = _view.Addresses.Where(address => !_view.IsUp(address)).Select(address => address.Node).ToSet(),
            Flights = [.. (walker.Space.UnderWay(world) ?? []).Select((message, i) => FlightOf(message, i + 1, steps, from.Scene, step))],
            Timers = [.. steps.Where(one => one.Kind == StepKind.Expire).Select(TimerOf)],
            Findings = new(findings),
            Ending = assumption is not null ? $"The run ends, because the algorithm assumes what is no longer true: {assumption.Claim}"
                : isOver ? "The run ends at its first violation."
                : offers.Count == 0 ? "Nothing more can happen."
                : null,
        };
        _ways[scene] = way;
        return scene;
    }

    /// <summary>A node can also crash in the middle of a turn, even of the one in which it boots.</summary>
    private static IEnumerable<FaultAction> FaultsIn(StoryStep step)
    {
        var crashes = step.Boots.Add(step).Where(part => part.Kind == StepKind.Crash || part.Torn is not null)
            .Select(FaultAction (part) => new FaultAction.Crash(part.Where.Node)).Distinct();
        return step.Kind == StepKind.Restart ? crashes.Prepend(new FaultAction.Restart(step.Where.Node)) : crashes;
    }

    /// <summary>A timer may expire at any time here, so it is drawn as one that has just begun.</summary>
    private static RunningTimer TimerOf(StoryStep step) => new(step.Where, ((Input.Expire)step.Input!).Timer.Name, 1, 1);

    private static Flight FlightOf(MessageUnderWay message, int id, List<StoryStep> offered, Scene before, StoryStep taken)
    {
        var (from, to, contents) = message;
        var isLie = before.Flights.Any(flight => flight.IsLie && (flight.From, flight.To) == (from, to) && flight.Message.Equals(contents))
            || taken.Boots.Add(taken).Any(turn => turn.Where == from && turn.Effects.OfType<Effect.Send>()
                .Any(send => send.To == to && send.Message.Equals(contents) && TraitorNotes.IsLie([.. turn.Effects], send)));
        return new Flight(id, from, to, contents, [.. offered.Select(step => CommandOn(from, to, contents, step)).OfType<string>()])
        {
            IsLie = isLie,
        };
    }

    private static List<VariableFrame> VariablesAfter(Scene before, StoryStep step)
    {
        if (step.Kind == StepKind.Boot)
        {
            return [.. step.Boots.SelectMany(start => start.Changed).Select(value => new VariableFrame(value.Path, value.After, false))];
        }

        return [.. before.Variables.Select(variable => step.Changed.FirstOrDefault(change => change.Path == variable.Name) is { } change
            ? new VariableFrame(variable.Name, change.After, true)
            : variable with { HasChanged = false })];
    }

    private List<RunFinding> Judge(Moment from, Offer taken, int[] world, Assumption? broken)
    {
        var findings = new List<RunFinding>();
        foreach (var property in walker.Space.Properties.OfType<Property.Always>())
        {
            findings.Add(broken is null ? Judge(property, from, taken) : property.Outside(broken));
        }

        if (IsWithinBounds(world) && walker.Space.ValidEnd is { } isValid && walker.IsEnd(world) && !isValid(_view))
        {
            findings.Add(ModelChecker.DeadlockFreedom.Broken("Nothing more can happen, and the work is not done."));
        }

        return findings;
    }

    private RunFinding Judge(Property.Temporal property, List<Offer>? way) =>
        way is not null && EndlessRuns.Violation(walker.Space, way, property) is { } sentence
            ? property.Broken(sentence)
            : property.NotJudged("It speaks of runs without end, so no run so far can show that it holds. Ask the checker at the start.");

    private RunFinding Judge(Property.Always property, Moment from, Offer taken)
    {
        try
        {
            if (!property.Holds(_view))
            {
                var story = checker.StoryOf(from.Path().Skip(1).Select(moment => moment.Move).Append(taken.Move));
                var words = new StoryWords(subject.Family.Name, checker.Target, subject.Forms);
                return property.Broken(words.Ending(story, property) ?? property.Claim).Under(words.Headline(story, property));
            }
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return property.Broken($"The property itself threw {error.GetType().Name}: {error.Message}");
        }

        var hadEvidence = from.Scene.Findings.Value.Any(finding => finding.Name == property.Name && finding.Holds);
        var hasEvidence = RunEvidence.For(property) is { } evidence ? Shows(taken.Step.Value, evidence) : from.Number > 0;
        return hadEvidence || hasEvidence ? property.Held() : property.WithoutEvidence();
    }

    private bool Shows(StoryStep step, RunEvidence evidence)
    {
        if (step is { Torn: null, Turn: { } turn })
        {
            evidence.See(subject.Scenario!.Seen(turn));
        }

        evidence.See(_view);
        return evidence.IsFound;
    }

    /// <summary>The checker remembers turns instead of running them. So the turn runs again, in each way until one ends alike.</summary>
    private IReadOnlyList<SourceLine> LinesOf(StoryStep step)
    {
        if (step is not { Input: { } input, Before: { } before, After: { } after, Torn: null })
        {
            return [];
        }

        var choices = new ChoicePath();
        var context = new TurnContext(step.Where, choices, () => step.Clock ?? default);
        for (var way = 0; way < MaxWaysOfTurn; way++)
        {
            Step? turn = null;
            choices.Restart();
            var lines = RanLines.During(() => turn = subject.Scenario!.RoleAt(step.Where).Take(before, input, context));
            if (turn!.State.Equals(after) && turn.Effects.OfType<Effect.Send>().SequenceEqual(step.Effects.OfType<Effect.Send>()))
            {
                return lines;
            }

            if (!choices.Advance())
            {
                break;
            }
        }

        return [];
    }
}
