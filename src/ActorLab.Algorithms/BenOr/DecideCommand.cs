using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>How <c>decide</c> is read and answered, for Ben-Or and for the protocols that run in meetings.</summary>
internal static class DecideCommand
{
    /// <param name="given">The user's arguments.</param>
    /// <param name="factor">The protocol's bound is n > factor * t, from which the default of t follows.</param>
    /// <param name="strategies">Those that traitors may have.</param>
    /// <exception cref="FormatException">The arguments are malformed, or do not go together.</exception>
    public static Decide Parse(Map<string, string> given, int factor, Seq<string> strategies)
    {
        var inputs = given.FindOr("inputs", "").Split(',', StringSplitOptions.TrimEntries);
        if (inputs.Length is < 2 or > 9 || inputs.Any(input => input is not ("0" or "1")))
        {
            throw new FormatException("Give 2 to 9 inputs, each 0 or 1, such as 0,1,1.");
        }

        var n = inputs.Length;
        var text = given.FindOr("tolerate", $"{(n - 1) / factor}");
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var t) || t > n - 2)
        {
            throw new FormatException($"With {n} inputs, tolerate is 0 to {n - 2}: each process must wait for at least one other.");
        }

        var traitors = given.Find("traitors") is { } list ? Betray.Parse(list, strategies).Strategies : default;
        var plan = new Decide([.. inputs.Select(input => input[0] - '0')], t, IsByzantine: false, traitors);
        if (traitors.Keys.Except(plan.Nodes).ToList() is [var stranger, ..])
        {
            throw new FormatException($"{stranger} cannot be a traitor: only n1 to n{n} have inputs.");
        }

        return plan.Loyal.IsEmpty ? throw new FormatException($"All {n} processes would be traitors: leave at least one loyal.") : plan;
    }

    /// <param name="tally">What was decided.</param>
    /// <param name="isJudged">Whether the protocol's properties apply.</param>
    /// <param name="promise">A sentence on what the protocol promises for this run.</param>
    public static OperationAnswer AnswerOf(Tally tally, bool isJudged, string promise) => OperationAnswer.Ok(new JsonObject
    {
        ["processes"] = new JsonArray([.. tally.Plan.Nodes.Select(node => new JsonObject
        {
            ["node"] = node.Name,
            ["input"] = tally.Plan.InputOf(node),
            ["traitor"] = tally.Plan.Traitors.Find(node),
            ["decided"] = tally.Decisions.Find(node)?.Value,
            ["round"] = tally.Decisions.Find(node)?.Round,
        })]),
        ["agreement"] = isJudged ? tally.HasAgreement : null,
        ["validity"] = isJudged ? tally.HasValidity : null,
        ["promise"] = promise,
    });

    public static void Show(OutputWriter output, JsonObject body)
    {
        output.Table(["node", Column.Right("input"), "decided", Column.Right("round")], body["processes"]!.AsArray().Select(RowOf));
        output.Line(VerdictOn("agreement"), ", ", VerdictOn("validity"));
        output.Line((string)body["promise"]!, Tone.Dim);

        Cell VerdictOn(string property) => (bool?)body[property] switch
        {
            true => Cell.Good($"{property} holds"),
            false => Cell.Bad($"{property} is broken"),
            null => Cell.Warn($"{property} is not checked"),
        };
    }

    private static Cell[] RowOf(JsonNode? process)
    {
        var absence = process!["traitor"] is { } strategy ? $"traitor: {strategy}" : "no answer";
        return
        [
            Cell.Strong((string)process["node"]!),
            (int)process["input"]!,
            process["decided"] is { } value ? (int)value : Cell.Warn(absence),
            process["round"] is { } round ? (int)round : "",
        ];
    }
}
