using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>A run in which a person chooses each step among those that the checker would explore. Its first move chooses a start.</summary>
public sealed class SteeredRun : Run, IFaultHost
{
    /// <summary>The stage numbers the messages under way anew in each state. The console's numbers stay, and begin above those.</summary>
    private const int MaxStageNumber = 1_000;

    private readonly Walker _walker;
    private readonly WorldScenes _scenes;
    private readonly Dictionary<Scene, List<Offer>> _offers = new(ReferenceEqualityComparer.Instance);

    private SteeredRun(Setup setup, Subject subject, CheckerSetup checker)
        : base(setup, subject)
    {
        Checker = checker;
        var nodes = new NodeFaultCommands(() => this);
        OwnPalettes = new(
        [
            new Palette("node", FaultSyntax.NodeSummary, [nodes.Kill, nodes.Start]),
            Commands.TimePalette([TimeSyntax.Pause, .. Commands.OnMessages()]),
        ]);
        _walker = checker.NewWalker();
        _scenes = new WorldScenes(subject, checker, _walker);
        var blank = WorldScenes.Blank();
        _offers[blank] = _walker.OffersAt(null).FindAll(start => start.World is null || _scenes.IsWithinBounds(start.World));
        Begin(blank);
    }

    protected override PaletteSet OwnPalettes { get; }

    public Set<NodeId> Ids => Subject.Nodes;

    /// <summary>The checker has no partitions: it loses single messages instead.</summary>
    public FaultPlan InForce => FaultPlan.None;

    public CheckerSetup Checker { get; }

    /// <summary>What can happen next.</summary>
    public IReadOnlyList<Offer> Offers => Now.Scene.Ending is null ? _offers[Now.Scene] : [];

    /// <summary>The moves that lead to the moment that is shown.</summary>
    public List<string> Moves => [.. Stored(Now)];

    /// <exception cref="BadInput">The setup makes no sense.</exception>
    public static SteeredRun Of(AlgorithmSet algorithms, Setup setup)
    {
        var checker = CheckerSetup.Of(algorithms, setup);
        return new SteeredRun(setup, new Subject(algorithms, setup.Name, checker.Target.Scenario), checker);
    }

    /// <summary>Takes the next step of this branch. At its end, it takes a step that is not a fault, a message before a timer.</summary>
    public override void Step()
    {
        if (Now != Branch[^1])
        {
            GoTo(Now.Number + 1);
            return;
        }

        // Different ones in turn, or a process that only waits would take every step.
        var plain = Offers
            .Where(offer => offer.Step.Value is { Torn: null, Kind: not (StepKind.Crash or StepKind.Drop or StepKind.Duplicate) })
            .ToList();
        var prompt = plain.FindAll(offer => offer.Step.Value.Kind is not (StepKind.Expire or StepKind.Tick));
        if ((prompt.Count > 0 ? prompt : plain) is { Count: > 0 } choices)
        {
            Take(choices[(int)(new SplitMix64((ulong)Now.Number).Next() % (ulong)choices.Count)].Move);
        }
    }

    public override void Obey(string line, long time)
    {
        var (palette, command, given) = Commands.Parse(line, Palettes, Subject.Nodes, WhyAbsent);
        if (palette == "node")
        {
            Commands.Execute(Palettes.Find(palette, command).Command, given);
        }
        else if (command != "pause")
        {
            var number = given.Integer("message");
            var flight = FlightNumbered(number) ?? throw new BadInput($"No message {number} is under way.");
            Take(step => WorldScenes.CommandOn(flight.From, flight.To, flight.Message, step) == command, $"You cannot {command} it now.");
        }
    }

    public override long NumberOf(TraceEvent sending) => MaxStageNumber + sending.Message;

    public Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        foreach (var action in request.Actions)
        {
            var (kind, refusal) = action switch
            {
                FaultAction.Crash =>
                    (StepKind.Crash, "cannot crash now: it is down, or no crash is left. Allow more crashes under Settings."),
                FaultAction.Restart => (StepKind.Restart, "is not down."),
                _ => throw IFaultHost.Lacks("The model checker", action),
            };
            var node = ((IOfNode)action).Node;
            Take(step => step.Kind == kind && step.Where.Node == node, $"{node} {refusal}");
        }

