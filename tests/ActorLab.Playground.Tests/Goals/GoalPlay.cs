using System.Text.Json.Nodes;
using ActorLab.BrowserCluster;
using ActorLab.BrowserPrograms;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>One reader's attempt at a goal, in a session of its own, as the page or <c>lab learn</c> would open it.</summary>
internal sealed class GoalPlay
{
    private readonly BrowserLessonHost _host;
    private readonly LessonSession _session;
    private readonly object _start;
    private readonly List<MoveMade> _moves = [];

    /// <param name="source">The lesson's file on the site.</param>
    /// <param name="number">Of the step, from 1.</param>
    public GoalPlay(JsonNode source, int number)
    {
        var plan = LessonFile.Parse(source.Text("name"), source.Text("text"), "The lesson");
        _host = plan.Run is [ProgramCourse.Name] ? new ProgramLessonHost(source, _ => { })
            : ClusterLessonHost.Takes(plan) ? new ClusterLessonHost(plan, _ => { })
            : new SimulatedLessonHost(source, OwnerOf, _ => { });
        _session = new LessonSession(_host, _host, _host);
        _session.Start(plan);
        ResultOf(_session.GoTo(number, CancellationToken.None));
        var posed = ResultOf(_session.Next(_ => { }, CancellationToken.None));
        Assert.True(posed.Phase == LessonPhase.Goal, posed.Note);
        _start = Now;
    }

    public LessonState State => _session.Current.State!;

    public bool IsReached => State.Phase == LessonPhase.Seen;

    /// <summary>Whether time runs between the moves, so that the lesson may see a state a little later than it came about.</summary>
    public bool HasTime => !State.Step.IsForModel && _host is not ProgramLessonHost;

    /// <summary>The moves so far, in words.</summary>
    public List<string> Told { get; } = [];

    /// <summary>What the stage has shown, as the type that the goal's statement reads.</summary>
    public object Stage => (_start, Now) switch
    {
        (Moment start, Moment now) => new RolesSeen(start, now, _moves),
        (ClusterMoment start, ClusterMoment now) => new AkkaSeen(start, now),
        (_, var order) => order,
    };

    private object Now => _host switch
    {
        ProgramLessonHost programs => programs.Position.Moment,
        ClusterLessonHost bank => bank.Moment,
        SimulatedLessonHost roles when IsOnHistory => roles.Model.Order,
        _ => Steered?.Now ?? ((SimulatedLessonHost)_host).Nodes.Moment,
    };

    private bool IsOnHistory => State.Step.Commands[0].Line.StartsWith("model history", StringComparison.Ordinal);

    private SteeredRun? Steered => State.Step.IsForModel && !IsOnHistory ? ((SimulatedLessonHost)_host).Model.Walk.Run : null;

    public static IEnumerable<string> LinesOf((string Old, string New)[] edits) =>
        edits.Select(edit => $"program edit {ModelGoal.Quoted(edit.Old)} {ModelGoal.Quoted(edit.New)}");

    /// <summary>Shows the solution, and returns its moves. In the checker, these are single steps.</summary>
    public List<string> Solve()
    {
        var posed = State;
        var solved = ResultOf(_session.Next(_ => { }, CancellationToken.None));
        Assert.True(IsReached, solved.Note);
        return _start is Moment start && Steered is { } run
            ? [.. run.Now.Path().Skip(start.Number + 1).Select(moment => ModelGoal.LineOf(moment.Move))]
            : [.. posed.Step.Solution.Select(command => posed.Step.IsMove(command) ? solved.Fill(command.Line) : LessonGoal.Wait)];
    }

    /// <returns>False if it was refused.</returns>
    public bool TryMove(string line)
    {
        try
        {
            var move = new MoveMade(State.Fill(line), (Now as Moment)?.Number ?? 0);
            var outputs = new List<Output>();
            ResultOf(_session.Move(move.Line, outputs.Add, CancellationToken.None));
            _moves.Add(move);
            var words = outputs.SelectMany(Observation.LinesOf).FirstOrDefault();
            Told.Add(Steered is null ? $"{move.Line} ({SafeText.Shorten(words ?? "", 70)})" : words ?? move.Line);
            return true;
        }
        catch (BadInput)
        {
            return false;
        }
    }

    /// <summary>The moves that can be made now, in a list for each kind, so that a frequent kind does not crowd out the others.</summary>
    /// <param name="atConsole">Whether to try steps and faults that the stage does not offer, as one can in <c>lab learn</c>.</param>
    /// <param name="edits">Those of the goal's statement.</param>
    public List<List<string>> Offers(bool atConsole, (string Old, string New)[] edits)
    {
        var goal = State.Step.Goal!;
        var offers = goal.Buttons.Select(button => button.Line).Concat(LinesOf(edits)).Select(line => new List<string> { line }).ToList();
        if (Now is HistoryOrder)
        {
            return offers;
        }

        if (Steered is { } run)
        {
            var steps = run.Offers.Zip(ModelWords.OfOffers(run))
                .Where(pair => atConsole || (!ModelGoal.IsTorn(pair.First.Step.Value) && IsAllowed(pair.Second)))
                .GroupBy(pair => (pair.First.Step.Value.Kind, ModelGoal.IsTorn(pair.First.Step.Value)));
            offers.AddRange(steps.Select(kind => kind.Select(pair => ModelGoal.LineOf(pair.First.Move)).ToList()));
            return atConsole ? [.. offers, ["model offers", "model show", "model deliver"]] : offers;
        }

        var commands = CommandsOnStage()
            .Where(line => (atConsole && HasTime) || goal.Allowed.Any(words => line.StartsWith(words, StringComparison.Ordinal)));
        return [.. offers, [LessonGoal.Wait], .. commands.GroupBy(line => line.Split(' ')[1]).Select(kind => kind.ToList())];

        bool IsAllowed(string words) =>
            goal.Allowed.IsEmpty || goal.Allowed.Any(one => LinePattern.Match(one, words, State.Values) != null);
    }

    private static LessonState ResultOf(Task<LessonState> work) => work.GetAwaiter().GetResult();

    /// <summary>As in a browser, a run knows only its own algorithm.</summary>
    private static AlgorithmSet OwnerOf(string name) => new(() => [.. Page.Algorithms.All.Where(algorithm => algorithm.Families
        .Select(family => family.Name).Concat(algorithm.Models.Select(model => model.Name))
        .Contains(Page.Algorithms.FamilyName(name).Split(':')[0]))]);

    private IEnumerable<string> CommandsOnStage()
    {
        if (_host is ProgramLessonHost { Position.Moment.Messages.After: { } actors })
        {
            return actors.Remote.SelectMany(remote => Inspection.MessageMoves.Of(remote, actors)).Select(move => move.Line);
        }

        var nodes = Now is Moment moment
            ? moment.Path()[0].Scene.States.Select(role => role.Address.Node.Name).Distinct().ToList()
            : [.. ((ClusterMoment)Now).Akka.Nodes.Select(node => node.Name)];
        var cuts = nodes.Select(node => $"partition isolate {node} --add").Concat(Enumerable.Range(1, nodes.Count - 1)
            .Select(count => $"partition split {string.Join(',', nodes[..count])}|{string.Join(',', nodes[count..])}"));
        return [.. nodes.SelectMany(node => new[] { $"node kill {node}", $"node start {node}" }), .. cuts, "partition heal"];
    }
}
