using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>A simulated run of an application, for <c>lab replay</c>.</summary>
/// <param name="Format">The format's number. Its name in JSON tells this file from others.</param>
/// <param name="App">Its paths are relative to the file, so the two can be committed together.</param>
/// <param name="Nodes">What <c>--nodes</c> said.</param>
/// <param name="Seed">Decides the order of steps.</param>
/// <param name="Storm">Null for a test of local actors.</param>
/// <param name="Recovery">What <c>--recovery</c> said.</param>
/// <param name="TraceHash">The hash of its steps, under the build that made it.</param>
internal sealed record StormFile(
    [property: JsonPropertyName(StormFile.FormatField)] int Format,
    AppRequest App, int? Nodes, long Seed, Storm? Storm, TimeSpan? Recovery, string? TraceHash)
{
    public const string Name = "run.json";

    private const string FormatField = "seededRun";
    private const int CurrentFormat = 1;
    private const int MaxBytes = 16 << 20;

    private static readonly JsonSerializerOptions Options = new(FaultJson.Options) { WriteIndented = true };

    public Strategy Strategy { get; init; }

    /// <summary>What <c>--stall</c> said.</summary>
    public TimeSpan? MaxStall { get; init; }

    /// <summary>The schedule of a project's test, in the place of the strategy; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FirstCome? FirstCome { get; init; }

    /// <summary>See <see cref="WithheldSecrets"/>; null if <see cref="App"/> is as it was given.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Withheld { get; init; }

    public static bool IsOne(string path)
    {
        try
        {
            // A pipe has no length. Reading it would wait, or take bytes that the next reader needs.
            var file = new FileInfo(path);
            if ((file.ResolveLinkTarget(returnFinalTarget: true) ?? file) is not FileInfo { Length: > 0 })
            {
                return false;
            }

            using var bytes = File.OpenRead(path);
            return JsonFields.Find(bytes, FormatField) is not null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return false;
        }
    }

    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public static string Save(
        TestRecord record, AppRequest app, int? nodes, string? storm, StormOptions options, FirstCome? firstCome = null)
    {
        var path = Path.Combine(record.Folder!, Name);
        var withheld = WithheldSecrets.OfUser.Keep(app);
        app = GivenSecrets.Without(app);
        var file = new StormFile(
            CurrentFormat, app.WithPaths(one => Path.GetRelativePath(record.Folder!, one)), nodes, record.Seed,
            storm is null ? null : Storm.Read(storm), options.Recovery, record.TraceHash)
        {
            Strategy = Enum.TryParse<Strategy>(record.Simulation?.Strategy, ignoreCase: true, out var strategy) ? strategy : default,
            FirstCome = firstCome,
            Withheld = withheld,
            MaxStall = options.MaxStall,
        };
        WholeFile.Write(path, "The run", JsonSerializer.Serialize(file, Options));
        ReplayConsent.OfUser.Remember(path, app);
        return path;
    }

    /// <exception cref="BadInput">It is damaged, or of a later version.</exception>
    public static StormFile Load(string path)
    {
        try
        {
            var text = TextFile.Read(path, MaxBytes);
            var file = JsonShape.SyntaxMistake(text) is { } mistake
                ? throw new JsonException(mistake)
                : JsonSerializer.Deserialize<StormFile>(text, Options);
            if (file?.Format != CurrentFormat)
            {
                throw new BadInput(
                    $"{path} has format {file?.Format}, and this version reads format {CurrentFormat}: use a newer ActorLab.");
            }

            if (file.App is not { Apps: { Count: > 0 } apps, Arguments: not null, Environment: not null, Settings: not null }
                || apps.Concat([file.App.SqlFile ?? ".", file.App.UpgradeFrom ?? "."])
                    .Any(one => string.IsNullOrEmpty(one) || one.Contains('\0'))
                || (file.App.IsTestProject && string.IsNullOrEmpty(file.App.Test))
                || file.FirstCome is { Departures: null } or { Delays: null }
                || file.FirstCome?.Departures.Any(one => one is not { Step.Lane: not null, Time.TotalHours: >= 0 and <= 6 }) == true
                || file.FirstCome?.Delays.Any(one => one is not { Stall.TotalHours: >= 0 and <= 6 }) == true
                || file.MaxStall is { TotalHours: < 0 or > 6 }
                || (file.App.Test is null && file.Storm is not { Plan: not null, Time.TotalHours: > 0 and <= 6 })
                || file.Storm?.Operations.Any(one => one is not { Client: >= 0, At.Ticks: >= 0 }) == true
                || file.Storm?.Nodes < 1
                || file.Storm?.Aims.Any(one => one is not { From.Ticks: >= 0, Delay.Ticks: >= 0, For.Ticks: >= 0 }) == true)
            {
                throw new JsonException("It lacks its application or its storm, or has a time below 0.");
            }

            var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
            return file with { App = file.App.WithPaths(one => TestWords.Shown(Path.GetFullPath(one, folder))) };
        }
        catch (Exception e) when (e is JsonException or FormatException or IOException or NotSupportedException)
        {
            throw new BadInput($"{SafeText.Shorten(path, 200)} is not a whole run: {e.Message}");
        }
    }
}