        return Task.FromResult(new Injected());
    }

    /// <summary>The step that has led to a moment.</summary>
    public Offer OfferOf(Moment moment) => _offers[moment.Before!.Scene].First(offer => offer.Move == moment.Move);

    /// <summary>Takes the first step on offer that is wanted.</summary>
    /// <returns>False if none is.</returns>
    public bool TryTake(Func<StoryStep, bool> isWanted)
    {
        if (Offers.FirstOrDefault(offer => isWanted(offer.Step.Value)) is not { } wanted)
        {
            return false;
        }

        Take(wanted.Move);
        return true;
    }

    public override Picture Draw()
    {
        var story = Now.Number > 0 ? Checker.StoryOf(Moves) : throw new BadInput("Nothing has happened yet.");
        return StoryPicture.Of(Setup.Name, Subject.Scenario, story, Broken(), null) with { Explanation = Now.Scene.Violation };
    }

    /// <summary>The run so far as a schedule, which <c>lab replay</c> plays on the pure roles or on real processes.</summary>
    /// <exception cref="BadInput">It cannot be staged.</exception>
    public ScriptFile ToSchedule()
    {
        if (Subject.Scenario is not { } scenario || Now.Number == 0)
        {
            throw new BadInput(Now.Number == 0 ? "Nothing has happened yet." : $"{Setup.Name} has no nodes, so no cluster can play it.");
        }

        if (Setup.Origin is not null)
        {
            throw new BadInput("A schedule holds only the scenario's own operations, and the users of the watched run asked for others.");
        }

        try
        {
            var steps = GateScript.Of(scenario, Checker.StoryOf(Moves)).Steps;
            var property = scenario.Properties.FirstOrDefault(known => known == Broken());
            return new ScriptFile(1, Setup.Name, Setup.Values, property?.Name, [.. steps.Select(step => $"{step}")]);
        }
        catch (StagingFailed failed)
        {
            throw new BadInput(failed.Message);
        }
    }

    protected override Scene SceneAfter(Moment from, string move)
    {
        var taken = _offers[from.Scene].Find(offer => offer.Move == move)
            ?? throw new BadInput($"\"{SafeText.Shorten(move, 120)}\" cannot happen after step {Math.Max(0, from.Number - 1)}.");
        var offers = taken.World is null ? [] : _walker.OffersAt(taken.World);
        var scene = _scenes.After(from, taken, offers);
        _offers[scene] = offers;
        return scene;
    }

    public override string? WhyAbsent(string palette, string command) => base.WhyAbsent(palette, command) ?? (palette, command) switch
    {
        ("partition" or "link", _) => "is for Watch. Here you drop or delay single messages.",
        ("node", "pause" or "resume") => "is for Watch. Here you pause a node by holding back its messages and timers.",
        ("node", "restart") or ("clocks", _) => "is for Watch.",
        _ => null,
    };

    private Flight? FlightNumbered(long number)
    {
        if (number <= MaxStageNumber)
        {
            return Now.Scene.Flights.FirstOrDefault(flight => flight.Id == number);
        }

        var sent = Draw().Events.Select(one => one.Trace).FirstOrDefault(one => one.Kind == TraceKind.Send && NumberOf(one) == number);
        return Now.Scene.Flights.FirstOrDefault(
            flight => flight.From == sent?.Where && flight.To == sent.Peer && Canonical.Text(flight.Message) == sent.Text);
    }

    /// <summary>Only of those that a finite story can violate.</summary>
    private Property? Broken() =>
        Checker.Target.Properties.OfType<Property.Always>().FirstOrDefault(
            property => Now.Scene.Findings.Value.Any(one => one.Name == property.Name && one.IsBroken));

    private void Take(Func<StoryStep, bool> isWanted, string otherwise)
    {
        if (!TryTake(isWanted))
        {
            throw new BadInput(Now.Scene.Ending ?? otherwise);
        }
    }
}
