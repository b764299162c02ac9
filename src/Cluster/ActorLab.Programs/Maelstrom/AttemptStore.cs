using System.Text.Json;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>The last attempt at a challenge that was decided.</summary>
/// <param name="IsPassed">Whether every run was valid and within the limits.</param>
/// <param name="At">The time of its end.</param>
/// <param name="Bin">The program, as it was named.</param>
/// <param name="Remark">Its figures, or why it failed.</param>
public sealed record ChallengeAttempt(bool IsPassed, DateTimeOffset At, string Bin, string Remark);

/// <summary>Keeps the last attempts. Each challenge has its own file, so that two can run at the same time.</summary>
public sealed class AttemptStore(string store)
{
    private const long MaxBytes = 1 << 20;

    /// <returns>Null if there was none, or its file is damaged.</returns>
    public ChallengeAttempt? Find(Challenge challenge)
    {
        try
        {
            return JsonSerializer.Deserialize<ChallengeAttempt>(TextFile.Read(PathOf(challenge), MaxBytes), JsonSerializerOptions.Web)
                is { Bin: not null, Remark: not null } attempt ? attempt : null;
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or FormatException)
        {
            return null;
        }
    }

    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public void Save(Challenge challenge, ChallengeAttempt attempt) =>
        WholeFile.Write(PathOf(challenge), "The attempt", JsonSerializer.Serialize(attempt, JsonSerializerOptions.Web));

    private string PathOf(Challenge challenge) => Path.Combine(store, $"glomers-{challenge.Name}.json");
}
