namespace ActorLab.Playground;

/// <summary>A point in the tree of a run's branches.</summary>
/// <param name="before">Null for the first.</param>
/// <param name="move">What leads here from <paramref name="before"/>.</param>
/// <param name="scene">What it looks like.</param>
internal sealed class Moment(Moment? before, string move, Scene scene)
{
    public Moment? Before => before;

    public string Move => move;

    public Scene Scene => scene;

    /// <summary>How many moves lead here.</summary>
    public int Number { get; } = before is null ? 0 : before.Number + 1;

    public List<Moment> Next { get; } = [];

    /// <summary>What the time line calls it, with an empty kind if it has no name; null until that is first asked.</summary>
    public (string Kind, string Text)? Name { get; set; }

    /// <summary>All moments from the first to this one.</summary>
    public List<Moment> Path()
    {
        var path = new List<Moment>(Number + 1);
        for (var moment = this; moment is not null; moment = moment.Before)
        {
            path.Add(moment);
        }

        path.Reverse();
        return path;
    }
}
