using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground.Goals;

internal enum GoalMistake
{
    /// <summary>The lesson says that the goal is reached, and the stage does not show it.</summary>
    FalselyReached,

    /// <summary>The stage shows it, and the lesson does not say so.</summary>
    FalselyNotReached,

    /// <summary>The goal is reached, but not in the way that the explanation tells.</summary>
    FalselyExplained,
}

internal sealed record WrongPlay(GoalMistake Mistake, int Seed, bool AtConsole, List<string> Moves)
{
    public override string ToString() => $"{Mistake} with seed {Seed}: {string.Join(" → ", Moves)}";
}

/// <param name="Step">The goal's title.</param>
/// <param name="Plays">How many there were.</param>
/// <param name="Reached">How many of them the lesson has called reached.</param>
/// <param name="Wrong">Those in which the lesson and the statement differed.</param>
internal sealed record GoalScore(string Step, int Plays, int Reached, List<WrongPlay> Wrong);

/// <summary>
/// Plays each goal of a lesson with seeded moves, and compares the lesson with the goal's statement after each. Seed 0 is the solution. The
/// others take some of its moves, in or out of order, among random ones.
/// </summary>
/// <param name="Source">The lesson's file on the site, as JSON.</param>
/// <param name="Plays">For each goal.</param>
internal sealed record GoalTrial(string Source, int Plays)
{
    /// <summary>How many moves a play has beyond the length of the solution.</summary>
    private const int ExtraSteps = 14, ExtraCommands = 5;

    public GoalScore[] Run()
    {
        var source = JsonNode.Parse(Source)!;
        var steps = LessonFile.Parse(source.Text("name"), source.Text("text"), "The lesson").Steps;
        var statements = GoalStatement.All[source.Text("name")];
        return [.. steps.Index().Where(pair => pair.Item.Goal is not null)
            .Select(pair => Score(source, pair.Index + 1, statements.Single(statement => statement.Step == pair.Item.Title)))];
    }

    private static GoalMistake? Play(GoalPlay play, GoalStatement statement, List<string> solution, int seed)
    {
        var random = new Random(seed);
        string[] planned = [.. seed % 3 == 1 ? solution.Take(random.Next(solution.Count)) : solution];
        if (seed % 3 == 2)
        {
            random.Shuffle(planned);
        }

        var waiting = new List<string>(planned);
        var repeats = new Queue<string>();
        var noise = seed == 0 ? 0 : random.NextDouble() * 0.7;
        for (var left = solution.Count + (play.HasTime ? ExtraCommands : ExtraSteps); left > 0 && !play.IsReached; left--)
        {
            // A planned move that is not possible yet is tried again later.
            var made = repeats.Count > 0 || random.NextDouble() < noise ? -1 : waiting.FindIndex(play.TryMove);
            if (made >= 0)
            {
                waiting.RemoveAt(made);
            }
            else if (seed == 0)
            {
                play.TryMove(LessonGoal.Wait);
            }
            else if (repeats.TryDequeue(out var again))
            {
                play.TryMove(again);
            }
            else if (play.Offers(IsAtConsole(seed), statement.Edits) is [_, ..] kinds && kinds[random.Next(kinds.Count)] is var moves)
            {
                var move = moves[random.Next(moves.Count)];
                play.TryMove(move);

                // Readers often make one move several times.
                repeats = new(Enumerable.Repeat(move, random.Next(6) == 0 ? random.Next(1, 4) : 0));
                left += repeats.Count;
            }

            if (MistakeOf(play, statement) is { } mistake)
            {
                // With faults that the stage does not offer, words such as "get no answer" come true in ways that the lesson is not about.
                return mistake == GoalMistake.FalselyNotReached && play.HasTime && IsAtConsole(seed) ? null : mistake;
            }
        }

        return null;
    }

    private static bool IsAtConsole(int seed) => seed % 4 == 3;

    private static GoalMistake? MistakeOf(GoalPlay play, GoalStatement statement)
    {
        // Nodes go on after the lesson's last look, so it gets one more.
        if (play is { HasTime: true, IsReached: false } && statement.IsShown(play.Stage))
        {
            play.TryMove(LessonGoal.Wait);
        }

        return (play.IsReached, statement.IsShown(play.Stage)) switch
        {
            (true, false) => GoalMistake.FalselyReached,
            (false, true) => GoalMistake.FalselyNotReached,
            (true, true) when !statement.IsExplained(play.Stage) => GoalMistake.FalselyExplained,
            _ => null,
        };
    }

    private GoalScore Score(JsonNode source, int number, GoalStatement statement)
    {
        var solution = new GoalPlay(source, number).Solve();
        var wrong = new List<WrongPlay>();
        var reached = 0;
        for (var seed = 0; seed < Plays; seed++)
        {
            var play = new GoalPlay(source, number);
            if (Play(play, statement, solution, seed) is { } mistake)
            {
                wrong.Add(new WrongPlay(mistake, seed, IsAtConsole(seed), play.Told));
            }

            reached += play.IsReached ? 1 : 0;
        }

        return new GoalScore(statement.Step, Plays, reached, wrong);
    }
}
