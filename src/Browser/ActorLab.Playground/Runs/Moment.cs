namespace ActorLab.Playground;

/// <summary>A point in the tree of a run's branches.</summary>
public abstract class Moment<TSelf>
    where TSelf : Moment<TSelf>
{
    /// <param name="before">Null for the first.</param>
    /// <param name="move">What leads here from <paramref name="before"/>.</param>
    protected Moment(TSelf? before, string move)
    {
        Before = before;
        Move = move;
        Number = before is null ? 0 : before.Number + 1;
        LastMove = move.Length > 0 ? (TSelf)this : before?.LastMove;
    }

    public TSelf? Before { get; }

    public string Move { get; }

    /// <summary>How many moves lead here.</summary>
    public int Number { get; }

    /// <summary>The last moment up to this one whose move is not empty.</summary>
    public TSelf? LastMove { get; }

    public List<TSelf> Next { get; } = [];

    /// <summary>All moments from the first to this one.</summary>
    public List<TSelf> Path()
    {
        var path = new List<TSelf>(Number + 1);
        for (var moment = (TSelf)this; moment is not null; moment = moment.Before)
        {
            path.Add(moment);
        }

        path.Reverse();
        return path;
    }
}

/// <summary>A moment of an algorithm or a model.</summary>
public sealed class Moment : Moment<Moment>
{
    public Moment(Moment? before, string move, Scene scene)
        : base(before, move)
    {
        Scene = scene;
        LastReport = scene.Turns.Any(turn => turn.Effects.Any(effect => effect is Effect.Report)) ? this : before?.LastReport;
    }

    public Scene Scene { get; }

    /// <summary>The last moment up to this one at which an operation began or ended.</summary>
    public Moment? LastReport { get; }

    /// <summary>What a reader calls it; null until it is first shown.</summary>
    public string? Name { get; set; }

    /// <summary>Its turns as frames list them; null until they are first shown.</summary>
    public Cached<StepFrame>[]? Steps { get; set; }
}
