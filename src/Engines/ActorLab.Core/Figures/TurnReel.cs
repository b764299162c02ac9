namespace ActorLab.Core.Figures;

/// <summary>The last turns of a picture with their states, from which its figures and labels are made when it is drawn.</summary>
/// <param name="illustration">The scenario's.</param>
/// <param name="first">The roles' states before the first turn, if the picture does not begin with their boots.</param>
public sealed class TurnReel(Illustration illustration, Map<Address, object> first = default)
{
    private const int MaxTurns = 3_000;

    private readonly Queue<(int Event, Happening Turn)> _turns = [];

    public Illustration Illustration => illustration;

    /// <summary>The states before the oldest turn that is kept.</summary>
    public Map<Address, object> FirstStates { get; private set; } = first;

    /// <summary>Each with the place of its event in the picture.</summary>
    public IEnumerable<(int Event, Happening Turn)> Turns => _turns.Where(one => !Undone.Exists(undone => undone.Include(one.Turn)));

    public List<UndoneTurns> Undone { get; set; } = [];

    public void Add(int place, Happening turn)
    {
        _turns.Enqueue((place, turn));
        if (_turns.Count > MaxTurns)
        {
            var oldest = _turns.Dequeue().Turn;
            FirstStates = FirstStates.Set(oldest.Where, oldest.After);
        }
    }
}
