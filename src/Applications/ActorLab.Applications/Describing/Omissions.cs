using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>What failed in a survey, and what it did not reach. The terminal and the description list the same sentences.</summary>
public sealed class Omissions(Survey survey)
{
    /// <summary>If more guesses are left out for one reason, they share a line.</summary>
    private const int MaxAlike = 3;

    public IEnumerable<string> Failures => survey.BrokenAtStart.Select(sentence => $"Before any request, {Secrets.Shorten(sentence, 400)}")
        .Concat(
            from tried in survey.Guesses
            where tried.IsKept() && tried.Breaks is not null
            select $"{tried.Guess.Name} is kept, so expect runs to fail: {Secrets.Shorten(tried.Breaks!, 400)}")
        .Concat(
            from tried in survey.Guesses
            where tried.IsKept() && tried.Thrown is not null
            select $"{tried.Guess.Name} is answered and kept, but meanwhile an actor threw {tried.Thrown}")
        .Concat(Lines(LeftOut.Where(tried => tried.HasFailed)));

    public IEnumerable<string> NotReached => SilentActors().Concat(Lines(LeftOut.Where(tried => !tried.HasFailed)));

    /// <summary>How many failures no run will show, because no operation causes them.</summary>
    public int FailuresLeftOut => LeftOut.Count(tried => tried.HasFailed);

    private IEnumerable<Tried> LeftOut =>
        survey.Guesses.Where(tried => !tried.IsKept() && (!tried.Guess.IsBlind || IsOfAnsweringClass(tried)));

    /// <summary>Its name, with its body or its parameters.</summary>
    public static string Shown(Agent.Guess guess) =>
        guess.Shape.Length == 0 ? guess.Name : $"{guess.Name} with {SafeText.Shorten(guess.Shape, 200)}";

    private static IEnumerable<string> Lines(IEnumerable<Tried> leftOut) =>
        leftOut.GroupBy(tried => tried.Guess.WhyNot, tried => tried.Guess).SelectMany(alike => alike.Count() > MaxAlike
            ? [$"{string.Join(", ", alike.Select(guess => guess.Name))} are left out, each because {alike.Key}"]
            : alike.Select(guess => $"{Shown(guess)} is left out: {alike.Key}"));

    /// <summary>An answer shows which classes may be behind a marker. A message that all of those handle was no wrong guess.</summary>
    private bool IsOfAnsweringClass(Tried tried) => survey.Guesses.Any(
        other => other.IsKept() && other.HasSameTarget(tried) && other.Guess.Handlers.All(tried.Guess.Handlers.Contains));

    private IEnumerable<string> SilentActors() =>
        from tried in survey.Guesses
        where tried.Guess.IsBlind
        group tried by (tried.Program, tried.Guess.Actor) into ofActor
        where !ofActor.Any(tried => tried.IsKept())
        let example = ofActor.MaxBy(tried => tried.HasFailed)!.Guess
        select $"{ofActor.Key.Actor} gets no operation from {Counted.Of(ofActor.Count(), "guessed message")}. "
            + $"For example, {example.Name} is left out: {example.WhyNot}";
}
