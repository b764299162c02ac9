using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>The palette <c>model</c>, in a lab and in the playground. It holds one run, whose steps it films for a lesson.</summary>
/// <param name="find">The algorithm that has a scenario or model of some name.</param>
public sealed class ModelPalette(Func<string, AlgorithmSet> find) : ILessonStage
{
    private readonly Lock _gate = new();
    private ModelWalk? _walk;
    private ModelGoal? _goal;

    /// <summary>Null unless a history was begun after the last run.</summary>
    private HistoryOrder? _order;

    /// <summary>Whether the command that runs is a reader's move towards a goal.</summary>
    private bool _isConfined;

    public Reel Reel { get; } = new();

    public Palette Palette => field ??= new(LessonCommand.ModelPalette, ModelSyntax.Summary,
    [
        With(ModelSyntax.Open, (c, _) => Open(c)),
        With(ModelSyntax.Offers, (c, _) => Walk.ListOffers(c)),
        With(ModelSyntax.Mark, (c, _) => Walk.Mark(c)),
        With(ModelSyntax.Take, (c, _) => Walk.Take(c)),
        With(ModelSyntax.Move, (c, _) => Walk.Move(c)),
        With(ModelSyntax.Deliver, (c, _) => Walk.Deliver(c)),
        With(ModelSyntax.Drop, (c, _) => Walk.Drop(c)),
        With(ModelSyntax.Show, (c, _) => Walk.Show(c)),
        With(ModelSyntax.Back, (c, _) => Walk.Back(c)),
        With(ModelSyntax.Check, (c, progress) => Walk.Check(c, progress)),
        With(ModelSyntax.Values, (c, progress) => Walk.Values(c, progress)),
        With(ModelSyntax.History, (c, _) => Show(HistoryOrder.Parse(ModelSyntax.PatternsIn(c, "operations")), c)),
        With(ModelSyntax.Place, (c, _) => Show(Order.With(c.Text("who")), c)),
        With(ModelSyntax.Order, (c, _) => Judge(c)),
    ]);

    public ModelWalk Walk => _walk ?? throw new CommandFailed("No run is open: model open begins one.");

    public HistoryOrder Order => _order ?? throw new CommandFailed("No history is open: model history begins one.");

    public bool Introduce(LessonStep step)
    {
        if (!step.Commands[0].IsForModel)
        {
            return false;
        }

        try
        {
            lock (_gate)
            {
                ShootBefore([.. step.Commands.TakeWhile(command => command.IsForModel).Select(command => command.Line)]);
                return true;
            }
        }
        catch (Exception refusal) when (refusal is BadInput or CommandFailed)
        {
            return false; // The step says so when it runs.
        }
    }

    public void Pose(LessonState state)
    {
        lock (_gate)
        {
            if (state.Step.IsForModel && _order is { } order)
            {
                Reel.Add(ShotWeight.Essential, order.ToShot);
            }
            else if (state.Step.IsForModel && _walk is { } walk)
            {
                _goal = state.Attempt!.Moves.IsEmpty ? Reel.Unfilmed(() => Solve(state)) : _goal;
                walk.Camera.Pose([.. _goal!.Allowed(state.Values).Select(offer => offer.Move)], note: _goal.IsAtStart ? "" : null);
            }
        }
    }

    public void Confine(LessonState? state)
    {
        lock (_gate)
        {
            _isConfined = state is { Step.IsForModel: true };
            var goal = _isConfined && ReferenceEquals(_goal?.Step, state!.Step) ? _goal : null;
            _walk?.Allowed = goal is null ? null : () => goal.Allowed(state!.Values);
        }
    }

    public Action? Bookmark(LessonStep step)
    {
        lock (_gate)
        {
            if (step.IsForModel && _order is { } order)
            {
                return () => _order = order;
            }

            if (!step.IsForModel || _walk is not { } walk)
            {
                return null;
            }

            var back = walk.Run.Bookmark();
            return () =>
            {
                lock (_gate)
                {
                    _walk = walk;
                    _order = null;
                    back();
                }
            };
        }
    }

    public GoalOutlook? Ponder(LessonState state)
    {
        lock (_gate)
        {
            if (state.Step.IsForModel && _order is { } order)
            {
                return order.Ponder(state.Step.Goal!);
            }

            return ReferenceEquals(_goal?.Step, state.Step) ? _goal.Ponder(state) : null;
        }
    }

