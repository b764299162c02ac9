using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The part of a report that plays a failure on the stage. <c>src/Browser/Web/failure</c> reads its data.</summary>
internal static class StageReport
{
    private static readonly WebBundler Bundler = new(WebFiles.Read);
    private static readonly DataPage Page = new(Bundler.Style("failure/main.css"), Bundler.Script("failure/main.js"));

    /// <param name="frames">The cluster, at each line of the trace and between them.</param>
    /// <param name="processes">The steps that the story was told from.</param>
    /// <param name="story">Of the failure.</param>
    /// <param name="trace">Its lines.</param>
    /// <param name="verdict">The last line.</param>
    public static ReportPart Of(
        IReadOnlyList<Frame> frames, IReadOnlyList<NodeSteps> processes, RecordedStory story, IReadOnlyList<StoryRow> trace, string verdict)
    {
        var excerpts = SourceExcerpt.Of(trace);
        var rows = trace.Append(new StoryRow(frames[^1].Now, $"verdict: {verdict}") { IsMishap = true }).ToList();
        var record = new SimulatedRecord([.. processes.Select(new MaskedSteps().Of)]);
        var told = rows.SelectMany(row => row.Action?.Items ?? []).Where(item => item.Step is not null).Select(item => item.StepsSoFar - 1);
        var scenes = new ReportScenes(record);
        var data = new
        {
            Frames = frames,
            Scenes = frames.Select(frame => scenes.AtTime(frame.Now)),
            Messages = new ReportMessages(record, [.. told], frames[^1].Now),
            OpensOnActors = !story.IsOfCluster && rows.Exists(row => row.Action?.Items.Count > 0),
            Files = excerpts.Select(excerpt => new { Name = Caller.FileName(excerpt.Path), excerpt.Lines }),
            Rows = rows.Select(row => new
            {
                row.At,
                row.Text,
                row.IsMishap,
                row.IsMarked,
                IsAction = row.Action is not null,
                Scene = scenes.AtRow(row),
                Sources = row.Sources.Select(line => new { File = excerpts.FindIndex(excerpt => excerpt.Path == line.File), line.Line }),
            }),
        };
        var player = Page.Embedded("The run on the stage", "The run on the stage", PackedJson.Of(FrameJson.Of(data), Secrets.Hide));
        return ReportPart.Join(new("<div class=\"player\">"), player, new("</div>"));
    }
}
