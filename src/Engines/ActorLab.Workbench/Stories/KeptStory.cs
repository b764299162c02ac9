using System.IO.Compression;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Writes and reads the stories in files: compressed, and of bounded size however long the run was.</summary>
internal static class KeptStory
{
    /// <summary>Of a longer run, the last events up to the violation are kept.</summary>
    internal const int MaxEvents = 10_000;

    private const int MaxChanges = 200;
    private const int MaxText = 2_000;
    private const long MaxBytes = 512 << 20;

    /// <param name="exit">The exit code of the command that found it.</param>
    /// <param name="picture">The run.</param>
    /// <param name="write">Writes the words.</param>
    public static RecordedStory Of(int exit, Picture picture, Action<IRenderer> write)
    {
        using var packed = new MemoryStream();
        using (var lines = new StreamWriter(new GZipStream(packed, CompressionLevel.Optimal), new UTF8Encoding(false)))
        {
            DiagramFile.Write(lines, Bounded(picture));
        }

        using var words = new StringWriter { NewLine = "\n" };
        write(new PlainRenderer(words, TextWriter.Null));
        return new RecordedStory(exit, words.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries), packed.ToArray());
    }

    /// <param name="story">The story.</param>
    /// <param name="name">Of its file, for sentences.</param>
    /// <exception cref="BadInput">It is damaged.</exception>
    public static Picture PictureOf(RecordedStory story, string name)
    {
        var what = $"The trace in {name}";
        if (story is not { Words: not null, Picture: not null })
        {
            throw new BadInput($"{what} lacks its text or its picture.");
        }

        try
        {
            using var reader = new StreamReader(new GZipStream(new MemoryStream(story.Picture), CompressionMode.Decompress), Encoding.UTF8);
            var lines = new List<(int, JsonObject)>();
            var size = 0L;
            while (reader.ReadLine() is { } line)
            {
                size += line.Length;
                if (size > MaxBytes)
                {
                    throw new BadInput($"{what} is longer than a trace can be.");
                }

                lines.Add((lines.Count + 1, JsonNode.Parse(line) as JsonObject ?? throw new JsonException("a line is not an object.")));
            }

            return lines.Count > 0 ? DiagramFile.Read(what, lines) : throw new BadInput($"{what} is empty.");
        }
        catch (Exception error) when (error is InvalidDataException or JsonException)
        {
            throw new BadInput($"{what} is damaged: {error.Message.Split('\n')[0]}");
        }
    }

    /// <summary>The part of a picture that is kept, with what was left out among its remarks.</summary>
    internal static Picture Bounded(Picture picture)
    {
        var all = picture.Events.Count;
        var end = all <= MaxEvents || picture.Violation is not { Event: >= 0 and var broken } ? all : broken + 1;
        var begin = Math.Max(0, end - MaxEvents);
        return picture with
        {
            Events = Seq.ToSeq(Enumerable.Range(begin, end - begin).Select(i => Bounded(picture.Events[i], begin))),
            LoopsTo = picture.LoopsTo is { } from ? Math.Max(0, from - begin) : null,
            Violation = picture.Violation is { Event: >= 0 } violation ? violation with { Event = violation.Event - begin } : picture.Violation,
            Remarks = end - begin == all
                ? picture.Remarks
                : picture.Remarks.Add(FormattableString.Invariant($"{end - begin:N0} of its {all:N0} events are kept: {begin:N0} before them and {all - end:N0} after them are not.")),
        };
    }

    private static PictureEvent Bounded(PictureEvent one, int begin) => one with
    {
        Trace = one.Trace with
        {
            Index = one.Trace.Index - begin,
            Cause = Math.Max(-1, one.Trace.Cause - begin),
            Text = SafeText.Shorten(one.Trace.Text, MaxText),
        },
        Changes = Seq.ToSeq(one.Changes.Take(MaxChanges).Select(change =>
            new Difference(change.Path, SafeText.Shorten(change.Before, MaxText), SafeText.Shorten(change.After, MaxText)))),
    };
}