    /// <summary>Finds the moves that the commands of a goal's solution make, and takes them back.</summary>
    private ModelGoal Solve(LessonState state)
    {
        var palettes = new PaletteSet([Palette]);
        var run = Walk.Run;
        var back = Bookmark(state.Step)!;
        var moves = new List<(string Move, string? Button)>();
        var isTorn = false;
        try
        {
            foreach (var line in state.Step.Solution.Select(command => command.Line))
            {
                var from = run.Now.Number;
                var (palette, name, given) = Commands.Parse(state.Fill(line), palettes, []);
                Commands.Execute(palettes.Find(palette, name).Command, given);
                var button = state.Step.Goal!.Buttons.Any(known => known.Line == line) ? state.Fill(line) : null;
                var made = run.Now.Path().Skip(from + 1).ToList();
                moves.AddRange(made.Select((moment, place) => (moment.Move, place == 0 ? button : null)));
                isTorn |= made.Exists(moment => ModelGoal.IsTorn(run.OfferOf(moment).Step.Value));
            }
        }
        catch (Exception refusal) when (refusal is BadInput or CommandFailed)
        {
            moves.Clear(); // The step says so when its solution is shown.
        }

        back();
        return new ModelGoal(Walk, state.Step, moves) { OffersTornTurns = isTorn };
    }

    /// <summary>A step that opens a run begins after its first commands with <c>--at-once</c>, which are tried on a copy.</summary>
    private void ShootBefore(List<string> lines)
    {
        var palettes = new PaletteSet([Palette]);
        var calls = lines.ConvertAll(line => Commands.Parse(line, palettes, []));
        var order = calls[0].Command == ModelSyntax.History.Name ? HistoryOrder.Parse(ModelSyntax.PatternsIn(calls[0].Given, "operations"))
            : calls[0].Command == ModelSyntax.Open.Name ? null : _order;
        if (order is not null)
        {
            Reel.Add(ShotWeight.Essential, order.ToShot);
            return;
        }

        if (calls[0].Command == ModelSyntax.Back.Name)
        {
            Walk.PreviewBack(calls[0].Given);
            return;
        }

        var present = _walk;
        try
        {
            if (calls[0].Command == ModelSyntax.Open.Name)
            {
                _walk = NewWalk(calls[0].Given);
                foreach (var (palette, name, given) in calls.Skip(1).TakeWhile(call => ModelSyntax.IsAtOnce(call.Given)))
                {
                    Commands.Execute(palettes.Find(palette, name).Command, given);
                }
            }

            Walk.Camera.Shoot(note: "");
        }
        finally
        {
            _walk = present;
        }
    }

    private ModelWalk NewWalk(CommandContext c) => new(find(c.Text("name")), c, Reel, _gate);

    private void Open(CommandContext c)
    {
        _walk = NewWalk(c);
        _order = null;
        _walk.Camera.Shoot();
        _walk.Show(c);
    }

    private void Show(HistoryOrder order, CommandContext c)
    {
        _order = order;
        Reel.Add(ShotWeight.Essential, order.ToShot);
        c.Line(order.Describe());
    }

    private void Judge(CommandContext c)
    {
        c.Line(Order.Describe());
        c.Line((Order with { Placed = [] }).CanBeCompleted() ? "The checker finds an order." : "The checker finds no order.", Tone.Strong);
    }

    private Command With(Command syntax, Action<CommandContext, Action<CheckProgress>> handle) => syntax with
    {
        TimeLimit = TimeSpan.FromMinutes(5),
        Handler = (c, stopped) =>
        {
            lock (_gate)
            {
                if (_isConfined && (syntax == ModelSyntax.Open || syntax == ModelSyntax.Back || syntax == ModelSyntax.History))
                {
                    throw new CommandFailed("A goal is open in this run: lesson undo takes a move back, and lesson skip leaves the goal.");
                }

                handle(c, progress =>
                {
                    stopped.ThrowIfCancellationRequested();
                    c.Progress($"{Counted.Of(progress.Distinct, "state")} so far");
                });
            }

            return Task.CompletedTask;
        },
    };
}
