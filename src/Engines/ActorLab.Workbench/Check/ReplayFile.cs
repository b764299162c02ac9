using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A counterexample in a file.</summary>
/// <param name="Format">1.</param>
/// <param name="Build">Which build of the models wrote it.</param>
/// <param name="Name">Of the model.</param>
/// <param name="Values">Its parameters.</param>
/// <param name="World">Network and faults.</param>
/// <param name="Property">What is violated; null where a step failed.</param>
/// <param name="Exit">The exit code of the check.</param>
/// <param name="Ordinals">Which of the starts, and then which of the steps out of each world.</param>
/// <param name="LoopsTo">After how many steps the cycle begins; null for a story that ends.</param>
/// <param name="Steps">What each step was, to see that it still is.</param>
/// <param name="Story">What happened, for versions that can no longer replay it; null in files of releases that did not keep it.</param>
public sealed record ReplayFile(
    int Format, string Build, string Name, Dictionary<string, int> Values, CheckWorld World, string? Property, int Exit,
    int[] Ordinals, int? LoopsTo, string[] Steps, RecordedStory? Story = null)
{
    private const long MostBytes = 64 << 20;

    private static readonly JsonSerializerOptions Form = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    /// <summary>Writes a story.</summary>
    /// <param name="algorithms">The program's. Their build only decides whether a file that does not replay is of another version.</param>
    /// <param name="path">Where to.</param>
    /// <param name="request">What was checked.</param>
    /// <param name="story">The story.</param>
    /// <param name="property">What it violates; null where a step failed.</param>
    /// <param name="exit">The exit code of the check.</param>
    /// <returns>The file's full path.</returns>
    /// <exception cref="CommandFailed">It cannot be written.</exception>
    public static string Save(AlgorithmSet algorithms, string path, CheckRequest request, Story story, string? property, int exit)
    {
        var target = CheckFamily.Find(algorithms, request.Name).With(request.Values, request.World);
        var file = new ReplayFile(
            1, algorithms.CheckerBuild, request.Name, new Dictionary<string, int>(request.Values), request.World, property,
            exit, [.. story.Ordinals], story.LoopsTo, [.. story.Steps.Select(step => step.Text)]);
        var violated = target.Properties.FirstOrDefault(known => known.Name == property);
        file = file with
        {
            Story = KeptStory.Of(
                exit, StoryPicture.Of(request.Name, target.Scenario, story, violated, null), renderer => renderer.Show(new Output.Line([file.Title]))),
        };
        WholeFile.Write(path, "The counterexample", stream => JsonSerializer.Serialize(stream, file, Form));
        return path;
    }

    /// <summary>What it shows, in a sentence.</summary>
    internal Cell Title => Property is null ? Cell.Bad($"{Name}: a step fails.")
        : Exit == ExitCode.Success ? Cell.Warn($"{Name}: a fair run that never decides, as valency found it.") // no violation
        : Cell.Bad($"{Name}: {Property} is violated.");

    /// <summary>The story in the file; if it has none, one made of its steps.</summary>
    internal RecordedStory StoryOrSteps()
    {
        if (Story is not null)
        {
            return Story;
        }

        var events = new PictureBuilder();
        for (var i = 0; i < Steps.Length; i++)
        {
            events.Add(i + 1, TraceKind.Step, new Address(new NodeId(Name), "steps"), Steps[i]);
        }

        var picture = new Picture
        {
            Title = Title.Text.TrimEnd('.'),
            Source = PictureSource.Checker,
            Events = events.Events(),
            LoopsTo = LoopsTo is { } from && from < Steps.Length ? from : null,
        };
        return KeptStory.Of(Exit, picture, renderer => renderer.Show(new Output.Line([Title])));
    }

    /// <exception cref="BadInput">There is no such file, or it is none of these.</exception>
    public static ReplayFile Load(string path)
    {
        try
        {
            if (!File.Exists(path))
            {
                throw new BadInput(Directory.Exists(path)
                    ? $"{SafeText.Shorten(path, 200)} is a folder, not a replay file."
                    : $"There is no file {SafeText.Shorten(path, 200)}.");
            }

            var text = TextFile.Read(path, MostBytes);
            if (JsonShape.SyntaxMistake(text) is { } damage)
            {
                throw new BadInput($"{SafeText.Shorten(path, 200)} is not a replay file: {damage}");
            }

            var file = JsonSerializer.Deserialize<ReplayFile>(text, Form);
            return file is { Format: 1, Exit: ExitCode.Success or ExitCode.Failed, Name: not null, Values: not null, World: not null, Ordinals.Length: > 0, Steps: not null }
                ? file
                : throw new BadInput($"{SafeText.Shorten(path, 200)} is not a replay file of this lab.");
        }
        catch (FormatException error)
        {
            throw new BadInput($"{SafeText.Shorten(path, 200)} is not a replay file. {error.Message}");
        }
        catch (Exception error) when (error is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{SafeText.Shorten(path, 200)} is not a replay file: {JsonShape.Sentence(error)}");
        }
    }
}
