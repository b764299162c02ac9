namespace ActorLab.Tests.Judges;

/// <summary>
/// Writes a history from a short form. Operations are separated by semicolons and run one after the other, each with a process of its
/// own unless it starts with one: <c>add 1</c> is acknowledged, <c>add 1 ?</c> unknown, <c>add 1 !</c> failed, and <c>read = [1]</c> has an
/// answer.
/// </summary>
internal static class SmallHistory
{
    public static string TextOf(string operations) => string.Concat(operations.Split("; ").Select((text, i) =>
    {
        var process = char.IsDigit(text[0]) ? text[..1] : $"{i}";
        var isFinal = text.Contains("final ", StringComparison.Ordinal);
        var parts = text.TrimStart("0123456789 ".ToCharArray()).Replace("final ", "", StringComparison.Ordinal).TrimEnd('?', '!',
            ' ').Split(" = ");
        var (f, value) = parts[0].Split(' ', 2) is [var name, var argument] ? (name, argument) : (parts[0], "nil");
        return Event("invoke", value, 2 * i) + "{:process :nemesis, :type :info, :f :start}\n"
            + Event(text[^1] switch { '?' => "info", '!' => "fail", _ => "ok" }, parts.Length > 1 ? parts[1] : value, (2 * i) + 1);

        string Event(string type, string shown, long millis) =>
            $"{{:process {process}, :type :{type}, :f :{f}, :value {shown}, "
                + $":time {millis * 1_000_000}{(isFinal ? ", :final? true" : "")}}}\n";
    }));
}
