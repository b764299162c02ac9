namespace ActorLab.Playground;

/// <summary>A run of an algorithm or a model.</summary>
public abstract class Run(Setup setup, Subject subject) : Branches<Moment>
{
    public Setup Setup => setup;

    public Subject Subject => subject;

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

    /// <summary>The scene after a move that is new at this moment.</summary>
    /// <exception cref="BadInput">It is not possible there.</exception>
    protected abstract Scene SceneAfter(Moment from, string move);

    protected void Begin(Scene first) => Begin(new Moment(null, "", first));

    protected override Moment After(Moment from, string move) => from.Scene.Ending is { } ending
        ? throw new BadInput($"{ending} Go back to try other steps.")
        : new Moment(from, move, SceneAfter(from, move));
}
