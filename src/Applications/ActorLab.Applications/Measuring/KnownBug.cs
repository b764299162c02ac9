using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>A real bug of Akka.NET, and an ordinary application that meets it.</summary>
/// <param name="Name">For the table and the command line.</param>
/// <param name="App">As for <c>--app</c>, relative to the list. Its build takes Akka's version from the variable <c>AKKA</c>.</param>
/// <param name="Has">A version with the bug.</param>
/// <param name="Symptom">A part of the verdict's sentence. It only tells this failure from others, and the search does not get it.</param>
/// <param name="FixedIn">Null if no version has the fix.</param>
/// <param name="AkkaGaps">See <see cref="AppRequest.FailsOnAkkaGaps"/>.</param>
/// <param name="Postgres">See <see cref="AppRequest.UsesPostgres"/>.</param>
public sealed record KnownBug(
    string Name, string App, string Has, string Symptom, string? FixedIn = null, bool AkkaGaps = false, bool Postgres = false)
{
    private const int MaxListBytes = 1 << 20;

    private static readonly JsonSerializerOptions Strict = new(AgentJson.Options) { RespectRequiredConstructorParameters = true };

    public bool Explains(TestRecord run) => run.Verdict == VerdictKind.Violated && run.Sentence.Contains(Symptom, StringComparison.Ordinal);

    /// <exception cref="BadInput">It is not such a list, or lacks one of the names.</exception>
    public static List<KnownBug> Read(string path, string[] names)
    {
        List<KnownBug> all;
        try
        {
            all = JsonSerializer.Deserialize<List<KnownBug>>(TextFile.Read(path, MaxListBytes), Strict) is { Count: > 0 } read
                && !read.Contains(null!) ? read : throw new JsonException("It is empty, or has a null.");
        }
        catch (Exception e) when (e is JsonException or FormatException or IOException)
        {
            throw new BadInput($"{SafeText.Shorten(path, 200)} is not a list of bugs: {e.Message} A clone of ActorLab has one.");
        }

        var known = all.ConvertAll(bug => bug.Name);
        return names.Except(known).FirstOrDefault() is { } unknown
            ? throw new BadInput(Suggest.Unknown("bug", unknown, known))
            : all.FindAll(bug => names.Length == 0 || names.Contains(bug.Name))
                .ConvertAll(bug => bug with { App = Path.Combine(Path.GetDirectoryName(path)!, bug.App) });
    }
}
