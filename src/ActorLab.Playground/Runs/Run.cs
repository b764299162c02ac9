namespace ActorLab.Playground;

/// <summary>A run with its branches, and the moment that is shown. A branch is a list of moves, and so is a link to it.</summary>
internal abstract class Run(Setup setup, Subject subject)
{
    public const int MaxMoments = 20_000;
    public const int MaxBranches = 20;

    private readonly List<Moment> _tips = [];
    private List<Moment> _branch = [];
    private int _at;

    public Setup Setup => setup;

    public Subject Subject => subject;

    public Moment Now => _branch[_at];

    /// <summary>The last moment of each branch, the oldest branch first.</summary>
    public IReadOnlyList<Moment> Tips => _tips;

    /// <summary>The branch that is shown, from its first moment to its last.</summary>
    public IReadOnlyList<Moment> Branch => _branch;

    public int BranchNumber => _tips.IndexOf(_branch[^1]);

    /// <summary>The console's commands that apply to it.</summary>
    public abstract PaletteSet Palettes { get; }

    /// <summary>Carries out a line of the console.</summary>
    /// <param name="line">As it was typed.</param>
    /// <param name="time">What the page's clock shows.</param>
    /// <exception cref="BadInput">It makes no sense now.</exception>
    public abstract void Obey(string line, long time);

    /// <summary>Goes on by one step that has something to tell.</summary>
    public abstract void Step();

    /// <summary>The way to the moment that is shown, as a space-time diagram.</summary>
    public abstract Picture Draw();

    /// <summary>The moves that a link stores for the way to a moment.</summary>
    public virtual IEnumerable<string> Stored(Moment moment) => moment.Path().Skip(1).Select(one => one.Move);

    /// <summary>Takes one of the moves of <see cref="Stored"/> again.</summary>
    /// <exception cref="BadInput">It is not possible now.</exception>
    public virtual void Restore(string move) => Take(move);

    public void GoTo(int number) => _at = Math.Clamp(number, 0, _branch.Count - 1);

    /// <summary>Shows the end of another branch.</summary>
    public void Choose(int branch)
    {
        _branch = _tips[Math.Clamp(branch, 0, _tips.Count - 1)].Path();
        _at = _branch.Count - 1;
    }

    /// <summary>Goes on from the moment that is shown. A move that has not been made there before begins a branch.</summary>
    /// <exception cref="BadInput">It is not possible now.</exception>
    public void Take(string move)
    {
        var from = Now;
        if (_at + 1 < _branch.Count && _branch[_at + 1].Move == move)
        {
            _at++;
        }
        else if (from.Next.Find(next => next.Move == move) is { } known)
        {
            Choose(_tips.FindIndex(tip => tip.Path().Contains(known)));
            _at = known.Number;
        }
        else
        {
            Grow(from, move);
        }
    }

    /// <summary>The scene after a move that is new at this moment.</summary>
    /// <exception cref="BadInput">It is not possible there.</exception>
    protected abstract Scene SceneAfter(Moment from, string move);

    protected void Begin(Scene first)
    {
        _branch = [new Moment(null, "", first)];
        _tips.Add(_branch[0]);
    }

    private void Grow(Moment from, string move)
    {
        var branches = from.Next.Count > 0;
        if (from.Scene.Ending is { } ending)
        {
            throw new BadInput($"{ending} Go back to try other steps.");
        }

        if (from.Number == MaxMoments || (branches && _tips.Count == MaxBranches))
        {
            throw new BadInput($"A run has at most {MaxBranches} branches of {MaxMoments:N0} steps: start it again.");
        }

        var next = new Moment(from, move, SceneAfter(from, move));
        from.Next.Add(next);
        if (branches)
        {
            _tips.Add(next);
            _branch = next.Path();
        }
        else
        {
            _tips[BranchNumber] = next;
            _branch.Add(next);
        }

        _at = next.Number;
    }
}
