using System.Text.Json;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>The last attempt at a challenge that was decided.</summary>
/// <param name="IsPassed">How it went.</param>
/// <param name="At">When.</param>
/// <param name="Bin">The program, as it was named.</param>
/// <param name="Remark">Its figures, or why it failed.</param>
internal sealed record Attempt(bool IsPassed, DateTimeOffset At, string Bin, string Remark);

/// <summary>Remembers the attempts, in a file for each challenge, so that two that run at once lose nothing of each other.</summary>
internal sealed class ChallengeBook(string store)
{
    private const long MaxBytes = 1 << 20;

    /// <returns>Null if there was none, or its file is damaged.</returns>
    public Attempt? Of(Challenge challenge)
    {
        try
        {
            return JsonSerializer.Deserialize<Attempt>(TextFile.Read(PathOf(challenge), MaxBytes), JsonSerializerOptions.Web)
                is { Bin: not null, Remark: not null } attempt ? attempt : null;
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or FormatException)
        {
            return null;
        }
    }

    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public void Note(Challenge challenge, Attempt attempt) =>
        WholeFile.Write(PathOf(challenge), "The attempt", JsonSerializer.Serialize(attempt, JsonSerializerOptions.Web));

    private string PathOf(Challenge challenge) => Path.Combine(store, $"glomers-{challenge.Name}.json");
}
