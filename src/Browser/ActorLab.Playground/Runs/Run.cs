namespace ActorLab.Playground;

/// <summary>A run of an algorithm or a model.</summary>
public abstract class Run(Setup setup, Subject subject) : Branches<Moment>
{
    public Setup Setup => setup;

    public Subject Subject => subject;

    /// <summary>The console's commands that apply to it.</summary>
    public PaletteSet Palettes => field ??= Queries.AddTo(OwnPalettes);

    protected abstract PaletteSet OwnPalettes { get; }

    private RunQueries Queries => field ??= new(this);

    /// <summary>Answers a line that only reads, without a move. Returns null for other commands.</summary>
    /// <exception cref="BadInput">It is not a command.</exception>
    public virtual Reply? Read(string line) => Queries.Read(line);

    /// <summary>The number by which the console names the message of a sending in <see cref="Draw"/>.</summary>
    public virtual long NumberOf(TraceEvent sending) => sending.Message;

    /// <inheritdoc cref="Commands.WhyAbsent"/>
    public virtual string? WhyAbsent(string palette, string command) => Commands.WhyAbsent(palette, command);

    /// <exception cref="BadInput">No role has this address.</exception>
    public ActorDetails Inspect(string actor)
    {
        var role = Now.Scene.States.FirstOrDefault(known => $"{known.Address}" == actor)
            ?? throw new BadInput($"There is no actor {SafeText.Shorten(actor, 60)}.");
        return ActorDetails.Of(subject.Form.Name, subject.Scenario!, role.Address, role.State);
    }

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
