using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The part of a report that plays a failure on the stage. <c>src/Browser/Web/failure</c> reads its data.</summary>
internal static class StageReport
{
    private static readonly WebBundler Bundler = new(WebFiles.Read);
    private static readonly DataPage Page = new(Bundler.Style("failure/main.css"), Bundler.Script("failure/main.js"));

    public static ReportPart Of(IReadOnlyList<Frame> frames, RecordedStory story, IReadOnlyList<StoryRow> trace, string verdict)
    {
        var excerpts = SourceExcerpt.Of(trace);
        var rows = trace.Append(new StoryRow(frames[^1].Now, $"verdict: {verdict}") { IsMishap = true }).ToList();
        var scenes = story.Acts is { } acts ? StoryScene.Of(rows, new StorySteps(acts, frames)) : null;
        var data = new
        {
            Frames = frames,
            OpensOnActors = !story.IsOfCluster && rows.Exists(row => row.Action?.Acts.Count > 0),
            Files = excerpts.Select(excerpt => new { Name = Caller.FileName(excerpt.Path), excerpt.Lines }),
            Rows = rows.Select((row, place) => new
            {
                row.At,
                row.Text,
                row.IsMishap,
                row.IsMarked,
                Scene = scenes?[place],
                Sources = row.Sources.Select(line => new { File = excerpts.FindIndex(excerpt => excerpt.Path == line.File), line.Line }),
            }),
        };
        var player = Page.Embedded("The run on the stage", "The run on the stage", PackedJson.Of(FrameJson.Of(data), Secrets.Hide));
        return ReportPart.Join(new("<div class=\"player\">"), player, new("</div>"));
    }
}
