using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Poses a mutant as a lesson of one level, whose solution is the checker's shortest counterexample.</summary>
public static class PuzzleLevel
{
    /// <summary>A longer solution has stretches in which messages only have to arrive.</summary>
    private const int MaxMovesWithoutButton = 15;

    /// <param name="puzzle">Has the mutant's name, the words of its level, the property to break, and the moves that do so.</param>
    public static LessonPlan PlanOf(JsonNode puzzle)
    {
        var name = puzzle.Text("name");
        var title = puzzle.Text("title");
        var property = puzzle.Text("property");
        var rule = $"This rule is missing: “{puzzle.Text("rule")}”";
        var moves = puzzle.List("solution").Texts("A solution");
        var open = $"model open {name} --as-caught --property {ModelGoal.Quoted(property)} --start {ModelGoal.Quoted(moves[0])}";
        Seq<LessonCommand> commands =
        [
            new(open, 0),
            .. moves.Skip(1).Select(move => new LessonCommand(ModelGoal.LineOf(move), 0)),
            new("model show", 0) { See = [ModelWords.Broken(property)] },
        ];
        var step = new LessonStep(title, commands, rule)
        {
            Level = title,
            Say = $"One rule is missing, so this promise can break: {puzzle.Text("claim")}",
            Goal = new LessonGoal($"{title}.", SetUpCount: 1, CheckCount: 1)
            {
                Hint = rule,
                Buttons = moves.Count > MaxMovesWithoutButton ? [new GoalButton("Deliver all messages", "model deliver")] : [],
            },
        };
        return new LessonPlan(name, title, "", [step]) { Names = [.. puzzle.List("names").Select(pair => ($"{pair![0]}", $"{pair[1]}"))] };
    }
}
