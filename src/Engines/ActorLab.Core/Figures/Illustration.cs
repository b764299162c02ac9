using System.Text.Json.Nodes;

namespace ActorLab.Core.Figures;

/// <summary>How a scenario is pictured: on the live page, in the playground and in saved diagrams. It changes no step of a run.</summary>
public sealed record Illustration
{
    /// <summary>Draws the last moment of a run. The first figure is shown, and the reader can choose the others.</summary>
    public Func<RunSoFar, IEnumerable<Figure>>? Figures { get; init; }

    /// <summary>
    /// Returns what a message says, in a few words; null to use its type's name and its first fields. The figures of valency also ask it
    /// what the expiry of a <see cref="Timer"/> means.
    /// </summary>
    public Func<object, string?> Label { get; init; } = _ => null;

    /// <summary>
    /// Returns short clauses that are true of a role's state, such as <c>has a balance of 3</c>; nulls are left out. A step without other
    /// words is captioned with the clauses that it has made true. If this member is null, the caption lists the fields that changed.
    /// </summary>
    public Func<object, IEnumerable<string?>>? Facts { get; init; }

    /// <summary>Returns the card of an actor in this state; null to show its first <see cref="Facts"/>, or else its first fields.</summary>
    public Func<object, ActorCard?> Card { get; init; } = _ => null;

    public StageLayout Layout { get; init; }

    /// <summary>The names of the roles that come first on the stage, in their order.</summary>
    public Seq<string> Roles { get; init; }

    /// <summary>Returns the actors to outline at the last moment of a run. At most three groups are drawn.</summary>
    public Func<RunSoFar, IEnumerable<ActorGroup>> Groups { get; init; } = _ => [];

    /// <summary>Returns arrows that stay on the stage, such as who told whom what. Their ends are nodes, or addresses of actors.</summary>
    public Func<RunSoFar, IEnumerable<Arrow>> Arrows { get; init; } = _ => [];

    /// <summary>
    /// Whether the playground's stage shows which values of <see cref="Scenario.Decision"/> can still be reached. The checker explores
    /// all states for that, so nothing is shown for more than a few thousand.
    /// </summary>
    public bool ShowsOutcomes { get; init; }

    /// <summary>
    /// The name for a number that a node has issued, such as <c>ballot</c>. The stage and its caption then spell <c>1.n2</c> and
    /// <c>n2#1</c> out, as <c>ballot 1 of n2</c>.
    /// </summary>
    public string? NumberName { get; init; }

    /// <summary>Whether a diagram hides this kind of message until the reader asks for it.</summary>
    public Func<object, bool> IsPlumbing { get; init; } = _ => false;

    /// <summary>Whether a state is a traitor's, where traitors are roles of the algorithm's own.</summary>
    public Func<object, bool> IsTraitor { get; init; } = _ => false;

    /// <summary>A figure that throws says so in its own place.</summary>
    public static Seq<Figure> Safely(Func<IEnumerable<Figure>> draw) =>
        Guarded(() => draw().Take(FigureJson.MaxFigures).ToSeq(), Failure);

    public JsonArray Draw(RunSoFar run) =>
        Guarded(() => FigureJson.Of(Safely(() => Figures?.Invoke(run) ?? [])), error => FigureJson.Of(Failure(error)));

    public string? LabelOf(object message) =>
        Guarded(() => Label(RunSoFar.Unwrapped(message)) is { } label ? SafeText.Shorten(label, 40) : null, _ => null);

    internal List<string> FactsOf(object state) => Guarded(
        () => Facts?.Invoke(TurncoatState.Unmask(RunSoFar.WithoutLink(state))).OfType<string>().ToList() ?? [],
        error => [$"its Illustration threw {error.GetType().Name}"]);

    /// <summary>A reliable link's acknowledgements are plumbing in every scenario.</summary>
    public bool Hides(object message) =>
        message is ICarrier { Carried: null } || Guarded(() => IsPlumbing(RunSoFar.Unwrapped(message)), _ => false);

    internal bool Betrays(object state) =>
        RunSoFar.WithoutLink(state) is var own && (own is TurncoatState || Guarded(() => IsTraitor(own), _ => false));

    private static Seq<Figure> Failure(Exception error) =>
        [new Grid("No figure", $"The figure threw {error.GetType().Name}: {error.Message}", [])];

    public static T Guarded<T>(Func<T> usersCode, Func<Exception, T> otherwise)
    {
        try
        {
            return usersCode();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return otherwise(error);
        }
    }
}
