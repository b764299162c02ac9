namespace ActorLab.Playground;

/// <summary>A point in the tree of a run's branches.</summary>
internal sealed class Moment
{
    /// <param name="before">Null for the first.</param>
    /// <param name="move">What leads here from <paramref name="before"/>.</param>
    /// <param name="scene">What it looks like.</param>
    public Moment(Moment? before, string move, Scene scene)
    {
        Before = before;
        Move = move;
        Scene = scene;
        Number = before is null ? 0 : before.Number + 1;
        LastMove = move.Length > 0 ? this : before?.LastMove;
        LastReport = scene.Turns.Any(turn => turn.Effects.Any(effect => effect is Effect.Report)) ? this : before?.LastReport;
    }

    public Moment? Before { get; }

    public string Move { get; }

    public Scene Scene { get; }

    /// <summary>How many moves lead here.</summary>
    public int Number { get; }

    /// <summary>The last moment up to this one whose move is not empty.</summary>
    public Moment? LastMove { get; }

    /// <summary>The last moment up to this one at which an operation began or ended.</summary>
    public Moment? LastReport { get; }

    public List<Moment> Next { get; } = [];

    /// <summary>What a reader calls it; null until it is first shown.</summary>
    public string? Name { get; set; }

    /// <summary>Its turns as frames list them; null until they are first shown.</summary>
    public Cached<StepFrame>[]? Steps { get; set; }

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
