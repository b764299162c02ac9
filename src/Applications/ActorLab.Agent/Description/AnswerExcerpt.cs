using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorLab.Agent;

/// <summary>Shortens a wrong answer for a verdict, and keeps the part that is wrong.</summary>
public static partial class AnswerExcerpt
{
    private const int MaxBytes = 200;

    /// <param name="answer">A short one is shown whole.</param>
    /// <param name="focus">A text with the names of the members that matter, such as the code of a condition.</param>
    /// <param name="other">An answer with which it is compared. The items that both have in a list do not matter.</param>
    public static string Of(JsonNode? answer, string focus, JsonNode? other = null)
    {
        var whole = AgentJson.Write(answer);
        if (Encoding.UTF8.GetByteCount(whole) <= MaxBytes)
        {
            return whole;
        }

        var names = Word().Matches(focus).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var part = AgentJson.Write(PartOf(answer, names, other));
        return BeginningOf(part) + (part.Length < whole.Length ? " (in part)" : "");
    }

    /// <summary>Short members come first, so that a long list does not push a number out.</summary>
    private static JsonNode? PartOf(JsonNode? answer, HashSet<string> names, JsonNode? other) => answer switch
    {
        JsonObject members when members.Any(member => names.Contains(member.Key)) => new JsonObject(
            from member in members
            where names.Contains(member.Key)
            let part = PartOf(member.Value, names, (other as JsonObject)?[member.Key])
            orderby AgentJson.Write(part).Length
            select KeyValuePair.Create(member.Key, part)),
        JsonArray items when other is JsonArray others => new JsonArray([.. Surplus(items, others).Select(item => item?.DeepClone())]),
        JsonArray items when names.Contains(nameof(JsonAnswers.Repeats)) && JsonAnswers.MostFrequent(items) is [_, _, ..] repeated =>
            new JsonArray([.. repeated.Select(item => item?.DeepClone())]),
        _ => answer?.DeepClone(),
    };

    private static IEnumerable<JsonNode?> Surplus(JsonArray items, JsonArray others)
    {
        var counts = others.CountBy(AgentJson.Write).ToDictionary();
        return items.GroupBy(AgentJson.Write).Where(same => same.Count() > counts.GetValueOrDefault(same.Key)).SelectMany(same => same);
    }

    /// <summary>It cuts between two values, because the lab could not recognise half a secret and mask it.</summary>
    private static string BeginningOf(string json)
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        if (bytes.Length <= MaxBytes)
        {
            return json;
        }

        var reader = new Utf8JsonReader(bytes.AsSpan(0, MaxBytes), isFinalBlock: false, state: default);
        var length = 0L;
        while (reader.Read())
        {
            length = reader.BytesConsumed;
        }

        return $"{Encoding.UTF8.GetString(bytes, 0, (int)length)}…";
    }

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex Word();
}
