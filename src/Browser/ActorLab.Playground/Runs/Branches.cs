namespace ActorLab.Playground;

/// <summary>The tree of a run's moments, and the one that is shown. A branch is a list of moves, and so is a link to it.</summary>
public abstract class Branches<TMoment>
    where TMoment : Moment<TMoment>
{
    public const int MaxMoments = 20_000;
    public const int MaxBranches = 20;

    private readonly List<TMoment> _tips = [];
    private List<TMoment> _branch = [];
    private int _at;

    public TMoment Now => _branch[_at];

    /// <summary>The last moment of each branch, the oldest branch first.</summary>
    public IReadOnlyList<TMoment> Tips => _tips;

    /// <summary>The branch that is shown, from its first moment to its last.</summary>
    public IReadOnlyList<TMoment> Branch => _branch;

    public int BranchNumber => _tips.IndexOf(_branch[^1]);

    public void GoTo(int number) => _at = Math.Clamp(number, 0, _branch.Count - 1);

    /// <summary>Shows the end of another branch.</summary>
    public void Choose(int branch)
    {
        _branch = _tips[Math.Clamp(branch, 0, _tips.Count - 1)].Path();
        _at = _branch.Count - 1;
    }

    /// <summary>Shows a moment of any branch.</summary>
    public void Show(TMoment moment)
    {
        if (_branch.ElementAtOrDefault(moment.Number) != moment)
        {
            var branch = _tips.FindIndex(tip => tip.Path().Contains(moment));
            Choose(branch >= 0 ? branch : throw new BadInput("That moment was undone."));
        }

        _at = moment.Number;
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
            Show(known);
        }
        else
        {
            Grow(from, move);
        }
    }

    /// <returns>What returns to the moment that is shown now, and forgets all moments that were made meanwhile.</returns>
    public Action Bookmark()
    {
        var tips = _tips.ToList();
        var (branch, at) = (BranchNumber, _at);
        return () =>
        {
            var known = tips.SelectMany(tip => tip.Path()).ToHashSet();
            foreach (var moment in known)
            {
                moment.Next.RemoveAll(next => !known.Contains(next));
            }

            _tips.Clear();
            _tips.AddRange(tips);
            Choose(branch);
            _at = at;
        };
    }

    /// <summary>The moment after a move that is new there.</summary>
    /// <exception cref="BadInput">It is not possible there.</exception>
    protected abstract TMoment After(TMoment from, string move);

    protected void Begin(TMoment first)
    {
        _branch = [first];
        _tips.Add(_branch[0]);
    }

    private void Grow(TMoment from, string move)
    {
        var branches = from.Next.Count > 0;

        if (from.Number == MaxMoments || (branches && _tips.Count == MaxBranches))
        {
            throw new BadInput($"A run has at most {MaxBranches} branches of {MaxMoments:N0} steps: start it again.");
        }

        var next = After(from, move);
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
